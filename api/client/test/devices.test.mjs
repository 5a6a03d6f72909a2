import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { advance, delay, failure, world } from './browser.mjs';
import { joined, never, newRoom, outcome, record, sent, test } from './node.mjs';

const muted = () => world.node.callsOf('SetMuted').at(-1);

test('joins with a denied camera, and turns it on later', async () => {
  world.prompt = ({ video }) => video && Promise.reject(failure('NotAllowedError'));
  const { camera } = (await joined()).local;
  assert.deepEqual([camera.error.code, sent(), muted()], ['device-denied', ['default', 'blank'], { audio: false, video: true }]);
  assert.equal((await outcome(camera.setEnabled(true))).code, 'device-denied');
  world.prompt = undefined;
  assert.ifError(await outcome(camera.setEnabled(true)));
  assert.deepEqual([camera.error, sent(), muted()], [undefined, ['default', 'default'], { audio: false, video: false }]);
});

test('joins while the prompt is unanswered', async () => {
  world.prompt = never;
  assert.ifError(await outcome(newRoom().join(), 4000));
});

test('releases devices and screens that are granted after leave()', async () => {
  const { local } = await joined({ camera: false });
  world.prompt = () => delay(1000);
  local.camera.setEnabled(true);
  local.screen.setEnabled(true);
});

test('replaces an unplugged microphone, which stays muted, but not a camera', async () => {
  const room = await joined({ microphone: { deviceId: 'headset' } });
  const [{ microphone, camera }, errors] = [room.local, record(room, 'error')];
  await microphone.setEnabled(false);
  assert.deepEqual(sent(), ['headset', 'default']);
  world.prompt = ({ audio }) => audio.deviceId.exact && Promise.reject(failure('OverconstrainedError'));
  [microphone, camera].forEach(({ mediaStreamTrack }) => mediaStreamTrack.onended());
  await advance(0);
  assert.deepEqual([sent(), microphone.mediaStreamTrack.enabled, errors.map(({ code }) => code)], [['default', 'blank'], false, ['device-lost']]);
});

test('turns a device off for a moderator, and on only if the server agrees', async () => {
  const room = await joined();
  const [{ microphone }, events] = [room.local, record(room, 'moderated')];
  world.node.notify('mute.changed', { connection_id: 'own1', kind: 'audio', muted: true });
  await advance(0);
  world.answer = () => ({ error: { code: -32002, message: 'no' } });
  assert.deepEqual([(await outcome(microphone.setEnabled(true))).code, microphone.enabled, events.length], ['not-permitted', false, 1]);
  // A repeated event must not cancel the unmute.
  world.answer = () => world.node.notify('mute.changed', { connection_id: 'own1', kind: 'audio', muted: true });
  assert.ifError(await outcome(microphone.setEnabled(true)));
  assert.equal(microphone.mediaStreamTrack.enabled, true);
});

test('shares a screen as the same client, does not receive it, and keeps its encoding at a re-offer', async () => {
  const room = await joined();
  const main = world.node;
  world.refuse = ({ role }) => role === 'sendonly' && 'INVITATION-OTHER-ROLE';
  assert.ifError(await outcome(room.local.screen.setEnabled(true)));
  await main.add('own3');
  world.node.push('signaling', { type: 're-offer', sdp: '' });
  await advance(1500);
  assert.deepEqual(world.node.senders[0].encodings.map(({ active }) => active), [true, false, false]);
  assert.deepEqual(main.callsOf('LimitSubscription').at(-1).senders, [{ connection_id: 'own3', video: false, audio: false }]);
  assert.deepEqual([world.connects[2].client_id, room.participants], [room.local.clientId, []]);
});

test('opens nothing for a viewer', async () => {
  world.prompt = mock.fn();
  const room = await joined({ role: 'recvonly', token: `header.${btoa('{"role": ["recvonly"]}')}.signature` });
  const [{ camera, microphone, screen }, errors] = [room.local, record(room, 'error')];
  for (const call of [camera, microphone, screen].map((track) => () => track.setEnabled(true)).concat(() => camera.setDevice('usb'))) {
    assert.equal((await outcome(call()))?.code, 'not-permitted');
  }
  assert.ifError(await outcome(Promise.all([camera.setEnabled(false), room.startDevices()])));
  assert.deepEqual([errors.map(({ code }) => code), world.prompt.mock.callCount()], [['not-permitted'], 0]);
});

test('lets a viewer share a screen if no invitation forbids it', async () => {
  const room = await joined({ role: 'recvonly', token: 'opaque' });
  assert.ifError(await outcome(room.local.screen.setEnabled(true)));
  assert.deepEqual(world.connects.map(({ role }) => role), ['recvonly', 'sendonly']);
});

for (const options of [{ role: 'recvonly' }, { camera: false }]) {
  test(`ends the camera's preview for join(${JSON.stringify(options)})`, async () => {
    const room = newRoom();
    await room.startDevices();
    assert.ifError(await outcome(room.join(options)));
    assert.equal(room.local.camera.mediaStreamTrack, undefined);
  });
}

test('stays muted when join() repeats the options', async () => {
  const options = { microphone: true, camera: { deviceId: 'usb' } };
  const room = newRoom(options);
  await Promise.all([room.local.microphone.setEnabled(false), room.local.camera.setEnabled(false)]);
  assert.ifError(await outcome(room.join(structuredClone(options))));
  assert.deepEqual(sent(), ['blank', 'blank']);
});

test('turns off a camera whose video the auth webhook has removed', async () => {
  world.offer = { video: false };
  const { camera, microphone } = (await joined()).local;
  assert.deepEqual([(await outcome(camera.setEnabled(true)))?.code, camera.mediaStreamTrack, microphone.muted], ['not-permitted', undefined, false]);
});
