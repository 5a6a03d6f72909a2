import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { createElement, StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { useRoom, useRoomEvent, useRoomValue } from '../dist/react.js';
import { advance, world } from './browser.mjs';
import { OPTIONS, outcome, sent, test } from './node.mjs';

const tokens = () => world.connects.map(({ metadata }) => metadata?.access_token);
const needsToken = ({ metadata }) => !metadata?.access_token && 'INVITATION-MISSING';

function Call({ options, page }) {
  const { join, ...rest } = typeof options === 'function' ? options() : options;
  const room = useRoom({ ...OPTIONS, ...rest }, join);
  useRoomValue(room, ({ state }) => state);
  useRoomEvent(room, 'error', (error) => page.errors.push(error));
  Object.assign(page, { room });
  return null;
}

/** The body gets `render(options, ms)`, and `page` with the current `room` and its `errors`. The options may be a function, for each render. */
function testHook(name, body) {
  test(name, async () => {
    const [root, page] = [createRoot(document.createElement('div')), { errors: [] }];
    await body((options, ms = 500) => {
      flushSync(() => root.render(createElement(StrictMode, {}, createElement(Call, { options, page }))));
      return advance(ms);
    }, page);
    root.unmount();
  });
}

for (const change of [{ channel: 'other' }, { url: 'ws://127.0.0.2/signaling' }, { role: 'sendonly' }, { clientId: 'ada' }, { token: 'late' }]) {
  testHook(`keeps devices off and selected when ${Object.keys(change)} changes`, async (render, page) => {
    await render({});
    for (const track of [page.room.local.microphone, page.room.local.camera]) {
      await track.setDevice(`usb ${track.kind}`);
      await track.setEnabled(false);
    }
    page.room.setSpeaker('headset');
    world.prompt = mock.fn();
    await render(change);
    assert.deepEqual([world.connects.length, sent(), world.prompt.mock.callCount(), page.room.speaker], [2, ['blank', 'blank'], 0, 'headset']);
    await outcome(Promise.all([page.room.local.microphone.setEnabled(true), page.room.local.camera.setEnabled(true)]));
    assert.deepEqual(sent(), ['usb audio', 'usb video']);
  });
}

testHook('stays where a transfer has sent it, until the option channel changes', async (render, page) => {
  await render({ token: 'first' });
  const { room } = page;
  world.node.push('push', { starling_transfer_channel_id: 'test/breakout/1', starling_transfer_token: 'pass' });
  await advance(500);
  await render({ token: 'second' }, 2000);
  assert.deepEqual([page.room === room, room.state, room.channel, world.connects.length], [true, 'connected', 'test/breakout/1', 2]);
  await render({ token: 'second', channel: 'test/breakout/1' });
  assert.deepEqual([page.room.state, world.connects[2].starling_resume.session_token], ['connected', 'pass']);
});

testHook('does not ask again by itself after a moderator has refused it', async (render, page) => {
  world.refuse = () => 'WAITING-ROOM-REFUSED';
  await render({ token: 'first' });
  await render({ token: 'second' }, 2000);
  assert.deepEqual([page.room.error.code, tokens()], ['waiting-refused', ['first']]);
});

testHook('follows the options camera and microphone, whose constraints turn nothing on', async (render, page) => {
  await render({});
  await render({ camera: false, microphone: { deviceId: 'headset' } });
  assert.deepEqual(sent(), ['headset', 'blank']);
  await page.room.local.microphone.setEnabled(false);
  await render({ camera: { deviceId: 'usb' }, microphone: { deviceId: 'desk' } });
  assert.deepEqual([sent(), page.room.local.microphone.mediaStreamTrack.enabled, world.connects.length], [['desk', 'usb'], false, 1]);
  await render({ channel: 'other', camera: false, microphone: { deviceId: 'desk' } });
  assert.deepEqual(sent(), ['blank', 'blank']);
});

testHook('starts a new room with the devices off whose option is false', async (render, page) => {
  await render({ camera: false, microphone: false });
  await outcome(Promise.all([page.room.local.microphone.setEnabled(true), page.room.local.camera.setEnabled(true)]));
  await render({ camera: false, microphone: false, channel: 'other' });
  assert.deepEqual([world.connects.length, sent()], [2, ['blank', 'blank']]);
});

testHook('turns a device off at each join that says so', async (render, page) => {
  await render({ join: false });
  for (let joins = 0; joins < 2; joins++) {
    assert.ifError(await outcome(page.room.join({ microphone: false })));
    assert.equal(page.room.local.microphone.enabled, false);
    await outcome(page.room.local.microphone.setEnabled(true));
    await outcome(page.room.leave());
  }
});

for (const [name, token, meanwhile] of [
  ['a renewed token after leave()', 'old', (room) => outcome(room.leave())],
  ['a first token after leave()', undefined, (room) => outcome(room.leave())],
  ['a token that is renewed much later', 'old', () => mock.method(Date, 'now', ((laterMs) => () => laterMs)(Date.now() + 121_000))],
]) {
  testHook(`does not repeat a refused join for ${name}`, async (render, page) => {
    world.refuse = ({ metadata }) => metadata?.access_token !== 'new' && 'CHANNEL-LOCKED';
    await render({ token });
    await meanwhile(page.room);
    await render({ token: 'new' }, 3000);
    mock.restoreAll();
    assert.deepEqual([page.room.state, world.connects.length], ['idle', 1]);
  });
}

testHook('opens no device for an option that changes outside a call', async (render, page) => {
  world.prompt = mock.fn();
  await render({ join: false, camera: false });
  await render({ join: false, camera: true, name: 'Ada', token: 'late' });
  assert.deepEqual([page.room.local.camera.enabled, world.prompt.mock.callCount()], [true, 0]);
  assert.ifError(await outcome(page.room.join()));
  assert.deepEqual([tokens(), world.connects[0].signaling_notify_metadata.name], [['late'], 'Ada']);
});

for (const [name, before, after, afterMs, refuse] of [
  ['after 3 s', undefined, 'late', 3000, needsToken],
  ['during the first attempt', undefined, 'late', 15, needsToken],
  ['through a function', () => undefined, () => 'late', 3000, needsToken],
  ['through a function that has thrown', () => undefined.token, () => 'late', 3000, needsToken],
  ['after the node has admitted a guest', undefined, 'late', 3000],
  ['in place of an expired one', 'old', 'late', 3000, ({ metadata }) => metadata.access_token === 'old' && 'INVITATION-EXPIRED'],
]) {
  testHook(`joins with a token and name that arrive ${name}`, async (render, page) => {
    world.refuse = refuse;
    await render({ token: before }, afterMs);
    await render({ token: after, name: 'Ada' }, 1500);
    const { room: { state, error }, errors } = page;
    assert.deepEqual([state, error, errors, tokens().at(-1), world.connects.at(-1).signaling_notify_metadata.name], ['connected', undefined, [], 'late', 'Ada']);
  });
}

testHook('does not join again for a renewed token, during a call or after its end', async (render, page) => {
  await render({ token: 'first' });
  await render({ token: 'second' }, 2000);
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  world.node.end('REMOVED');
  await advance(100);
  await render({ token: 'third' }, 5000);
  assert.deepEqual([tokens(), page.room.error.code], [['first', 'second'], 'removed']);
});

testHook('repeats a refused join at most once a second', async (render) => {
  world.refuse = () => 'no';
  await render(() => ({ token: () => 'same' }), 5000);
  assert.equal(world.connects.length, 1);
  let renders = 0;
  await render(() => ({ authMetadata: { nonce: renders++ } }), 4500);
  assert.equal(world.connects.length, 5);
});

testHook('refuses each option that needs a new join once, and applies it at the next', async (render, page) => {
  const warn = mock.method(console, 'warn', () => {});
  const changed = { name: 'Ada', metadata: { seat: 1 }, label: '#chat', spotlight: true, nodesPath: 'list.json' };
  await render({});
  await render(changed);
  await render({ ...changed, name: 'Grace' });
  warn.mock.restore();
  assert.deepEqual(page.errors.map(({ code, message }) => [code, message.split(' ')[2]]), Object.keys(changed).map((name) => ['invalid-call', name]));
  await render({ ...changed, join: false });
  await render(changed);
  const [, { signaling_notify_metadata: metadata, data_channels: [{ label }], spotlight }] = world.connects;
  assert.deepEqual([metadata.name, metadata.seat, label, spotlight, warn.mock.callCount()], ['Ada', 1, '#chat', true, 5]);
});

testHook('follows adaptive, authMetadata and maxOfflineMs during a call', async (render, page) => {
  await render({ token: 'a' });
  await render({ token: 'a', adaptive: false, authMetadata: { tenant: 7 } });
  assert.deepEqual(world.node.callsOf('LimitSubscription').at(-1), {});
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  assert.deepEqual(world.connects[1].metadata, { tenant: 7, access_token: 'a' });
  await render({ token: 'a', maxOfflineMs: -1 });
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  assert.deepEqual([page.room.error?.code, page.errors], ['offline', []]);
});

testHook('keeps its client id and ticket in a new room', async (render) => {
  await render({});
  world.node.push('push', { type: 'push', starling_session_token: 'ticket' });
  await advance(0);
  await render({ channel: 'other' });
  await render({ role: 'recvonly' });
  assert.deepEqual(world.connects.map((connect) => connect.starling_resume.session_token), [undefined, undefined, 'ticket']);
  assert.equal(new Set(world.connects.map((connect) => connect.client_id)).size, 1);
});
