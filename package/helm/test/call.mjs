// Runs a release that api.mjs has saved, and replaces each pod during a call on the page of the browser tests.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { startCluster } from './kubelet.mjs';
import { find, passed, ROOT, selects } from './support.mjs';

const LONGEST_PAUSE_MILLIS = 1000;
const release = process.argv[2];
const objects = JSON.parse(readFileSync(`../api/${release}.json`));
const pods = await startCluster(objects);
const starling = (...words) => pods[0].node.exec('starling', ...words);
await starling('check-config', '--strict');
await assert.rejects(pods[0].node.exec('touch', '/file'), /Read-only/);
assert.match(readFileSync('starling-0.logs.log', 'utf8'), /MAJORITY-GAINED/);
assert.match(readFileSync('starling-0.logs.log', 'utf8').match(/START-CACHE[^"]*/)[0], /in use/);
passed(`${release}: ${pods.length} pods with a read-only root form a cluster`);

assert.equal((await fetch(`http://${pods[0].address}:3000/metrics`)).status, 401);
for (const { spec } of objects.filter(({ kind }) => kind === 'ServiceMonitor')) {
  const [{ port, path, authorization: { credentials } }] = spec.endpoints;
  const headers = { authorization: `Bearer ${atob(find(objects, 'Secret', credentials.name).data[credentials.key])}` };
  for (const pod of pods) {
    const services = objects.filter((one) => one.kind === 'Service' && selects(spec.selector.matchLabels, one) && pod.isEndpointOf(one));
    assert.equal(services.length, 1);
    const { targetPort } = services[0].spec.ports.find(({ name }) => name === port);
    assert.match(await (await fetch(`http://${pod.address}:${targetPort}${path}`, { headers })).text(), /^starling_ready 1/m);
  }
  passed('the ServiceMonitor leads to the metrics of each pod once');
}

createServer(({ url }, response) => {
  const directory = url === '/sora.js' ? 'api/target/classes/devtools/vendor' : 'api/browser-test/src/test/resources/page';
  response.setHeader('content-type', url.endsWith('.html') ? 'text/html' : 'text/javascript').end(readFileSync(`${ROOT}/${directory}${url}`));
}).listen(80, '127.0.0.1');
const browser = await createRequire(`${ROOT}/api/browser-test/target/npm/`)('playwright-core').chromium.launch({
  executablePath: process.env.CHROMIUM || '/usr/bin/chromium',
  args: ['--disable-gpu', '--use-fake-device-for-media-stream=fps=15', '--use-fake-ui-for-media-stream', '--autoplay-policy=no-user-gesture-required',
    '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,MediaRouter,OptimizationHints,Translate',
    '--no-proxy-server', '--ignore-certificate-errors', '--host-resolver-rules=MAP *sfu.test 127.0.0.1'],
});
const people = await Promise.all([1, 2].map(async () => {
  const page = await browser.newPage();
  await page.goto('http://127.0.0.1/index.html');
  return (...call) => page.evaluate(([method, options]) => window.session[method](options), call);
}));
const both = (method, options) => Promise.all(people.map((person) => person(method, options)));
const bothUntil = (condition) => both('until', { condition: `(r) => ${condition}`, milliseconds: 30_000 });

async function untilMoreVideo() {
  const frames = Math.max(0, ...(await both('report')).flatMap(({ inbound }) => inbound.map((track) => track.framesDecoded ?? 0)));
  await bothUntil(`decodes(r, r.streams[0], ${frames + 30}) && hears(r, r.streams[0])`);
}

const options = { urls: 'wss://sfu.test/signaling', channel: 'lobby', role: 'sendrecv', audio: true, video: true, codec: 'VP8', width: 160, height: 120, fps: 15 };
const { reason } = await people[0]('refused', options);
assert.match(reason, /INVIT/);
passed(`a client without an invitation is refused: ${reason}`);

options.authMetadata = { access_token: await starling('invite', 'lobby', '--url', 'https://sfu.test') };
await people[0]('join', { ...options, turnOver: 'tcp' });
await people[0]('leave');
const joined = [await people[0]('join', options), await people[1]('join', options)];
assert(joined.some(({ served }) => served !== options.urls), 'a client is redirected to the URL of a pod');
await untilMoreVideo();
await both('watchPauses');
passed('invited clients connect over TCP and UDP, and follow a redirect');

async function takeLongestPause() {
  const pauses = (await both('takePauses')).flatMap(({ audio, video }) => [audio, video]);
  assert(!pauses.includes(0), 'all tracks are measured');
  return Math.max(...pauses);
}

let longest = 0;
for (const pod of [...pods].reverse()) {
  // So that each hook has work. This move is no part of a restart, so its pause is only printed.
  await starling('move', 'lobby', pod.node.env.STARLING_NODE_NAME);
  await bothUntil(`r.transport?.address === '${pod.publicAddress}'`);
  await untilMoreVideo();
  const before = await takeLongestPause();
  assert.match(await pod.stop(), /^2 moved, 0 told to come back/m);
  const stopping = await takeLongestPause();
  await pod.start();
  const starting = await takeLongestPause();
  longest = Math.max(longest, stopping, starting);
  passed(`${pod.name} is replaced; longest pause in ms: ${before} on the move to it, ${stopping} while it stopped, ${starting} while it started`);
}
await untilMoreVideo();
for (const { closed, notifications } of await both('heard', { condition: '() => true' })) {
  assert.equal(closed, null);
  assert(!notifications.some((event) => event.event_type === 'connection.destroyed' && joined.some((one) => one.connectionId === event.connection_id)));
}
assert(longest <= LONGEST_PAUSE_MILLIS, `the call paused for ${longest} ms (expected: at most ${LONGEST_PAUSE_MILLIS})`);
passed(`${release}: nobody was disconnected, and the longest pause was ${longest} ms`);
await browser.close();
process.exit();
