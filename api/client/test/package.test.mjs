import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import nodeTest from 'node:test';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { buildSync } from 'esbuild';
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

/** What a bundler makes of these imports, without the SDK, React and the chunk that is loaded only if the worker's file is missing. */
function bundle(imports) {
  const contents = Object.entries(imports).map(([entry, names]) => `export ${names} from './${entry}.js';`).join('');
  const resolveDir = fileURLToPath(new URL('../dist', import.meta.url));
  const external = ['sora-js-sdk', 'react', './e2ee-source.js'];
  return buildSync({ stdin: { contents, resolveDir }, bundle: true, minify: true, format: 'esm', external, write: false }).outputFiles[0].text;
}

// Before the fake browser replaces the timers.
const bundles = { core: bundle({ index: '{ Room }' }), meeting: bundle({ react: '{ useRoom, useParticipants, Video }' }), all: bundle({ index: '*', react: '*' }) };

nodeTest('takes at most 25 KB gzipped, with the hooks of a meeting', (t) => {
  const bytes = Object.fromEntries(Object.entries(bundles).map(([name, text]) => [name, gzipSync(text).length]));
  t.diagnostic(JSON.stringify(bytes));
  assert.ok(bytes.meeting <= 25_000, JSON.stringify(bytes));
});

nodeTest('bundles only what an application imports', () => {
  const parts = { hooks: 'useSyncExternalStore', level: 'createAnalyser', devices: 'devicechange', worker: 'onrtctransform', streams: 'starling:stream' };
  const found = (text) => Object.keys(parts).filter((name) => text.includes(parts[name]));
  assert.deepEqual(Object.values(bundles).map(found), [[], ['hooks'], ['hooks', 'level', 'devices', 'streams']]);
});

nodeTest('has no import cycle, not even of types', () => {
  const directory = new URL('../src/', import.meta.url);
  const importsOf = (name) => [...readFileSync(new URL(name, directory), 'utf8').matchAll(/(?:from |import[ (])'\.\/([\w-]+)\.js'/g)].map((match) => `${match[1]}.ts`);
  const acyclic = new Set();
  const visit = (name, path) => {
    assert.ok(!path.includes(name), [...path, name].join(' > '));
    if (!acyclic.has(name)) {
      importsOf(name).forEach((next) => visit(next, [...path, name]));
      acyclic.add(name);
    }
  };
  readdirSync(directory).forEach((name) => visit(name, []));
  assert.ok(importsOf('room.ts').includes('session.ts'));
});
