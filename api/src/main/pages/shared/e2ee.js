// End-to-end encryption for connections of sora-js-sdk (docs/encryption.md).

import { Decryptor, Encryptor } from './sframe.js';

/** 128 bits in Base64. Secrets are not stretched, so a password is not enough. */
const MIN_SECRET_CHARS = 22;
/** A frame with an unknown key is tried with each of them. */
const MAX_SECRETS = 4;

/**
 * The worker needs each frame's `mimeType`, which cannot be tested without a frame. Chromium and Safari added it together with the frames'
 * constructors, and Firefox in 151. The SDP is no substitute: the server writes it, and the wrong codec would leave parts of a frame clear.
 */
const framesHaveMimeType = globalThis.RTCEncodedVideoFrame?.length > 0 && !(navigator.userAgent.match(/Firefox\/(\d+)/)?.[1] < 151);

export const isSupported = 'RTCRtpScriptTransform' in globalThis && framesHaveMimeType && crypto.subtle !== undefined;

/** 128 random bits, as 32 hexadecimal digits. */
export const randomSecret = () => [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

function check(secrets) {
  if (secrets.length < 1 || secrets.length > MAX_SECRETS) {
    throw new RangeError(`${secrets.length} secrets (expected: 1 to ${MAX_SECRETS})`);
  }
  if (secrets.some((secret) => typeof secret !== 'string' || secret.length < MIN_SECRET_CHARS)) {
    throw new TypeError(`a secret is too short or no string (expected: at least ${MIN_SECRET_CHARS} random characters, as from randomSecret())`);
  }
}

/** @param script a URL of the page's origin, or a Blob */
function run(script) {
  const url = script instanceof Blob ? URL.createObjectURL(script) : script;
  return new Promise((resolve, reject) => {
    const worker = new Worker(url, { type: 'module' });
    worker.onmessage = () => resolve(worker);
    worker.onerror = reject;
  }).finally(() => script === url || URL.revokeObjectURL(url));
}

/** A worker's error event gives no reason, so this looks at the file. */
async function whyNotStarted(url) {
  const response = await fetch(url).catch(() => {});
  const type = response?.headers.get('content-type');
  if (!response) {
    return "cannot be fetched: check the network, CORS and the page's Content-Security-Policy";
  }
  return response.ok && /script/.test(type)
    ? `is served, but did not run: check the files that it imports, and allow ${url.origin === location.origin ? "'self'" : 'blob: and its origin'} in worker-src of the page's Content-Security-Policy`
    : `is answered with ${response.status} ${type}: serve the file there`;
}

async function startWorker(workerSource) {
  // Bundlers look for the inner expression. Next.js replaces it with a path.
  const url = new URL(`${new URL('./e2ee-worker.js', import.meta.url)}`, location.href);
  const blobOf = (text) => new Blob([text], { type: 'text/javascript' });
  // A worker must have the page's origin, but may import from another one. The file comes first, because a strict policy forbids blob:.
  return run(url.origin === location.origin ? url : blobOf(`import ${JSON.stringify(url)};`))
    .catch(async (error) => (workerSource ? run(blobOf(await workerSource())) : Promise.reject(error)))
    .catch(async () => {
      throw new Error(`${url} ${await whyNotStarted(url)}${workerSource ? ' (the built-in copy, which needs worker-src blob:, did not run either)' : ''}`);
    });
}

/** Encrypts the media and messages of any number of connections with shared secrets. */
export class Encryption {
  #worker;
  #secrets;
  /** For each transceiver: its `pc`, and the ids of the transforms of its `sender` and `receiver`. */
  #transforms = new Map();
  #nextId = 0;
  #messages;

  /**
   * @param options `onStatus({ connectionId, kind, sending, error })`, called when a track begins to work or to fail;
   *   `workerSource()`, which returns the bundled worker's text if its file does not load
   */
  static async create(secret, { onStatus, workerSource } = {}) {
    if (!isSupported) {
      throw new Error('this page cannot encrypt (expected: https, and a current Chrome or Edge, Firefox 151 or later, or Safari 26 or later)');
    }
    check([secret]);
    const encryption = new Encryption();
    encryption.#worker = await startWorker(workerSource);
    encryption.#worker.onmessage = ({ data }) => onStatus?.(data);
    encryption.setSecrets(secret);
    return encryption;
  }

  /** Encrypts with the first secret from now on, and decrypts with any of them. */
  setSecrets(...secrets) {
    check(secrets);
    this.#secrets = secrets;
    this.#worker.postMessage({ secrets });
  }

  /** Call it before `connect`. Returns the connection. */
  protect(connection) {
    const metadata = connection.options.signalingNotifyMetadata ?? {};
    if (connection.pc !== null) {
      throw new Error('the connection has already started (expected: protect() before connect())');
    }
    if (typeof metadata !== 'object' || Array.isArray(metadata)) {
      throw new TypeError(`signalingNotifyMetadata: ${JSON.stringify(metadata)} (expected: an object, to which starling_e2ee can be added)`);
    }
    connection.options = { ...connection.options, signalingNotifyMetadata: { ...metadata, starling_e2ee: 'sframe' } };
    // The SDK keeps one callback for each event, so an application's own callback would replace ours and turn encryption off.
    let pc = null;
    return Object.defineProperty(connection, 'pc', {
      get: () => pc,
      set: (next) => {
        pc = next;
        if (pc) {
          this.#intercept(pc, connection);
        }
      },
    });
  }

  /** @param connectionId of the connection that sends the message */
  async encryptMessage(connectionId, data) {
    if (this.#messages?.connectionId !== connectionId) {
      this.#messages = { connectionId, encryptor: new Encryptor({ connectionId, kind: 'message' }) };
    }
    return this.#messages.encryptor.encrypt(this.#secrets[0], data);
  }

  /** Rejects unless that connection has encrypted the message with one of the secrets. */
  async decryptMessage(connectionId, data) {
    return new Decryptor({ connectionId, kind: 'message' }).decrypt(this.#secrets, new Uint8Array(data));
  }

  /** Ends the worker. Its connections end too, so that nothing depends on what a browser does with an orphaned transform. */
  close() {
    this.#transforms.forEach(({ pc }) => pc.close());
    this.#worker?.terminate();
    this.#worker = null;
  }

  /** Chromium silently bypasses a transform that is set after the task that created its transceiver, so each one gets both at once. */
  #intercept(pc, connection) {
    const attachAll = (result) => {
      pc.getTransceivers().forEach((transceiver) => this.#attach(transceiver, pc, connection));
      this.#releaseEnded();
      return result;
    };
    for (const name of ['setRemoteDescription', 'addTrack', 'addTransceiver']) {
      const original = pc[name].bind(pc);
      pc[name] = (...parameters) => {
        const result = original(...parameters);
        return result?.then ? result.then(attachAll) : attachAll(result);
      };
    }
    // Firefox reuses a receiver for later senders.
    pc.addEventListener('track', ({ transceiver, track, streams }) => this.#worker.postMessage({
      id: this.#attach(transceiver, pc, connection).receiver, source: { connectionId: streams[0]?.id, kind: track.kind, sending: false },
    }));
  }

  #attach(transceiver, pc, { connectionId }) {
    if (!this.#transforms.has(transceiver)) {
      const [sender, receiver] = [this.#nextId++, this.#nextId++];
      this.#worker.postMessage({ id: sender, source: { connectionId, kind: transceiver.receiver.track.kind, sending: true } });
      transceiver.sender.transform = new RTCRtpScriptTransform(this.#worker, { id: sender });
      transceiver.receiver.transform = new RTCRtpScriptTransform(this.#worker, { id: receiver });
      this.#transforms.set(transceiver, { pc, sender, receiver });
    }
    return this.#transforms.get(transceiver);
  }

  #releaseEnded() {
    for (const [transceiver, { pc, sender, receiver }] of this.#transforms) {
      if (pc.signalingState === 'closed' || !pc.getTransceivers().includes(transceiver)) {
        [sender, receiver].forEach((id) => this.#worker.postMessage({ id }));
        this.#transforms.delete(transceiver);
      }
    }
  }
}
