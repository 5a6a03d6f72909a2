import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { StarlingError } from '../dist/index.js';
import { advance, leaks, world } from './browser.mjs';
import { joined, never, newRoom, outcome, record, test } from './node.mjs';

for (const [name, code, options, conditions] of [
  ['a refused token', 'token', {}, { refuse: () => 'INVITATION-EXPIRED ask for a new invitation' }],
  ['a token function that fails', 'token', { token: () => Promise.reject(new Error('401')) }],
  ['a token function that hangs', 'unreachable', { token: never }],
  ['a locked channel', 'refused', {}, { refuse: () => 'CHANNEL-LOCKED' }],
  ['endless spotlight conflicts', 'refused', {}, { refuse: () => 'SPOTLIGHT-CONFLICT' }],
  ['a node that is down', 'unreachable', {}, { isDown: true }],
  ['an HTTP URL', 'invalid-call', { url: 'http://127.0.0.1/' }],
  ['a missing channel', 'invalid-call', { channel: undefined }],
  ['an unknown codec', 'invalid-call', { videoCodec: 'vp8' }],
  ['a codec that the browser lacks', 'unsupported', { videoCodec: 'AV1' }],
  ['a video bit rate in bit/s', 'invalid-call', { videoBitRate: 1_500_000 }],
  ['an audio bit rate in bit/s', 'invalid-call', { audioBitRate: 64_000 }],
  ['a browser that cannot encrypt', 'encryption', { encryption: { secret: 'x'.repeat(32) } }],
]) {
  test(`rejects join() for ${name}`, async () => {
    Object.assign(world, conditions);
    const room = newRoom(options);
    const error = await outcome(room.join(), 15_000);
    assert.ok(error instanceof StarlingError);
    assert.deepEqual([error.code, room.error, room.state, leaks()], [code, error, 'idle', []]);
  });
}

test('leaves at any moment of join(), and does not connect afterwards', async () => {
  const room = newRoom();
  for (let ms = 0; ms < 120; ms += 5) {
    const joining = room.join().catch(({ code }) => assert.equal(code, 'aborted'));
    await advance(ms);
    const connects = world.connects.length;
    assert.ifError(await outcome(Promise.all([joining, room.leave()]), 3100));
    assert.deepEqual([ms, room.state, world.connects.length, leaks()], [ms, 'idle', connects, []]);
  }
});

test('leaves nothing behind after 100 joins and leaves', async () => {
  const [room, grid] = [newRoom({ microphone: false }), document.createElement('div')];
  room.on('participantJoined', ({ camera }) => grid.appendChild(camera.attach()));
  for (let round = 0; round < 100; round++) {
    grid.appendChild(room.local.camera.attach());
    assert.ifError(await outcome(room.join(), 120));
    await world.node.add('ada');
    assert.equal(grid.children.length, 2);
    room.leave();
  }
  assert.equal(grid.children.length, 0);
});

test('fetches a token for each attempt, and ends when it is removed', async () => {
  let tokens = 0;
  const room = await joined({ token: async () => `token${++tokens}` });
  const [states, ends] = [record(room, 'stateChanged'), record(room, 'ended')];
  assert.equal((await outcome(room.join())).code, 'invalid-call');
  for (const reason of ['SERVER-SHUTDOWN', 'REMOVED spam']) {
    world.node.end(reason);
    await advance(1000);
  }
  assert.deepEqual(world.connects.map(({ metadata }) => metadata.access_token), ['token1', 'token2']);
  assert.deepEqual([states, ends[0].code, ends[0].reason, leaks()], [['reconnecting', 'connected', 'idle'], 'removed', 'REMOVED spam', []]);
});

for (const [userAgent, state, connects] of [['Firefox', 'disconnected', 1], ['Firefox', 'failed', 2], ['Chrome', 'disconnected', 2]]) {
  test(`${connects === 1 ? 'stays connected' : 'reconnects'} if ICE is ${state} in ${userAgent} while packets arrive`, async () => {
    navigator.userAgent = userAgent;
    const room = await joined();
    Object.assign(world.node, { iceConnectionState: state }).oniceconnectionstatechange();
    await advance(20_000);
    assert.deepEqual([room.state, world.connects.length], ['connected', connects]);
  });
}

test('calls every listener, also for unknown events', async () => {
  const room = await joined();
  const both = [record(room, 'notify'), record(room, 'notify')];
  room.on('notify', assert.fail)();
  world.node.notify('future.event');
  await advance(0);
  assert.deepEqual(both.flat().map((event) => event.event_type), ['future.event', 'future.event']);
});

test('keeps the text of RPC errors, and settles calls that get no answer', async () => {
  const room = await joined();
  world.answer = () => ({ error: { code: -32000, message: 'only moderators' } });
  const { code, message } = await outcome(room.mute({ clientId: 'ada' }));
  assert.deepEqual([code, message], ['not-permitted', 'starling/Mute: only moderators']);
  world.answer = never;
  assert.equal((await outcome(room.setLocked(true), 10_000)).code, 'timeout');
  const pending = room.setLocked(true);
  world.node.end('SERVER-SHUTDOWN');
  assert.equal((await outcome(pending)).code, 'not-connected');
});

test('sends a message right after join(), and keeps names and messages as text', async () => {
  const [room, id] = [newRoom(), 'A'.repeat(26)];
  const messages = record(room, 'message');
  assert.ifError(await outcome(room.join().then(() => room.send('first'))));
  assert.equal((await outcome(room.send(new Uint8Array(300_000)))).code, 'invalid-call');
  await world.node.add(id, 'ada', { name: '<i>Ada' });
  world.node.push('#messages', `${id}<b>hi`);
  await advance(0);
  assert.deepEqual([world.node.sent, messages[0].from.name, messages[0].text], [['first'], '<i>Ada', '<b>hi']);
});

test('ignores outdated channel state, but not that of a new session', async () => {
  const room = await joined();
  const states = record(room, 'channelStateChanged');
  [3, 2, 3].forEach((version) => world.node.notify('channel_state.changed', { version, state: { version } }));
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  world.node.notify('channel_state.changed', { version: 1, state: { version: 1 } });
  await advance(0);
  assert.deepEqual(states, [{ version: 3 }, { version: 1 }]);
});

test('has fewer features on an older node without messaging', async () => {
  Object.assign(world, { noMessaging: true, answer: () => ({ error: { code: -32601, message: 'no such method' } }) });
  const room = await joined();
  (await world.node.add('ada')).level = 0.5;
  assert.equal((await outcome(room.send('hi'), 10_000)).code, 'unsupported');
  const [{ speaking, quality, camera }] = room.participants;
  assert.deepEqual([speaking, quality, camera.muted, room.canSend, world.node.calls.length], [true, 'unknown', false, false, 3]);
});

test('publishes no credentials from metadata, and sends authMetadata to the node alone', async () => {
  const warn = mock.method(console, 'warn', () => {});
  const room = await joined({ metadata: { access_token: 'secret', sora: { signaling_key: 'secret' }, seat: 1 }, authMetadata: { access_token: 'token', tenant: 7 } });
  await outcome(room.local.screen.setEnabled(true));
  warn.mock.restore();
  assert.doesNotMatch(JSON.stringify([world.connects, warn.mock.calls.map((call) => call.arguments)]), /secret/);
  assert.match(warn.mock.calls[0].arguments[0], /access_token.*authMetadata/);
  const [{ metadata, signaling_notify_metadata: published }] = world.connects;
  assert.deepEqual([metadata, published], [{ access_token: 'token', tenant: 7 }, { sora: {}, seat: 1, person: room.local.clientId }]);
});

test('joins with its latest ticket after any end', async () => {
  const room = await joined({ ticket: 'stored' });
  for (const reason of ['REMOVED', 'DISCONNECTED-API', 'leave']) {
    world.node.push('push', { type: 'push', starling_session_token: reason });
    await advance(0);
    reason === 'leave' ? room.leave() : world.node.end(reason);
    await advance(100);
    world.refuse = () => 'CHANNEL-LOCKED';
    assert.equal((await outcome(room.join({ ticket: 'stored' }))).code, 'refused');
    world.refuse = undefined;
    assert.ifError(await outcome(room.join()));
  }
  assert.equal(world.connects.map((connect) => connect.starling_resume.session_token).join(), 'stored,REMOVED,REMOVED,DISCONNECTED-API,DISCONNECTED-API,leave,leave');
});
