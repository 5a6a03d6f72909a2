import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { createElement, StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { useParticipants, useRoom, useRoomEvent, Video } from '../dist/react.js';
import { advance, world } from './browser.mjs';
import { OPTIONS, shown, test } from './node.mjs';

function Meeting({ onJoined, ...options }) {
  const room = useRoom({ ...OPTIONS, ...options });
  useRoomEvent(room, 'participantJoined', onJoined);
  return [room.local, ...useParticipants(room)].map(({ id, camera }) => createElement(Video, { key: id, track: camera }));
}

// While the modules load, there is no fake browser yet.
const serverRendered = renderToString(createElement(Meeting));

test('renders on a server', () => assert.equal(serverRendered, '<video></video>'));

test('joins once under StrictMode, with the latest token, and follows the channel', async () => {
  const [grid, names] = [document.createElement('div'), []];
  const root = createRoot(grid);
  const render = (options) => {
    flushSync(() => root.render(createElement(StrictMode, {}, createElement(Meeting, { ...options, onJoined: ({ name }) => names.push(name) }))));
    return advance(500);
  };
  await render({ token: () => 'first' });
  await world.node.add('a1', 'ada');
  assert.deepEqual([grid.children.map(shown), names], [['default', 'a1'], ['ada']]);
  await render({ token: () => 'second' });
  world.node.end('SERVER-SHUTDOWN');
  await advance(500);
  await render({ channel: 'other' });
  assert.deepEqual(world.connects.map((connect) => [connect.channel_id, connect.metadata?.access_token]), [['test', 'first'], ['test', 'second'], ['other', undefined]]);
  root.unmount();
});

test('takes at most 25 KB gzipped, with the hooks and the worker', () => {
  const bytes = ['index', 'react', 'e2ee-worker'].reduce((sum, name) => sum + gzipSync(readFileSync(new URL(`../dist/${name}.js`, import.meta.url))).length, 0);
  assert.ok(bytes <= 25_000, `${bytes} bytes`);
});
