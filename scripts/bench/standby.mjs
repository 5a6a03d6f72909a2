// Runs `scripts/load stay --movable` on one node of three, whose other nodes are the standbys.
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { describe } from './build.mjs';
import { ROOT, liveHeap } from './cluster.mjs';
import { compilerSeconds, cpuSeconds } from './crowd-node.mjs';
import { sleep } from './lib.mjs';
import { Calls, sum } from './standby-calls.mjs';
import { drain, failover, measure } from './standby-event.mjs';
import { table } from './standby-table.mjs';

const HELP = `usage: standby failover|drain|cpu|heap [options]

  failover             kills the node of 500 low-rate calls of two, and reports how many connections continue and when
  drain                runs \`starling drain --move\` on that node instead
  cpu                  compares two clusters, with and without cluster_standby, under 8 calls of three with audio and 500 kbit/s of video
  heap                 compares their live heaps under 150 low-rate calls of two

  --calls N            another number of calls
  --warm S             seconds between the last standby's appointment and the measurement (default: 90 for cpu, else 10)
  --set 'KEY = VALUE'  a line for each node's sora.conf; may be given several times
  --node DIR           runs the nodes of another built checkout; the load tool is always this one's

For failover and drain:
  --against DIR        then measures the nodes of that built checkout, and prints both with their ratio
  --media KIND         video (2 packets a second), audio (Opus) or both (default: video; both for a broadcast).
                       The clients negotiate as Chromium does
  --talking PERCENT    senders with 50 audio packets a second; the others send 2.5, as with DTX (default: 5)
  --viewers N          a broadcast of one sender in place of the calls. The sender talks only with --talking 100
  --rehearse N         warm standbys: the same event happens first to N calls or viewers (default: 0, cold standbys)
  --busy N             busy-looping processes beside the measured event (default: 0)
  --limit S            seconds to wait for the recovery (default: 60 for failover, 300 for drain)
Needs Linux, a JDK (for jcmd) and a build (mvn -pl api,api/load -am package -DskipTests).
Environment: STARLING_JAVA_OPTS for the nodes, LOAD_JAVA_OPTS for the load tool.
Exit codes: 0 measured, 1 could not be measured, 2 wrong options, 130 interrupted.`;

const LOW_RATE = ['--video-kbps', 10, '--video-fps', 2];
const MEDIA = new Map([['video', ['--like-browser', '--no-audio', ...LOW_RATE]], ['audio', ['--like-browser', '--no-video']], ['both', ['--like-browser', ...LOW_RATE]]]);
const EVENT = { calls: 500, people: 2, warm: 10, talking: 5, rehearse: 0, busy: 0 };
const SCENARIOS = new Map([
  ['failover', { ...EVENT, event: failover, limit: 60 }], // clients and standbys have given up by then
  ['drain', { ...EVENT, event: drain, limit: 300 }],
  ['cpu', { compare: cpu, calls: 8, people: 3, load: ['--video-kbps', 500], warm: 90 }],
  ['heap', { compare: heap, calls: 150, people: 2, load: MEDIA.get('video'), warm: 10 }]]);
const EVENT_OPTIONS = ['against', 'media', 'talking', 'viewers', 'rehearse', 'busy', 'limit'];
const LEAST = { calls: 1, warm: 1, viewers: 1, limit: 1, talking: 0, rehearse: 0, busy: 0 };
const WINDOW_S = 30; // each connection sends a checkpoint in this time

function parse(args) {
  const text = { type: 'string' }, options = Object.fromEntries(['calls', 'warm', 'node', ...EVENT_OPTIONS].map((name) => [name, text]));
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { ...options, set: { ...text, multiple: true } } });
  const name = positionals.join(' '), scenario = SCENARIOS.get(name);
  if (!scenario) throw new Error(`"${name}" (expected: failover, drain, cpu or heap)`);
  for (const [key, least] of Object.entries(LEAST).filter(([key]) => key in values)) {
    if (!/^\d+$/.test(values[key]) || values[key] < least) throw new Error(`--${key} ${values[key]} (expected: at least ${least})`);
    values[key] = +values[key];
  }
  const o = { name, set: [], node: ROOT, media: values.viewers ? 'both' : 'video', ...scenario, ...values };
  const misplaced = !o.event && EVENT_OPTIONS.find((key) => key in values);
  if (misplaced) throw new Error(`--${misplaced} with ${name} (expected: with failover or drain)`);
  if (values.viewers && values.calls) throw new Error('--viewers with --calls (expected: one of them)');
  if (o.talking > 100) throw new Error(`--talking ${o.talking} (expected: at most 100)`);
  if (!MEDIA.has(o.media)) throw new Error(`--media ${o.media} (expected: video, audio or both)`);
  o.load ??= [...MEDIA.get(o.media), '--talking', o.talking, '--join-interval', 10];
  return o;
}

export async function main(args) {
  if (args.includes('--help')) { console.log(HELP); return 0; }
  let o;
  try { o = parse(args); } catch (e) { console.error(`standby: ${e.message}; see --help`); return 2; }
  const roots = [o.node, o.against].filter(Boolean).map((dir) => resolve(dir));
  for (const root of roots) console.log(describe(root));
  execFileSync(join(ROOT, 'scripts/load'), ['--help'], { stdio: ['ignore', 'ignore', 'inherit'] }); // builds the tool now if it must
  // A compiler thread that ends could not be subtracted.
  process.env.STARLING_JAVA_OPTS = `-XX:-UseDynamicNumberOfCompilerThreads ${process.env.STARLING_JAVA_OPTS ?? ''}`;
  const out = mkdtempSync(join(tmpdir(), 'starling-standby-'));
  const clusters = o.event ? roots.map((root, i) => new Calls(o, join(out, i ? 'against' : 'with'), 78 + i, root, true))
    : [true, false].map((standby, i) => new Calls(o, join(out, standby ? 'with' : 'without'), 78 + i, roots[0], standby));
  console.log(`logs: ${out}`);
  const signal = new Promise((r) => { for (const s of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(s, () => r(130)); });
  try {
    return await Promise.race([(o.event ? inTurn : sideBySide)(o, clusters), signal]);
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

async function inTurn(o, clusters) {
  const results = [];
  for (const cluster of clusters) {
    console.log(`\n${cluster.root}`);
    results.push(await measure(o, cluster));
    await cluster.finish();
    await cluster.stop();
  }
  console.log(`\n${table(o, results)}`);
  return 0;
}

async function sideBySide(o, clusters) {
  await Promise.all(clusters.map(async (cluster) => { await cluster.start(); await cluster.connect(o.calls); }));
  await sleep(o.warm * 1000);
  await o.compare(...clusters);
  for (const cluster of clusters) await cluster.finish();
  return 0;
}

const workSeconds = ({ p: { pid } }) => cpuSeconds(pid) - compilerSeconds(pid);

async function cpu(...clusters) {
  const percent = (nodes) => `${nodes.map((n) => n.toFixed(1)).join(' + ')} = ${sum(nodes).toFixed(1)} %`;
  for (let window = 0; window < 3; window++) {
    const before = clusters.map((cluster) => cluster.nodes.map(workSeconds));
    await sleep(WINDOW_S * 1000);
    const [on, off] = clusters.map((cluster, c) => cluster.nodes.map((node, n) => (workSeconds(node) - before[c][n]) / WINDOW_S * 100));
    console.log(`with standbys ${percent(on)} of a core, without ${percent(off)}: ratio ${(sum(on) / sum(off)).toFixed(3)}`);
  }
}

async function heap(on, off) {
  const more = [];
  for (const [n, node] of on.nodes.entries()) more.push((await liveHeap(node, 'calls')).heap - (await liveHeap(off.nodes[n], 'calls')).heap);
  const each = (mib) => `${(mib * 2 ** 20 / 1000 / on.connections).toFixed(1)} KB`;
  console.log(`additional heap per connection: ${each(sum(more.slice(1)))} on the standby, ${each(more[0])} on the owner`);
}
