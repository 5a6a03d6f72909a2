import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import * as React from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import * as hooks from '../dist/react.js';
import { advance, CapturedTrack, fire, world } from './browser.mjs';
import { joined, OPTIONS, sent, shown, test } from './node.mjs';

const { createElement, StrictMode } = React;
const manual = readFileSync(new URL('../../../docs/client.md', import.meta.url), 'utf8');
const example = { exports: {} };
const { code } = transformSync(/### Before joining.*?```jsx\n(.*?)```/s.exec(manual)[1], { loader: 'jsx', format: 'cjs' });
new Function('module', 'require', 'React', code)(example, (name) => ({ react: React, 'starling-client/react': hooks })[name], React);

const find = (element, tag) => element.children.flatMap((child) => (child.tagName === tag ? [child] : find(child, tag)));
const propsOf = (element) => Object.entries(element).find(([key]) => key.startsWith('__reactProps'))[1];

function Speakers() {
  world.order = hooks.useSpeakers().map(({ connectionId }) => connectionId).join('');
}

function Call({ channel }) {
  world.room = hooks.useRoom({ ...OPTIONS, channel });
}

/** The body gets `render(element)`, which returns the page. */
function testPage(name, body) {
  test(name, async () => {
    const page = document.createElement('div');
    const root = createRoot(page);
    await body(async (element) => {
      flushSync(() => root.render(createElement(StrictMode, {}, element)));
      await advance(500);
      return page;
    });
    root.unmount();
  });
}

testPage("previews, selects a device and joins as in the manual's example", async (render) => {
  const cameras = ['default'];
  const mayList = () => [...world.open].some(({ isDevice }) => isDevice);
  world.devices = () => cameras.map((id) => ({ kind: 'videoinput', deviceId: mayList() ? id : '', label: '' }));
  const page = await render(createElement(example.exports.App, OPTIONS));
  const [select] = find(page, 'select');
  assert.deepEqual([find(page, 'video').map(shown), select.children.length, world.connects], [['default'], 1, []]);
  cameras.push('usb');
  fire('devicechange');
  [...world.open].find(({ kind }) => kind === 'audio').level = 0.25;
  await advance(500);
  assert.deepEqual([select.children.length, propsOf(find(page, 'meter')[0]).value], [2, 0.25]);
  propsOf(select).onChange({ target: { value: 'usb' } });
  await advance(500);
  assert.equal(propsOf(select).value, 'usb');
  world.prompt = assert.fail;
  propsOf(find(page, 'button')[0]).onClick();
  await advance(500);
  await world.node.add('ada');
  await advance(500);
  assert.deepEqual([sent(), find(page, 'video').map(shown)], [['default', 'usb'], ['ada']]);
});

testPage('orders the speakers, and does not reorder those who go on speaking', async (render) => {
  const room = await joined();
  for (const id of 'abc') {
    await world.node.add(id);
  }
  await render(createElement(hooks.RoomProvider, { room }, createElement(Speakers)));
  for (const [speakers, expected] of [['', 'abc'], ['c', 'cab'], ['bc', 'cba'], ['b', 'bca'], ['', 'bca'], ['a', 'abc']]) {
    world.node.notify('activity.changed', { speakers: [...speakers] });
    await advance(500);
    assert.equal(world.order, expected);
  }
});

testPage('keeps the processor in a new room', async (render) => {
  await render(createElement(Call, { channel: 'first' }));
  await world.room.local.camera.setProcessor(() => new CapturedTrack('video', 'processed'));
  await render(createElement(Call, { channel: 'second' }));
  assert.deepEqual([world.connects.length, sent()], [2, ['default', 'processed']]);
});
