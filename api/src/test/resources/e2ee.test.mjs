// Tests of the encryption module's format. EncryptionTest runs the module in browsers.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

/** Node.js would take the pages' .js files for CommonJS. */
function urlOf(name) {
  const source = readFileSync(new URL(`../../main/pages/shared/${name}`, import.meta.url), 'utf8');
  return `data:text/javascript;base64,${Buffer.from(source.replace(/from '\.\/(.*)'/g, (_, other) => `from '${urlOf(other)}'`)).toString('base64')}`;
}

const { Decryptor, Encryptor, deriveKey, open, readHeader, seal, writeHeader } = await import(urlOf('sframe.js'));
const { codecOf } = await import(urlOf('e2ee-codecs.js'));

const bytes = (text) => new Uint8Array(Buffer.from(text, 'hex'));
const hex = (data) => Buffer.from(data).toString('hex');
const ADA = { connectionId: 'ADA', kind: 'video' };
const CONTENT = 'c0ffee'.repeat(8);
const encrypt = (data) => new Encryptor(ADA).encrypt('one', data);
const decrypt = (data) => new Decryptor(ADA).decrypt(['one'], data);

// The vectors in these two tests are from the IETF SFrame working group (RFC 9605, appendix C; github.com/sframe-wg/sframe).
test('writes and reads the headers of the RFC', () => {
  for (const [kid, counter, encoded] of [
    [0x0n, 0x0n, '00'],
    [0x0n, 0xffffffffffffffffn, '0fffffffffffffffff'],
    [0x1n, 0x100000000000000n, '1f0100000000000000'],
    [0xffn, 0xffffffffffffffn, '8effffffffffffffff'],
    [0x100n, 0x1000000000000n, '9e010001000000000000'],
    [0xffffn, 0xffffffffffffn, '9dffffffffffffffff'],
    [0x10000n, 0x10000000000n, 'ad010000010000000000'],
    [0xffffffn, 0xffffffffffn, 'acffffffffffffffff'],
    [0x1000000n, 0x100000000n, 'bc010000000100000000'],
    [0xffffffffn, 0xffffffffn, 'bbffffffffffffffff'],
    [0x100000000n, 0x1000000n, 'cb010000000001000000'],
    [0xffffffffffn, 0xffffffn, 'caffffffffffffffff'],
    [0x10000000000n, 0x10000n, 'da010000000000010000'],
    [0xffffffffffffn, 0xffffn, 'd9ffffffffffffffff'],
    [0x1000000000000n, 0x100n, 'e9010000000000000100'],
    [0xffffffffffffffn, 0xffn, 'e8ffffffffffffffff'],
    [0x100000000000000n, 0x1n, 'f10100000000000000'],
    [0xffffffffffffffffn, 0x0n, 'f0ffffffffffffffff'],
    [0xffffffffffffffffn, 0xffffffffffffffffn, 'ffffffffffffffffffffffffffffffffff'],
  ]) {
    assert.equal(hex(writeHeader(kid, counter)), encoded);
    assert.deepEqual(readHeader(bytes(`${encoded}ff`)), { kid, counter, length: encoded.length / 2 });
  }
});

test('encrypts and decrypts the frame of the RFC', async () => {
  const key = await deriveKey(bytes('000102030405060708090a0b0c0d0e0f'), 0x123n);
  const [metadata, plaintext] = ['4945544620534672616d65205747', '64726166742d696574662d736672616d652d656e63'].map(bytes);
  const ciphertext = bytes('9901234567b7412c2513a1b66dbb48841bbaf17f598751176ad847681a69c6d0b091c07018ce4adb34eb');
  assert.deepEqual(await seal(key, 0x4567n, plaintext, metadata), ciphertext);
  assert.deepEqual(await open(key, ciphertext, metadata), plaintext);
});

test('never repeats a key stream: concurrently, with the same connection id, or after returning to a secret', async () => {
  const all = await Promise.all([new Encryptor(ADA), new Encryptor(ADA)]
    .flatMap((encryptor) => ['one', 'one', 'two', 'one'].map((secret) => encryptor.encrypt(secret, bytes(CONTENT)))));
  assert.equal(new Set(all.map((data) => hex(data.subarray(readHeader(data).length, -16)))).size, 8);
});

test('rejects another sender, kind or secret, a withdrawn secret, and any damage', async () => {
  const data = await encrypt(bytes(CONTENT));
  const decryptor = new Decryptor(ADA);
  assert.equal(hex(await decryptor.decrypt(['two', 'one'], data)), CONTENT);
  await assert.rejects(decryptor.decrypt(['two'], data));
  await assert.rejects(new Decryptor({ ...ADA, connectionId: 'EVE' }).decrypt(['one'], data));
  await assert.rejects(new Decryptor({ ...ADA, kind: 'message' }).decrypt(['one'], data));
  for (const at of data.keys()) {
    await assert.rejects(decryptor.decrypt(['one'], data.map((byte, i) => (i === at ? byte ^ 1 : byte))));
    await assert.rejects(decryptor.decrypt(['one'], data.subarray(0, at)));
  }
});

for (const [mimeType, header, clear] of [
  ['audio/opus', '78', ''],
  ['video/VP8', '1002009d012a4001f000', '1002009d012a4001f000'],
  ['video/VP8', '110200', '11'],
  ['video/VP9', '82498342', ''],
  ['video/H264', '000000016742e0' + '0000000168ce' + '000001060501' + '00000165b8000409', '000000016742e00000000168ce0000000165b8000409'],
  ['video/AV1', '1200' + '0a02abcd' + '362018', '0a02abcd30'],
]) {
  test(`leaves only "${clear}" of ${mimeType} clear, and rejects an unencrypted frame`, async () => {
    const [codec, frame] = [codecOf(mimeType), bytes(header + CONTENT)];
    assert.match(hex(await codec.encrypt(frame, async () => bytes('ffff'))), new RegExp(`^${clear}ffff(80)?$`));
    assert.deepEqual(await codec.decrypt(await codec.encrypt(frame, encrypt), decrypt), frame);
    await assert.rejects(async () => codec.decrypt(frame, decrypt));
  });
}

test('escapes start codes in H.264 ciphertext', async () => {
  const [codec, ciphertext] = [codecOf('video/H264'), bytes('f8000001650000000000030300000200' + '00')];
  const sent = await codec.encrypt(bytes('0000000161e0'), async () => ciphertext);
  assert.doesNotMatch(hex(sent.subarray(4)), /^(..)*00000[012]/);
  assert.deepEqual(await codec.decrypt(sent, async (data) => data), ciphertext);
});

test('encrypts each RED block by itself, and leaves out one that grows too long', async () => {
  const red = codecOf('audio/red');
  const grow = async (block) => bytes(`ff${hex(block)}`);
  assert.equal(hex(await red.encrypt(bytes('ed1e0001ed0f00026d' + 'aabbbbcc'), grow)), 'ed1e0002ed0f00036d' + 'ffaaffbbbbffcc');
  assert.equal(hex(await red.encrypt(bytes(`ed1e0001ed0f03ff6daa${'bb'.repeat(1023)}cc`), grow)), '6dffcc');
});

test('drops and reports frames that it cannot encrypt', async () => {
  const [reports, sent] = [[], []];
  globalThis.self = { postMessage: (report) => reports.push(report.error) };
  await import(urlOf('e2ee-worker.js'));
  self.onmessage({ data: { secrets: ['one'] } });
  self.onmessage({ data: { id: 0, source: { ...ADA, sending: true } } });
  const readable = new ReadableStream({
    start(frames) {
      ['video/H265', 'video/H264', 'video/VP9'].forEach((mimeType) => frames.enqueue({ data: bytes(CONTENT).buffer, getMetadata: () => ({ mimeType }) }));
      frames.close();
    },
  });
  await new Promise((close) => self.onrtctransform({
    transformer: { options: { id: 0 }, readable, writable: new WritableStream({ write: ({ data }) => sent.push(new Uint8Array(data)), close }) },
  }));
  assert.deepEqual(await Promise.all(sent.map(decrypt)), [bytes(CONTENT)]);
  assert.deepEqual(reports.slice(1), ['codec: video/H265 (expected: Opus, VP8, VP9, H.264 or AV1)', null]);
});

test('refuses browsers whose frames have no mimeType', async () => {
  globalThis.RTCRtpScriptTransform = class {};
  for (const [userAgent, constructorParameters, supported] of [
    ['Version/18.6', 0, false], ['Version/26.0', 1, true], ['Firefox/150.0', 1, false], ['Firefox/151.0', 1, true],
  ]) {
    Object.defineProperty(globalThis, 'navigator', { value: { userAgent }, configurable: true });
    globalThis.RTCEncodedVideoFrame = { length: constructorParameters };
    const { Encryption, isSupported, randomSecret } = await import(`${urlOf('e2ee.js')}#${userAgent}`);
    assert.equal(isSupported, supported, userAgent);
    if (!supported) {
      await assert.rejects(Encryption.create(randomSecret()), /Firefox 151 or later, or Safari 26/);
    }
  }
});
