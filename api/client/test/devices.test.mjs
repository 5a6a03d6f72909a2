import assert from 'node:assert/strict';
import { advance, delay, failure, world } from './browser.mjs';
import { joined, never, newRoom, outcome, record, test } from './node.mjs';

const sent = () => world.node.senders.map(({ track }) => track.label);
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
