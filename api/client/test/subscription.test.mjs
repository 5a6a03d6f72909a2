import assert from 'node:assert/strict';
import { advance, delay, newDocument, world } from './browser.mjs';
import { describe, joined, OPTIONS, outcome, test } from './node.mjs';

const calls = () => world.node.callsOf('LimitSubscription');

async function expectAfter(ms, rid) {
  await advance(ms);
  const { others, senders } = calls().at(-1);
  assert.equal((senders[0] ?? others).rid ?? 'none', rid);
}

async function watching(height, source = 'camera') {
  const room = await joined();
  await world.node.add('ada', 'ada', { screen: source === 'screen' });
  const track = room.participants[0][source];
  return [Object.assign(track.attach(), { height }), track];
}

test('receives the size of the largest visible element', async () => {
  const [small, track] = await watching(150);
  await expectAfter(250, 'r0');
  document.defaultView.devicePixelRatio = 2;
  await expectAfter(250, 'r1');
  const large = Object.assign(track.attach(), { height: 400 });
  await expectAfter(250, 'r2');
  large.onScreen = false;
  await expectAfter(500, 'r2');
  await expectAfter(1000, 'r1');
  small.height = 0;
  await expectAfter(1500, 'none');
});

test('goes by the sizes that the server reports', async () => {
  await watching(150);
  world.node.notify('activity.changed', { connections: [{ connection_id: 'ada', encodings: [{ rid: 'r0', height: 90 }] }] });
  await expectAfter(250, 'r1');
});

test('pauses in a background tab, and restores a screen share in full', async () => {
  await watching(900, 'screen');
  document.hidden = true;
  await expectAfter(4000, 'r2');
  await expectAfter(3000, 'none');
  document.hidden = false;
  await expectAfter(250, 'r2');
});

test('keeps video in both kinds of picture-in-picture', async () => {
  const [video] = await watching(300);
  Object.assign(document, { hidden: true, pictureInPictureElement: video });
  await expectAfter(8000, 'r2');
  video.ownerDocument = newDocument();
  await expectAfter(8000, 'r1');
});

test('keeps video whose stream is used without attach()', async () => {
  const [, track] = await watching(0);
  const stream = track.acquire();
  await expectAfter(3000, 'r2');
  track.release(stream);
  await expectAfter(1500, 'none');
});

test('subscribes again after a takeover and a reconnection', async () => {
  await watching(300);
  await expectAfter(250, 'r1');
  world.node.calls = [];
  world.node.notify('activity.changed', { initial: true });
  await expectAfter(250, 'r1');
  world.present = [describe('ada')];
  world.node.end('SERVER-SHUTDOWN');
  await advance(500);
  world.node.addTracks('ada');
  await expectAfter(250, 'r1');
  assert.equal(world.node.callsOf('Observe').length, 1);
});

test('has one call in flight, repeats a refused one, and drops senders that left', async () => {
  const [video] = await watching(300);
  world.node.calls = [];
  world.answer = () => delay(2000).then(() => ({ error: { code: -32001, message: 'too many calls' } }));
  await expectAfter(250, 'r1');
  video.height = 700;
  await expectAfter(1000, 'r1');
  await expectAfter(1500, 'r2');
  world.answer = undefined;
  await expectAfter(10_000, 'r2');
  world.node.notify('connection.destroyed', { connection_id: 'ada' });
  await advance(250);
  assert.deepEqual(calls().map(({ senders }) => senders.length), [1, 1, 1, 0]);
});

test('sets no limit with adaptive: false', async () => {
  await joined({ adaptive: false });
  assert.deepEqual(calls(), []);
});

test('keeps hidden video until it decrypts again', async () => {
  class Worker {
    postMessage = () => {};
    terminate = () => {};

    constructor() {
      world.report = (data) => this.onmessage({ data });
      setTimeout(world.report);
    }
  }
  Object.assign(globalThis, { Worker, location: { origin: 'null', href: import.meta.url }, RTCEncodedVideoFrame: Object, RTCRtpScriptTransform: Object });
  // Support for encryption is detected when the module loads.
  const { Room } = await import('../dist/index.js?encrypting');
  const room = new Room({ ...OPTIONS, role: 'recvonly', encryption: { secret: 'x'.repeat(32) } });
  world.rooms.push(room);
  assert.ifError(await outcome(room.join()));
  await world.node.add('ada');
  world.report({ connectionId: 'ada', kind: 'video', error: 'no secret fits' });
  await expectAfter(3000, 'r0');
  assert.equal(room.participants[0].keyMismatch, true);
  world.report({ connectionId: 'ada', kind: 'video', error: null });
  await expectAfter(1500, 'none');
});

test('receives nothing on a screen share whose token allows only sendrecv', async () => {
  world.refuse = ({ role }) => role === 'sendonly' && 'INVITATION-OTHER-ROLE';
  const room = await joined();
  assert.ifError(await outcome(room.local.screen.setEnabled(true), 2000));
  assert.deepEqual(calls(), [{ others: { audio: false, video: false } }]);
});
