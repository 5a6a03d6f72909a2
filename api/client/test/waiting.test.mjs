// The waiting room from both sides, and transfers.

import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { advance, CapturedTrack, click, world } from './browser.mjs';
import { joined, newRoom, OPTIONS, outcome, record, sent, test } from './node.mjs';

const OTHER_NODE = 'ws://127.0.0.2/signaling';
const BREAKOUT = 'test/breakout/1';
const resumes = () => world.connects.map((connect) => connect.starling_resume);

/** From now on, each connection waits until `world.admit()`. */
function holdGuests() {
  world.hold = (socket) => new Promise((admit) => {
    Object.assign(world, { admit, held: socket });
    socket.reply({ type: 'notify', event_type: 'waiting_room.waiting', timeout: 1800 });
  });
}

async function waiting(options) {
  holdGuests();
  const room = newRoom(options);
  const join = room.join();
  join.catch(() => {});
  await advance(500);
  return { room, join };
}

async function ping(times, intervalMs = 5000) {
  for (let i = 0; i < times; i++) {
    await advance(intervalMs);
    world.held.reply({ type: 'ping' });
  }
}

function transfer(channel, token) {
  world.node.push('push', { data: {}, starling_transfer_channel_id: channel, starling_transfer_token: token });
  return advance(500);
}

test('waits beyond all timeouts while pings arrive, in a state that released applications know', async () => {
  const { room, join } = await waiting();
  const events = record(room, 'waitingChanged', 'stateChanged');
  await ping(30);
  assert.deepEqual([room.state, room.waiting, world.held.pongs, resumes()], ['joining', true, 30, [{ waiting_room: true, transfer: true }]]);
  assert.equal((await outcome(room.send('hello'), 0)).code, 'not-connected');
  await room.local.camera.setEnabled(false);
  world.admit();
  assert.ifError(await outcome(join));
  assert.deepEqual([room.state, room.waiting, events, sent()], ['connected', false, ['waitingChanged', 'stateChanged'], ['default', 'blank']]);
});

for (const [failure, fail] of Object.entries({
  closes: () => world.held.end(''),
  'has lost the coordinator': () => world.held.end('CHANNEL-UNAVAILABLE try another node'),
  'falls silent': () => advance(15_000),
})) {
  test(`goes on waiting on a discovered node when its own ${failure}`, async () => {
    globalThis.fetch = async () => ({ json: () => [OTHER_NODE] });
    const { room, join } = await waiting();
    const [first, changes, urls] = [world.held, record(room, 'waitingChanged'), []];
    globalThis.WebSocket = new Proxy(WebSocket, { construct: (type, [url]) => urls.push(url) && new type(url) });
    await fail();
    await advance(1000);
    assert.deepEqual([room.waiting, changes, world.held === first, urls], [true, [], false, [OPTIONS.url, OTHER_NODE]]);
    world.admit();
    assert.ifError(await outcome(join));
  });
}

test('remembers discovered nodes for its screen share and its next join, but not for another url', async () => {
  globalThis.fetch = async () => ({ json: () => [OTHER_NODE] });
  const [room, urls] = [await joined(), []];
  globalThis.WebSocket = new Proxy(WebSocket, { construct: (type, [url]) => urls.push(url) && new type(url) });
  await outcome(room.local.screen.setEnabled(true));
  for (const options of [{}, { url: 'ws://127.0.0.3/signaling' }]) {
    await outcome(room.leave());
    await outcome(room.join(options));
  }
  assert.deepEqual(urls, [OPTIONS.url, OTHER_NODE, OPTIONS.url, OTHER_NODE, 'ws://127.0.0.3/signaling']);
});

test('ends the wait if the next node admits it at once', async () => {
  const { room, join } = await waiting();
  world.hold = undefined;
  world.held.end('');
  assert.ifError(await outcome(join, 1000));
  assert.equal(room.waiting, false);
});

test('keeps its place after a while on a node that pings rarely', async () => {
  await waiting();
  await advance(15_000);
  await ping(5, 25_000);
  assert.equal(world.connects.length, 2);
});

test('limits the time for connecting again once it is admitted', async () => {
  await waiting();
  world.held.send = () => {};
  world.admit();
  await advance(14_000);
  assert.equal(world.connects.length, 1);
  await advance(2000);
  assert.equal(world.connects.length, 2);
});

test('gives up if its media does not connect after a second admission', async () => {
  const { join } = await waiting();
  for (const ms of [16_000, 0]) {
    world.held.send = () => {};
    world.admit();
    await advance(ms);
  }
  assert.deepEqual([(await outcome(join, 20_000)).code, world.connects.length], ['unreachable', 2]);
});

test('does not go live when it is admitted after a long sleep', async () => {
  const { room, join } = await waiting();
  const { now } = Date;
  const clock = mock.method(Date, 'now', () => now() + 3600_000);
  world.admit();
  const error = await outcome(join);
  clock.mock.restore();
  assert.deepEqual([error?.code, room.waiting, world.node], ['offline', false, undefined]);
});

for (const [reason, code] of Object.entries({
  'WAITING-ROOM-REFUSED': 'waiting-refused', 'WAITING-ROOM-TIMEOUT': 'waiting-timeout', 'WAITING-ROOM-FULL': 'waiting-full', 'CHANNEL-LOCKED': 'refused',
})) {
  test(`ends a wait with ${code} for ${reason}`, async () => {
    const { room, join } = await waiting();
    world.held.end(`${reason} advice`);
    assert.deepEqual([(await outcome(join, 10_000)).code, room.state, room.waiting, world.connects.length], [code, 'idle', false, 1]);
  });
}

test('leaves while it waits', async () => {
  const { room, join } = await waiting();
  await outcome(room.leave());
  assert.deepEqual([(await outcome(join)).code, room.waiting], ['aborted', false]);
});

test('forgets the participants and its screen share if it has to wait after a reconnection', async () => {
  const room = await joined();
  const main = world.node;
  await outcome(room.local.screen.setEnabled(true));
  world.node = main;
  await world.node.add('a1');
  holdGuests();
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  assert.deepEqual([room.state, room.waiting, room.participants, room.local.screen.enabled], ['reconnecting', true, [], false]);
  assert.equal((await outcome(room.local.screen.setEnabled(true))).code, 'not-connected');
});

test('shares a screen with the ticket of its admission, on a connection that neither waits nor moves', async () => {
  const room = await joined();
  world.node.push('push', { starling_session_token: 'admitted' });
  await outcome(room.local.screen.setEnabled(true));
  assert.deepEqual(resumes()[1], { session_token: 'admitted' });
});

test('lists the guests for as long as it moderates, and decides about them', async () => {
  const room = await joined();
  const lists = record(room, 'guestsChanged');
  const changed = { enabled: true, guests: [{ client_id: 'grace', connection_id: 'g1', name: 'Grace', since: '2027-01-01T00:00:00Z' }] };
  world.node.notify('waiting_room.changed', changed);
  world.node.notify('waiting_room.changed', changed);
  await advance(0);
  const [grace] = room.guests;
  assert.deepEqual([room.waitingRoomEnabled, lists], [true, [[{ clientId: 'grace', connectionId: 'g1', name: 'Grace', since: '2027-01-01T00:00:00Z' }]]]);

  world.answer = () => ({ result: { client_ids: ['grace'] } });
  const calls = Promise.all([room.admit(grace), room.admit('all'), room.refuse(grace), room.refuse('all'), room.setWaitingRoom(false), room.transfer(grace, BREAKOUT)]);
  assert.ifError(await outcome(calls));
  assert.deepEqual((await calls)[0], ['grace']);
  assert.deepEqual(['AdmitGuests', 'RefuseGuests', 'SetWaitingRoom', 'TransferClient'].map(world.node.callsOf), [
    [{ client_id: 'grace' }, { all: true }], [{ client_id: 'grace' }, { all: true }], [{ enabled: false }], [{ client_id: 'grace', target_channel_id: BREAKOUT }],
  ]);

  world.node.notify('rights.changed', { connection_id: 'own1', rights: { moderate: false } });
  await advance(0);
  assert.deepEqual([room.guests, room.waitingRoomEnabled, lists.length], [[], false, 2]);
});

test('follows a transfer with its devices, processor, attributes and mute', async () => {
  const room = await joined({ token: 'invitation' });
  const blur = mock.fn((_, { signal }) => {
    const output = new CapturedTrack('video', 'blurred');
    signal.onabort = () => output.stop();
    return output;
  });
  await outcome(Promise.all([room.local.camera.setProcessor(blur), room.setAttributes({ hand: '1' })]));
  await world.node.add('a1');
  world.node.notify('mute.changed', { connection_id: 'own1', kind: 'audio', muted: true });
  const [old, events] = [world.node, record(room, 'transferred', 'stateChanged', 'participantLeft')];
  world.prompt = mock.fn();

  await transfer(BREAKOUT, 'pass');

  const { channel_id: channel, metadata, starling_resume: resume } = world.connects[1];
  assert.deepEqual([channel, metadata.access_token, resume], [BREAKOUT, 'invitation', { session_token: 'pass', waiting_room: true, transfer: true }]);
  assert.deepEqual([room.state, room.channel, world.open.has(old)], ['connected', BREAKOUT, false]);
  assert.deepEqual(events, ['participantLeft', 'transferred', 'stateChanged', 'stateChanged']);
  assert.deepEqual([sent(), world.node.senders[0].track.enabled, blur.mock.callCount(), world.prompt.mock.callCount()], [['default', 'blurred'], false, 1, 0]);
  assert.deepEqual([world.node.callsOf('SetAttributes')[0], world.node.callsOf('SetMuted')[0]], [{ attributes: { hand: '1' } }, { audio: true, video: false }]);
});

test('ends the screen share at a transfer, and starts the next one in the new channel', async () => {
  const room = await joined();
  const main = world.node;
  await outcome(room.local.screen.setEnabled(true));
  world.node = main;
  await transfer(BREAKOUT, 'pass');
  assert.equal(room.local.screen.enabled, false);
  click();
  await outcome(room.local.screen.setEnabled(true));
  assert.deepEqual([world.connects[3].channel_id, resumes()[3]], [BREAKOUT, { session_token: 'pass' }]);
});

test('reconnects in the new channel, and joins its own one again with the ticket of that', async () => {
  const room = await joined();
  const tickets = record(room, 'ticket');
  world.node.push('push', { starling_session_token: 'main' });
  await transfer(BREAKOUT, 'pass');
  world.node.push('push', { starling_session_token: 'breakout' });
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  await outcome(room.leave());
  await outcome(room.join());
  assert.deepEqual(world.connects.slice(2).map((connect) => [connect.channel_id, connect.starling_resume.session_token]), [[BREAKOUT, 'breakout'], ['test', 'main']]);
  assert.deepEqual([room.channel, tickets], ['test', ['main']]);
});

test('keeps the invitation that a transfer was signed for, until it is back', async () => {
  let count = 0;
  await joined({ token: () => `token ${++count}` });
  for (const channel of [BREAKOUT, 'test']) {
    await transfer(channel, 'pass');
    world.node.end('SERVER-SHUTDOWN');
    await advance(6000);
  }
  assert.deepEqual(world.connects.map(({ metadata }) => metadata.access_token.at(-1)), ['1', '1', '1', '1', '2']);
});

test('asks for a fresh token if the new channel refuses the invitation', async () => {
  let count = 0;
  const room = await joined({ token: () => `token ${++count}` });
  world.refuse = ({ metadata }) => metadata.access_token === 'token 1' && 'INVITATION-EXPIRED';
  await transfer(BREAKOUT, 'pass');
  await advance(2000);
  assert.deepEqual([room.state, room.channel, count], ['connected', BREAKOUT, 2]);
});

test("lets a muted participant preview its microphone in another channel's waiting room", async () => {
  const room = await joined();
  world.node.notify('mute.changed', { connection_id: 'own1', kind: 'audio', muted: true });
  holdGuests();
  await transfer(BREAKOUT, 'pass');
  assert.ifError(await outcome(room.local.microphone.setEnabled(true)));
});

test('ends if the new channel refuses it', async () => {
  const room = await joined();
  const ends = record(room, 'ended');
  world.refuse = () => 'CHANNEL-LOCKED';
  await transfer(BREAKOUT);
  assert.deepEqual([room.state, ends.map(({ reason }) => reason)], ['idle', ['CHANNEL-LOCKED']]);
});
