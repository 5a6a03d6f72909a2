import assert from 'node:assert/strict';
import { resolveObjectURL } from 'node:buffer';
import { world } from './browser.mjs';
import { OPTIONS, outcome, test } from './node.mjs';

/** Returns the join's error, and the scripts of the workers that were tried. */
async function joinWith(runs, response) {
  const scripts = [];
  class Worker {
    postMessage = () => {};
    terminate = () => {};

    constructor(url) {
      const blob = resolveObjectURL(`${url}`);
      scripts.push(blob ?? url.pathname);
      setTimeout(() => (runs(blob) ? this.onmessage({}) : this.onerror({})));
    }
  }
  Object.assign(globalThis, { Worker, location: { origin: 'null', href: import.meta.url }, RTCEncodedVideoFrame: Object, RTCRtpScriptTransform: Object });
  globalThis.fetch = async () => ({ json: () => [], ...response, headers: new Map([['content-type', response?.type]]) });
  // Support for encryption is detected when the module loads. Loading takes real time, which the virtual clock does not wait for.
  const [{ Room }] = await Promise.all([import('../dist/index.js?encrypting'), import('../dist/e2ee-source.js')]);
  const room = new Room({ ...OPTIONS, role: 'recvonly', encryption: { secret: 'x'.repeat(32) } });
  world.rooms.push(room);
  return [await outcome(room.join(), 1000), scripts];
}

test("encrypts with the built-in worker if the bundler has lost the worker's file", async () => {
  const [error, [file, blob]] = await joinWith((isBlob) => isBlob);
  assert.ifError(error);
  assert.match(file, /\/e2ee-worker\.js$/);
  assert.match(await blob.text(), /onrtctransform/);
});

for (const [name, response, message] of [
  ['is missing', { ok: false, status: 404, type: 'text/plain' }, /e2ee-worker\.js is answered with 404/],
  ["is the application's page", { ok: true, status: 200, type: 'text/html' }, /answered with 200 text\/html/],
  ['is forbidden', { ok: true, status: 200, type: 'text/javascript' }, /is served, but did not run.*'self' in worker-src/],
]) {
  test(`says that the worker ${name}`, async () => {
    const [error] = await joinWith(() => false, response);
    assert.equal(error.code, 'encryption');
    assert.match(error.message, message);
  });
}
