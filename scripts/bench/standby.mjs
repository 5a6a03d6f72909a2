// Runs `scripts/load stay --movable` on one node of three, whose other nodes are the standbys.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { describe } from './build.mjs';
import { Cluster, ROOT, liveHeap } from './cluster.mjs';
import { compilerSeconds, cpuSeconds } from './crowd-node.mjs';
import { http, sleep } from './lib.mjs';

const HELP = `usage: standby failover|cpu|heap [options]

  failover             kills the node of 500 low-rate calls of two, and reports how many connections continue and when
  cpu                  compares two clusters, with and without cluster_standby, under 8 calls of three with audio and 500 kbit/s of video
  heap                 compares their live heaps under 150 low-rate calls of two

  --calls N            another number of calls
  --warm S             seconds between the last standby's appointment and the measurement (default: 90 for cpu, else 10)
  --set 'KEY = VALUE'  a line for each node's sora.conf; may be given several times
Needs Linux, a JDK (for jcmd) and a build (mvn -pl api,api/load -am package -DskipTests).
Environment: STARLING_JAVA_OPTS for the nodes, LOAD_JAVA_OPTS for the load tool.
Exit codes: 0 measured, 1 could not be measured, 2 wrong options, 130 interrupted.`;

const LOW_RATE = ['--no-audio', '--video-kbps', 10, '--video-fps', 2];
const SCENARIOS = new Map([
  ['failover', { measure: failover, standbys: [true], calls: 500, people: 2, media: LOW_RATE, warm: 10 }],
  ['cpu', { measure: cpu, standbys: [true, false], calls: 8, people: 3, media: ['--video-kbps', 500], warm: 90 }],
  ['heap', { measure: heap, standbys: [true, false], calls: 150, people: 2, media: LOW_RATE, warm: 10 }]]);
const WINDOW_S = 30; // each connection sends a checkpoint in this time
const FAILOVER_S = 60; // clients and standbys have given up by then
const sum = (values) => values.reduce((a, b) => a + b, 0);

function parse(args) {
  const text = { type: 'string' };
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { calls: text, warm: text, set: { ...text, multiple: true } } });
  const scenario = SCENARIOS.get(positionals.join(' '));
  if (!scenario) throw new Error(`"${positionals.join(' ')}" (expected: failover, cpu or heap)`);
  const o = { set: [], ...scenario, ...values };
  for (const name of ['calls', 'warm']) if (!/^[1-9]\d*$/.test(o[name])) throw new Error(`--${name} ${o[name]} (expected: at least 1)`);
  return o;
}

export async function main(args) {
  if (args.includes('--help')) { console.log(HELP); return 0; }
  let o;
  try { o = parse(args); } catch (e) { console.error(`standby: ${e.message}; see --help`); return 2; }
  console.log(describe(ROOT));
  execFileSync(join(ROOT, 'scripts/load'), ['--help'], { stdio: ['ignore', 'ignore', 'inherit'] }); // builds the tool now if it must
  // A compiler thread that ends could not be subtracted.
  process.env.STARLING_JAVA_OPTS = `-XX:-UseDynamicNumberOfCompilerThreads ${process.env.STARLING_JAVA_OPTS ?? ''}`;
  const out = mkdtempSync(join(tmpdir(), 'starling-standby-')), clusters = o.standbys.map((standby) => new Calls(o, out, standby));
  console.log(`logs: ${out}`);
  const signal = new Promise((r) => { for (const s of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(s, () => r(130)); });
  try {
    return await Promise.race([run(o, clusters), signal]);
  } finally {
    for (const node of clusters.flatMap((cluster) => cluster.nodes)) node.p?.kill('SIGKILL'); // a drain would move the remaining calls
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

async function run(o, clusters) {
  await Promise.all(clusters.map((cluster) => cluster.connect()));
  await sleep(o.warm * 1000);
  await o.measure(...clusters);
  for (const cluster of clusters) {
    console.log(`\ncluster_standby = ${cluster.standby}: ${await cluster.metric('standby_connections')} connections have a standby`);
    await cluster.processes.stop(cluster.load); // prints the clients' result
  }
  return 0;
}

class Calls extends Cluster {
  constructor(o, out, standby) {
    super(join(out, standby ? 'with' : 'without'), standby ? 78 : 79);
    this.o = o; this.standby = standby; this.connections = o.calls * o.people;
  }

  async connect() {
    const { calls, people, media, set } = this.o, log = join(this.out, 'load.log');
    // Overload protection would move calls away from the first node.
    await this.start([`cluster_standby = ${this.standby}`, 'overload_protection = false', ...set]);
    this.load = this.launch([join(ROOT, 'scripts/load'), 'stay', '--movable', '--url', this.nodes[0].url, '--channels', calls, '--people', people, ...media].map(String),
      { LOAD_JAVA_OPTS: `-XX:TieredStopAtLevel=1 ${process.env.LOAD_JAVA_OPTS ?? ''}` }, log, 'inherit');
    while (!readFileSync(log, 'utf8').includes('measuring')) {
      if (!this.processes.running.has(this.load)) throw new Error(`the load tool has ended; see ${log}`);
      await sleep(500);
    }
    if (this.standby) await this.untilAll('covered by standbys', async () => await this.metric('standby_connections') >= this.connections);
    console.log(`cluster_standby = ${this.standby}: ${this.connections} connections after ${Math.round((Date.now() - this.begun) / 1000)} s`);
  }

  async metric(name) { return (await this.metrics(name))[0]; }

  /** Each summed over the standby nodes. */
  async metrics(...names) {
    const answers = await Promise.all(this.nodes.slice(1).map((node) => http('GET', `${node.api}metrics`)));
    return names.map((name) => sum(answers.map(({ text }) => +(text.match(new RegExp(`^starling_${name}(?:{.*})? (\\S+)$`, 'm'))?.[1] ?? 0))));
  }
}

async function failover(cluster) {
  cluster.nodes[0].p.kill('SIGKILL');
  const killed = performance.now(), seconds = () => (performance.now() - killed) / 1000;
  const nodes = cluster.nodes.slice(1).map((node) => node.p.pid);
  const used = () => [sum(nodes.map((pid) => cpuSeconds(pid))), sum(nodes.map((pid) => compilerSeconds(pid))), cpuSeconds(cluster.load.pid)], atKill = used();
  for (let before = ''; seconds() < FAILOVER_S; await sleep(1000)) {
    const [taken, held] = await cluster.metrics('connections_taken_over_total', 'standby_connections');
    const state = `${taken} of ${cluster.connections} taken over, ${held} standbys`, [all, jit, load] = used().map((s, i) => (s - atKill[i]).toFixed(1));
    if (state !== before) console.log(`${seconds().toFixed(1)} s after kill -9: ${state}; CPU: nodes ${all} s (JIT ${jit} s), load tool ${load} s`);
    if (Math.min(taken, held) >= cluster.connections) return;
    before = state;
  }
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
