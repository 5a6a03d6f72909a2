import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { advance, click, setHidden, world } from './browser.mjs';
import { joined, newRoom, outcome, record, test, testWebKit } from './node.mjs';

const declared = () => world.node.callsOf('SetMuted').at(-1);

/** Returns the elements that play the new participant. */
async function arrive(room, id) {
  await world.node.add(id);
  const { camera, microphone } = room.participants.at(-1);
  const video = camera.attach();
  document.createElement('div').appendChild(video);
  await advance(200);
  return [microphone.elements[0], video];
}

const paused = (elements) => elements.map((element) => element.paused);

for (const attachesAgain of [true, false]) {
  test(`plays a video that is removed and put back${attachesAgain ? ' and attached again' : ''}`, async () => {
    const room = await joined();
    const [, video] = await arrive(room, 'ada');
    const { parent } = video;
    video.remove();
    await (attachesAgain ? undefined : advance(100));
    parent.appendChild(video);
    if (attachesAgain) {
      room.participants[0].camera.attach(video);
    }
    await advance(0);
    assert.equal(video.paused, false);
  });
}

test('leaves alone what the application has paused', async () => {
  const room = await joined();
  const [, video] = await arrive(room, 'ada');
  video.pause();
  click();
  await room.local.microphone.setEnabled(false);
  await advance(500);
  assert.deepEqual([video.paused, room.audioBlocked], [true, false]);
});

for (const lowPowerMode of [false, true]) {
  testWebKit(`plays a viewer's first sender long after the click${lowPowerMode ? ', in Low Power Mode' : ''}`, async () => {
    world.webKit.lowPowerMode = lowPowerMode;
    const room = await joined({ role: 'recvonly' });
    await advance(6000);
    assert.deepEqual([paused(await arrive(room, 'ada')), room.audioBlocked, world.sinkCalls], [[false, false], false, 0]);
  });
}

testWebKit('asks for one click if it joined without one, also for video alone', async () => {
  world.webKit.lowPowerMode = true;
  await advance(6000);
  const room = await joined({ role: 'recvonly' });
  const events = record(room, 'audioBlocked');
  assert.equal(room.audioBlocked, false);
  const sender = world.node.addTracks('ada');
  sender.onremovetrack({ target: sender, track: world.node.receivers[0].track });
  await advance(3500);
  const video = room.participants[0].camera.attach();
  await advance(1000);
  assert.deepEqual([video.paused, room.audioBlocked, events.length], [true, true, 1]);
  click();
  await advance(6000);
  assert.deepEqual([paused([video, ...await arrive(room, 'ben')]), room.audioBlocked], [[false, false, false], false]);
});

testWebKit('plays when a device opens after the refusal', async () => {
  await advance(6000);
  const room = await joined({ camera: false, microphone: false });
  const elements = await arrive(room, 'ada');
  assert.equal(room.audioBlocked, true);
  await outcome(room.local.microphone.setEnabled(true));
  assert.deepEqual([paused(elements), room.audioBlocked], [[false, false], false]);
});

for (const [name, role, recover] of [
  ['the page returns', 'sendrecv', () => [world.webKit.endInterruption(), setHidden(false)]],
  ['the page of a viewer returns', 'recvonly', () => [world.webKit.endInterruption(), setHidden(false)]],
  ['the microphone is unmuted', 'sendrecv', () => world.webKit.endInterruption({ unmutes: true })],
  ['the system resumes', 'sendrecv', () => world.webKit.endInterruption({ unmutes: true, mayResume: true })],
  ['a viewer clicks', 'recvonly', () => [world.webKit.endInterruption(), click()]],
]) {
  testWebKit(`recovers from a phone call when ${name}`, async () => {
    const room = await joined({ role });
    await advance(6000);
    const elements = await arrive(room, 'ada');
    const { microphone, camera } = room.local;
    const sends = role === 'sendrecv';
    world.webKit.beginInterruption();
    await advance(500);
    assert.deepEqual([room.audioBlocked, microphone.interrupted, microphone.muted, declared()], [true, sends, true, sends ? { audio: true, video: true } : undefined]);
    recover();
    await advance(500);
    assert.deepEqual([paused(elements), room.audioBlocked, microphone.interrupted, microphone.muted, camera.muted], [[false, false], false, false, !sends, !sends]);
    assert.ok(world.node.senders.every(({ track }) => !track.muted && track.readyState === 'live'));
  });
}

testWebKit('asks for a click after the pause button of a headset', async () => {
  const room = await joined();
  const [audio] = await arrive(room, 'ada');
  world.webKit.pressPause(audio);
  await advance(200);
  assert.equal(room.audioBlocked, true);
  click();
  await advance(200);
  assert.deepEqual([audio.paused, room.audioBlocked], [false, false]);
});

testWebKit('takes the devices back from another tab of a desktop only when asked', async () => {
  world.webKit.maxTouchPoints = 0;
  const { microphone, camera } = (await joined()).local;
  world.webKit.captureInOtherTab();
  setHidden(false);
  await advance(500);
  assert.deepEqual([microphone.enabled, microphone.interrupted, camera.interrupted, declared()], [true, true, true, { audio: true, video: true }]);
  assert.ifError(await outcome(microphone.setEnabled(true)));
  assert.deepEqual([microphone.interrupted, camera.interrupted, declared()], [false, false, { audio: false, video: false }]);
});

testWebKit('stays interrupted if a new capture is muted too, and opens no device that is off', async () => {
  const room = newRoom();
  const { microphone, camera } = room.local;
  await room.startDevices();
  await microphone.setEnabled(false);
  world.webKit.captureIsStuck = true;
  world.webKit.captureInOtherTab();
  world.prompt = mock.fn();
  setHidden(false);
  await advance(5000);
  assert.deepEqual(world.prompt.mock.calls.map((call) => Object.keys(call.arguments[0])), [['video']]);
  assert.deepEqual([camera.interrupted, camera.muted, microphone.interrupted], [true, true, false]);
});

testWebKit('asks for a click to play a late joiner on the selected speaker', async () => {
  const room = await joined();
  room.setSpeaker('headset');
  await advance(6000);
  const [audio] = await arrive(room, 'ada');
  assert.deepEqual([audio.paused, audio.sinkId, room.audioBlocked], [false, '', true]);
  click();
  await advance(6000);
  setHidden(false);
  await advance(200);
  assert.deepEqual([audio.sinkId, room.audioBlocked, world.sinkCalls], ['headset', false, 2]);
});
