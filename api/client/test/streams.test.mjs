import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { receiveStreams, sendStream } from '../dist/index.js';
import { advance, world } from './browser.mjs';
import { follow, meeting } from './messaging.mjs';
import { outcome, record, test } from './node.mjs';

const FILE = Buffer.from(randomBytes(600_000).toString('hex'));
const CHUNKS = Math.ceil(FILE.length / 32_768);
const names = (participants) => participants.map(({ clientId }) => clientId);
const chunksOf = ({ node }) => node.sent.filter((packet) => packet.length > 10_000).length;
/** Node's own reads a slice on another thread, which virtual time would not wait for. */
const file = (bytes = FILE) => ({ name: 'a.bin', type: 'text/html', size: bytes.length, slice: (from, to) => ({ arrayBuffer: async () => bytes.subarray(from, to) }) });

function accept(room, options) {
  const streams = [];
  receiveStreams(room, (stream) => streams.push(stream), options);
  return streams;
}

function readAll(room) {
  const blobs = [];
  receiveStreams(room, (stream) => stream.blob().then((blob) => blobs.push(blob), ({ code }) => blobs.push(code)));
  return blobs;
}

const isFile = async ([blob]) => FILE.equals(Buffer.from(await blob.arrayBuffer()));

test('streams a file once for all who accept it, with progress', async () => {
  const [ada, ben, cleo, dan] = await meeting('ada', 'ben', 'cleo', 'dan');
  const [atBen, atCleo, atDan, messages, progress] = [readAll(ben), readAll(cleo), accept(dan, { maxBytes: 1000 }), record(ben, 'message'), []];
  const sending = sendStream(ada, file(), { onProgress: (bytes) => progress.push(bytes) });
  assert.ifError(await outcome(sending, 7000));
  const { delivered, failed } = await sending;
  assert.deepEqual([names(delivered), names(failed), await isFile(atBen), await isFile(atCleo), atDan, messages], [['ben', 'cleo'], ['dan'], true, true, [], []]);
  assert.deepEqual([progress.length, progress.at(-1), chunksOf(ada), atBen[0].type], [10, FILE.length, CHUNKS, 'application/octet-stream']);
});

test('repairs a stream whose packets a takeover has lost in both directions', async () => {
  const [ada, ben] = await meeting('ada', 'ben');
  const blobs = readAll(ben);
  let count = 0;
  world.judge = () => ({ lost: ++count === 1 || (count > 20 && count < 30) });
  assert.ifError(await outcome(sendStream(ada, file()), 8000));
  assert.deepEqual([blobs.length, await isFile(blobs), chunksOf(ada) > CHUNKS], [1, true, true]);
});

test('sends a window to a recipient that does not read, and then goes on without it', async () => {
  const [ada, ben, cleo] = await meeting('ada', 'ben', 'cleo');
  const [idle, blobs] = [accept(ben), readAll(cleo)];
  const sending = sendStream(ada, file(), { topic: 'slides' });
  await advance(29_000);
  const [{ from, name, type, topic, size }] = idle;
  assert.deepEqual([chunksOf(ada), from.clientId, name, type, topic, size], [16, 'ada', 'a.bin', 'text/html', 'slides', FILE.length]);
  assert.ifError(await outcome(sending, 3000));
  assert.deepEqual([names((await sending).failed), await isFile(blobs), (await outcome(idle[0].blob())).code], [['ben'], true, 'aborted']);
});

for (const [name, end, codes] of [
  ['the sender aborts', ({ abort }) => abort.abort(), ['aborted', 'aborted']],
  ['the sender leaves', ({ ada }) => void ada.leave(), ['not-connected', 'timeout']],
  ['the recipient leaves', ({ ben }) => void ben.leave(), ['request-failed', 'not-connected']],
]) {
  test(`ends both sides of a stream if ${name}`, async () => {
    const [[ada, ben], abort] = [await meeting('ada', 'ben'), new AbortController()];
    const blobs = readAll(ben);
    const states = follow([sendStream(ada, file(), { signal: abort.signal })]);
    await advance(12);
    end({ ada, ben, abort });
    await advance(32_000);
    assert.deepEqual([...states, ...blobs], codes);
  });
}

test('takes 16 streams of a sender at once, and empty ones in any number', async () => {
  const [ada, ben] = await meeting('ada', 'ben');
  const streams = accept(ben);
  const empty = follow(Array.from({ length: 20 }, () => sendStream(ada, new Uint8Array())));
  await advance(3000);
  assert.deepEqual([empty, streams.splice(0).length], [Array(20).fill('ok'), 20]);
  const states = follow(Array.from({ length: 17 }, () => sendStream(ada, file(FILE.subarray(0, 10)))));
  await advance(7000);
  assert.deepEqual([streams.length, states.at(-1)], [16, 'request-failed']);
  streams.forEach(({ readable }) => readable.cancel());
  await advance(100);
  assert.deepEqual(states, Array(17).fill('request-failed'));
  assert.throws(() => accept(ben), { code: 'invalid-call' });
});
