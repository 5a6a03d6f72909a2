// For AgentTest: what the JavaScript library sends for each kind of input, against a mock node.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import test from 'node:test';
import { types } from 'node:util';
import { Closed, connect } from 'starling-agent';
import { WebSocketServer } from 'ws';

const TONE = Int16Array.from({ length: 4800 }, (_, i) => 10000 * Math.sin(i / 4));

/** Returns the binary messages that `act` causes, in hex. The agent reads `incoming` only after the node has closed. */
async function sent(act, incoming = []) {
  const messages = [];
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  server.on('connection', (socket) => socket.on('message', (data, binary) => {
    if (!binary) return socket.send('{"type":"connected"}');
    if (data[0] !== 2) return messages.push(data.toString('hex'));
    incoming.forEach((frame) => socket.send(frame));
    return socket.close();
  }));
  await once(server, 'listening');
  const agent = await connect(`ws://127.0.0.1:${server.address().port}`, 'room');
  try {
    act(agent);
  } finally {
    await assert.rejects(agent.clear(), Closed);
    server.close();
  }
  await assert.rejects(agent[Symbol.asyncIterator]().next(), Closed);
  return messages;
}

const say = (pcm, incoming) => sent((agent) => agent.say(pcm), incoming);

test('has a CommonJS entry, since Jest and older versions of Node.js cannot require an ES module', async () => {
  const library = createRequire(import.meta.url)('starling-agent');
  assert.equal(types.isModuleNamespaceObject(library), false);
  assert.equal(library.Closed, Closed);
  await assert.rejects(library.connect('ws://127.0.0.1:1', 'room', { sampleRate: 1 }), /sampleRate 1 /);
});

test('converts and clips floats, and refuses another scale', async () => {
  assert.deepEqual(await say(Float32Array.from(TONE, (sample) => sample / 32768)), await say(TONE));
  assert.deepEqual(await say(new Float64Array(960).fill(1.5)), await say(new Int16Array(960).fill(32767)));
  await assert.rejects(say(Float32Array.from(TONE)), /expected: -1 to 1/);
});

test('sends all bytes of a typed array', async () => {
  assert.deepEqual(await sent((agent) => agent.send('#', Int16Array.of(1, 0x1234).subarray(1))), ['0401233412']);
});

test('does not take a negative level for quiet live audio', async () => {
  assert.deepEqual(await sent((agent) => agent.sayOpus(Buffer.of(0xf8), -16)), ['0110f8']);
});

test('warns once of each loss', async ({ mock }) => {
  const warn = mock.method(process, 'emitWarning', () => {});
  await say(Buffer.from('RIFF'), Array(1010).fill(Buffer.of(1, ...Buffer.alloc(31), 0xff, 0xff)));
  assert.match(warn.mock.calls.map((call) => call.arguments[0]).join('\n'), /^.*WAV.*\n.*unread.*\n.*not valid Opus.*$/);
});
