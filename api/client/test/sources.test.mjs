import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { advance, CapturedTrack, delay, failure, world } from './browser.mjs';
import { joined, never, newRoom, outcome, record, sent, shown, test } from './node.mjs';

/** Its `runs` have each `output` and `fail`. The test's leak check notices a run that is not stopped. */
function newProcessor(startMs = 100) {
  const processor = async (track, { signal, fail }) => {
    await delay(startMs);
    const run = { output: new CapturedTrack(track.kind, `processed ${track.label}`), fail };
    processor.runs.push(run);
    world.open.add(run);
    signal.onabort = () => world.open.delete(run);
    return run.output;
  };
  return Object.assign(processor, { runs: [] });
}

/** Fails as soon as any connection holds a running device. */
async function assertNothingRaw(ms) {
  for (let elapsed = 0; elapsed <= ms; elapsed += 5) {
    const tracks = Object.values(world.sockets).flatMap(({ pc }) => pc?.senders ?? []).map(({ track }) => track);
    assert.deepEqual(tracks.filter(({ isDevice, readyState }) => isDevice && readyState === 'live').map(({ label }) => label), []);
    await advance(5);
  }
}

test('keeps a processor through device changes, mutes, reconnections and joins', async () => {
  const room = newRoom({ microphone: false });
  const [{ camera }, processor] = [room.local, newProcessor()];
  const preview = camera.attach();
  await camera.setProcessor(processor);
  for (const [step, label] of [
    [() => room.join(), 'processed default'],
    [() => camera.setDevice('usb'), 'processed usb'],
    [() => world.node.end('SERVER-SHUTDOWN'), 'processed usb'],
    [() => camera.setEnabled(false).then(() => camera.setEnabled(true)), 'processed usb'],
    [() => [room.leave(), room.join()], 'processed usb'],
  ]) {
    step();
    await assertNothingRaw(450);
    assert.deepEqual([sent()[1], camera.mediaStreamTrack.label], [label, label]);
  }
  assert.deepEqual([processor.runs.length, camera.deviceId, shown(camera.attach(preview))], [4, 'usb', 'processed usb']);
  assert.ifError(await outcome(camera.setProcessor(undefined)));
  assert.equal(sent()[1], 'usb');
});

test('sends nothing unprocessed once setProcessor() is called, at any moment of a join', async () => {
  world.replaceMs = 20;
  for (let ms = 0; ms < 120; ms += 15) {
    const room = newRoom({ microphone: false });
    room.join();
    await advance(ms);
    room.local.camera.setProcessor(newProcessor());
    await assertNothingRaw(300);
    assert.equal(sent()[1], 'processed default');
    await outcome(room.leave());
  }
});

for (const [name, processor, breakIt] of [
  ['throws', () => assert.fail('no model')],
  ['rejects', () => Promise.reject(new Error('no model'))],
  ['returns nothing', () => {}],
  ['fails at once', (_, { fail }) => [fail(new Error('no model')), new CapturedTrack('video', 'late')][1]],
  ['fails later', undefined, ({ fail }) => fail(new Error('no GPU'))],
  ['ends', undefined, ({ output }) => output.end()],
  ['stops its track', undefined, ({ output }) => output.stop()],
]) {
  test(`turns the camera off if its processor ${name}`, async () => {
    const room = await joined({ microphone: false });
    const [{ camera }, errors, used] = [room.local, record(room, 'error'), processor ?? newProcessor()];
    assert.equal((await outcome(camera.setProcessor(used)))?.code, breakIt ? undefined : 'processor');
    breakIt?.(used.runs[0]);
    await assertNothingRaw(300);
    assert.deepEqual([errors.map(({ code }) => code), camera.enabled, sent()[1]], [['processor'], false, 'blank']);
    await outcome(camera.setEnabled(true));
    assert.equal(sent()[1], breakIt ? 'processed default' : 'blank');
  });
}

test('joins without a processor that hangs, and stops one that starts after leave()', async () => {
  const room = newRoom();
  const { camera, microphone } = room.local;
  await Promise.all([camera.setProcessor(never), microphone.setProcessor(newProcessor(5000))]);
  assert.ifError(await outcome(room.join(), 4000));
  assert.deepEqual(sent(), ['blank', 'blank']);
  assert.ifError(await outcome(Promise.all([camera.setEnabled(true), room.leave()])));
});

test('keeps a processed microphone muted when it is unplugged', async () => {
  const { microphone } = (await joined({ microphone: { deviceId: 'headset' } })).local;
  await microphone.setEnabled(false);
  await outcome(microphone.setProcessor(newProcessor()));
  world.prompt = ({ audio }) => audio.deviceId.exact && Promise.reject(failure('OverconstrainedError'));
  [...world.open].find(({ label }) => label === 'headset').end();
  await advance(500);
  assert.deepEqual([sent()[0], microphone.mediaStreamTrack.enabled], ['processed default', false]);
});

test("sends the application's track, and opens no camera when that ends", async () => {
  const [room, canvas] = [newRoom({ microphone: false }), new CapturedTrack('video', 'canvas')];
  const { camera, microphone } = room.local;
  world.prompt = mock.fn();
  assert.equal((await outcome(microphone.setTrack(canvas))).code, 'invalid-call');
  await camera.setTrack(canvas);
  assert.ifError(await outcome(room.join()));
  await camera.setEnabled(false);
  assert.ifError(await outcome(camera.setEnabled(true)));
  assert.deepEqual([sent()[1], canvas.readyState], ['canvas', 'live']);
  await outcome(camera.setProcessor(newProcessor()));
  assert.equal(sent()[1], 'processed canvas');
  canvas.stop();
  await advance(500);
  assert.deepEqual([sent()[1], camera.error.code, (await outcome(camera.setEnabled(true))).code, world.prompt.mock.callCount()], ['blank', 'device-lost', 'device-lost', 0]);
  await camera.setTrack(undefined);
  assert.ifError(await outcome(camera.setEnabled(true)));
  assert.equal(sent()[1], 'processed default');
});

test("shares the application's stream beside the camera", async () => {
  const [{ screen }, canvas] = [(await joined()).local, new CapturedTrack('video', 'canvas')];
  assert.equal((await outcome(screen.share(new MediaStream()))).code, 'invalid-call');
  assert.ifError(await outcome(screen.share(new MediaStream([canvas]))));
  assert.deepEqual([sent(), screen.enabled], [['canvas'], true]);
  canvas.stop();
  await advance(500);
  assert.equal(screen.enabled, false);
});

test('applies the options for codec, bit rates and screen capture', async () => {
  const screen = { capture: { video: { frameRate: 30 }, audio: false }, contentHint: 'motion', bitRate: 4000 };
  const room = await joined({ videoCodec: 'H264', videoBitRate: 800, audioBitRate: 96, screen });
  world.prompt = mock.fn();
  assert.ifError(await outcome(room.local.screen.setEnabled(true)));
  assert.deepEqual(world.connects.map(({ audio, video }) => [audio, video]),
    [[{ bit_rate: 96 }, { codec_type: 'H264', bit_rate: 800 }], [false, { codec_type: 'H264', bit_rate: 4000 }]]);
  const [{ track, encodings }] = world.node.senders;
  assert.deepEqual([track.contentHint, encodings[0].maxBitrate], ['motion', 4_000_000]);
  assert.deepEqual(world.prompt.mock.calls[0].arguments, [{ ...screen.capture, systemAudio: 'exclude', selfBrowserSurface: 'exclude' }]);
});
