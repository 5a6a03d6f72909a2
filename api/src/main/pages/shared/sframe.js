// SFrame (RFC 9605) with the cipher suite AES_128_GCM_SHA256_128, on WebCrypto. Key ids and counters are BigInts.

const SUITE = [0x00, 0x04];
const NONCE_BYTES = 12;
const EMPTY = new Uint8Array();

const utf8 = (text) => new TextEncoder().encode(text);
const bigEndian = (value, length) => Uint8Array.from({ length }, (_, i) => Number(value >> BigInt(8 * (length - 1 - i)) & 0xFFn));
const hkdf = (...info) => ({ name: 'HKDF', hash: 'SHA-256', salt: EMPTY, info: concat(...info) });
const importForHkdf = (bytes) => crypto.subtle.importKey('raw', bytes, 'HKDF', false, ['deriveBits', 'deriveKey']);

export function concat(...parts) {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** Section 4.3. */
export function writeHeader(kid, counter) {
  const [first, second] = [kid, counter].map((value) => {
    const length = Math.ceil(value.toString(16).length / 2);
    return value < 8n ? { bits: Number(value), bytes: EMPTY } : { bits: 8 | length - 1, bytes: bigEndian(value, length) };
  });
  return concat([first.bits << 4 | second.bits], first.bytes, second.bytes);
}

/** The `length` of a truncated header exceeds that of the data, which then fails authentication. */
export function readHeader(data) {
  let length = 1;
  const [kid, counter] = [data[0] >> 4, data[0] & 0x0F].map((bits) => {
    if (bits < 8) {
      return BigInt(bits);
    }
    const from = length;
    length += bits - 7;
    return data.subarray(from, length).reduce((value, byte) => value << 8n | BigInt(byte), 0n);
  });
  return { kid, counter, length };
}

/** Section 4.4.2. */
export async function deriveKey(baseKey, kid) {
  const base = await importForHkdf(baseKey);
  const label = (purpose) => hkdf(utf8(`SFrame 1.0 Secret ${purpose} `), bigEndian(kid, 8), SUITE);
  return {
    kid,
    aes: await crypto.subtle.deriveKey(label('key'), base, { name: 'AES-GCM', length: 128 }, false, ['encrypt', 'decrypt']),
    salt: new Uint8Array(await crypto.subtle.deriveBits(label('salt'), base, 8 * NONCE_BYTES)),
  };
}

function gcm({ salt }, counter, header, metadata) {
  return { name: 'AES-GCM', iv: bigEndian(counter, NONCE_BYTES).map((byte, i) => byte ^ salt[i]), additionalData: concat(header, metadata) };
}

/** Section 4.4.3. A counter must never be used twice with one key; `Encryptor` ensures that. */
export async function seal(key, counter, plaintext, metadata = EMPTY) {
  const header = writeHeader(key.kid, counter);
  return concat(header, new Uint8Array(await crypto.subtle.encrypt(gcm(key, counter, header, metadata), key.aes, plaintext)));
}

/** Section 4.4.4. Rejects if the data is not authentic. */
export async function open(key, data, metadata = EMPTY) {
  const { counter, length } = readHeader(data);
  return new Uint8Array(await crypto.subtle.decrypt(gcm(key, counter, data.subarray(0, length), metadata), key.aes, data.subarray(length)));
}

/** The RFC leaves the base key to the application. Ours depends on the sender, so a frame that another connection repeats is rejected. */
async function senderKey(secret, { connectionId, kind }, kid) {
  const baseKey = await crypto.subtle.deriveBits(hkdf(utf8(`Starling E2EE ${kind} ${connectionId}`)), await importForHkdf(utf8(secret)), 256);
  return deriveKey(baseKey, kid);
}

/**
 * Encrypts one track, with all its simulcast encodings, or the messages of one connection. Each key has a random 64-bit id and is derived from
 * it, so nonces stay unique even if the server hands out a connection id twice or the application returns to an earlier secret.
 */
export class Encryptor {
  #source;
  #secret;
  #key;
  #counter = 0n;

  /** @param source `connectionId` of the sender, and `kind`: audio, video or message */
  constructor(source) {
    this.#source = source;
  }

  async encrypt(secret, plaintext) {
    if (secret !== this.#secret) {
      this.#secret = secret;
      this.#key = senderKey(secret, this.#source, crypto.getRandomValues(new BigUint64Array(1))[0]);
    }
    const counter = this.#counter++;
    return seal(await this.#key, counter, plaintext);
  }
}

/** Decrypts what an `Encryptor` of the same source has encrypted. */
export class Decryptor {
  #source;
  /** The `secret` and `key` that worked last. */
  #latest;

  constructor(source) {
    this.#source = source;
  }

  /** Rejects unless one of the secrets fits. */
  async decrypt(secrets, data) {
    const { kid } = readHeader(data);
    if (this.#latest?.key.kid === kid && secrets.includes(this.#latest.secret)) {
      return open(this.#latest.key, data);
    }
    for (const secret of secrets) {
      const key = await senderKey(secret, this.#source, kid);
      const plaintext = await open(key, data).catch(() => null);
      if (plaintext) {
        this.#latest = { secret, key };
        return plaintext;
      }
    }
    throw new Error('the sender uses another secret or none, or the data is damaged');
  }
}
