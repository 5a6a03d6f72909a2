// Runs a cluster of three nodes under `scripts/load churn`, and samples each node once a minute.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { describe } from './build.mjs';
import { Cluster, ROOT, TIMEOUT_MS, liveHeap } from './cluster.mjs';
import { cpuSeconds } from './crowd-node.mjs';
import { clock } from './figures.mjs';
import { http, sleep } from './lib.mjs';
import { pauses, report, verdict } from './soak-verdict.mjs';

const HELP = `usage: soak [options]

Starts a cluster of three nodes on loopback, and runs calls, relayed broadcasts, messages, joins, leaves, recordings, moves and webhooks
through it. Reports each node's collector pauses, heap after collection, resident memory, threads and descriptors. It passes if the
load really happened, and heap, threads and descriptors are at most 5 % higher in the second half than in the first.
Needs Linux, a JDK (for jcmd) and a build (mvn -pl api,api/load -am package -DskipTests).

  --minutes N          both halves together, an even number (default 60)
  --warm N             minutes of the same load before them (default 5)
  --size N             calls of three, and as many broadcasts to six viewers, that begin every 20 s; 1 to 100 (default 1)
  --set 'KEY = VALUE'  a line for each node's sora.conf; may be given several times
  --out DIR            a new directory for logs and each minute's class histograms (default: one under ${tmpdir()}, which is
                       deleted if the run passes or is interrupted)
Environment: STARLING_JAVA_OPTS for the nodes, LOAD_JAVA_OPTS for the load tool.
Exit codes: 0 passed, 3 failed, 1 could not be measured, 2 wrong options, 130 interrupted.`;

function parse(args) {
  const text = { type: 'string' }, { values } = parseArgs({ args, options: { minutes: text, warm: text, size: text, out: text, set: { ...text, multiple: true } } });
  const number = (name, usual, fits, expected) => {
    const value = values[name] ?? String(usual);
    if (!/^\d+$/.test(value) || !fits(+value)) throw new Error(`--${name} ${value} (expected: ${expected})`);
    return +value;
  };
  const out = values.out && resolve(values.out);
  if (out && (existsSync(out) || /[\s:]/.test(out))) throw new Error(`--out ${out} (expected: a directory that does not exist yet, without spaces and colons)`);
  return { minutes: number('minutes', 60, (n) => n >= 2 && n % 2 === 0, 'an even number from 2'), warm: number('warm', 5, (n) => n >= 1, 'at least 1'),
    size: number('size', 1, (n) => n >= 1 && n <= 100, '1 to 100'), set: values.set ?? [], out };
}

export async function main(args) {
  if (args.includes('--help')) { console.log(HELP); return 0; }
  let o;
  try { o = parse(args); } catch (e) { console.error(`soak: ${e.message}; see --help`); return 2; }
  console.log(describe(ROOT));
  execFileSync(join(ROOT, 'scripts/load'), ['--help'], { stdio: ['ignore', 'ignore', 'inherit'] }); // builds the tool now if it must
  const out = o.out ?? mkdtempSync(join(tmpdir(), 'starling-soak-')), soak = new Soak(o, out);
  let code = 1, interrupted = false;
  const signal = new Promise((r) => { for (const s of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(s, () => { interrupted = true; r(130); }); });
  try {
    code = await Promise.race([soak.run(), signal]);
  } catch (e) {
    console.error(`soak: ${e.message} (logs: ${out})`);
  }
  await soak.stop();
  if (!o.out && (code === 0 || interrupted)) rmSync(out, { recursive: true, force: true });
  return interrupted ? 130 : code;
}

class Soak extends Cluster {
  constructor(o, out) {
    super(out);
    this.o = o; this.samples = []; this.recorded = 0;
  }

  async run() {
    await this.startCluster();
    const problems = await Promise.race([this.measure().then(() => [], (e) => sleep(1000).then(() => [e.message])), // a node's death is the better reason
      ...this.nodes.map((node) => once(node.p, 'exit').then(([code, signal]) => [`${node.id} has ended (${signal ?? `exit code ${code}`})`]))]);
    if (this.stopping) return 130;
    if (!problems.length) {
      const stops = this.nodes.map((node) => pauses(readFileSync(join(node.dir, 'gc.log'), 'utf8'), this.samples[0].at));
      console.log(`\n${report(this.samples, stops)}\n`);
      problems.push(...verdict(this.samples));
    }
    console.log(problems.length ? `${problems.join('\n')}\nlogs: ${this.out}\ndoes not hold` : 'holds');
    return problems.length ? 3 : 0;
  }

  async startCluster() {
    const backend = createServer((request, response) => request.resume().on('end', () => {
      response.writeHead(200, { 'content-type': 'application/json' }).end(request.url === '/auth' ? '{"allowed":true}' : '{}');
    })).listen(0, '127.0.0.1');
    await once(backend, 'listening');
    const webhooks = ['auth', 'session', 'event'].map((kind) => `${kind}_webhook_url = http://127.0.0.1:${backend.address().port}/${kind}`);
    await this.start(['data_channel_messaging = true', ...webhooks, ...this.o.set]);
  }

  /** Fills `samples`: one at the end of the warm-up, and one after each minute. */
  async measure() {
    const { warm, minutes, size } = this.o;
    const load = this.launch([join(ROOT, 'scripts/load'), 'churn', '--size', String(size), ...this.nodes.flatMap((node) => ['--node', node.name, '--url', node.url, '--api', node.api])],
      // At this load the optimizing compiler would cost more than it saves.
      { LOAD_JAVA_OPTS: `${size <= 5 ? '-XX:TieredStopAtLevel=1' : ''} ${process.env.LOAD_JAVA_OPTS ?? ''}` }, join(this.out, 'load.log'), 'pipe');
    const watchdog = setTimeout(() => load.kill('SIGKILL'), TIMEOUT_MS);
    let minute = 1, nodes = [];
    for await (const line of createInterface({ input: load.stdout })) {
      watchdog.refresh();
      // One node in each round of 20 s, so that their histograms do not compete. After three rounds a node has the same part in the load again.
      nodes.push(await measureNode(this.nodes[nodes.length], minute));
      if (nodes.length < this.nodes.length) continue;
      const totals = JSON.parse(line);
      totals.recordings.done = this.collectRecordings();
      const each = (key, digits) => nodes.map((node) => node[key].toFixed(digits)).join(' ');
      console.log(`${clock(this.begun)} ${minute <= warm ? 'warm-up' : `minute ${minute - warm}`}: heap ${each('heap', 1)} MiB, resident ${each('resident', 0)} MiB, `
        + `threads ${each('threads')}, descriptors ${each('descriptors')}; ${['joins', 'moves', 'recordings'].map((what) => `${totals[what].done} ${what}`).join(', ')}`);
      if (minute >= warm) this.samples.push({ at: Date.now(), totals, nodes });
      if (minute++ === warm + minutes) return;
      nodes = [];
    }
    throw new Error(`the load tool has ended, or finished no round in ${TIMEOUT_MS / 1000} s`);
  }

  /** The number of recordings so far whose report lists files and no failure. Deletes those that are finished, to spare the disk. */
  collectRecordings() {
    const archives = this.nodes.map((node) => join(node.dir, 'archive'));
    for (const id of new Set(archives.flatMap((archive) => readdirSync(archive)))) {
      const file = archives.map((archive) => join(archive, id, `report-${id}.json`)).find(existsSync);
      if (!file) continue;
      const found = JSON.parse(readFileSync(file, 'utf8'));
      if (found.archives.length && !found.failed_archives.length) this.recorded++;
      for (const archive of archives) rmSync(join(archive, id), { recursive: true, force: true });
    }
    return this.recorded;
  }
}

async function measureNode(node, minute) {
  const { pid } = node.p, status = readFileSync(`/proc/${pid}/status`, 'utf8'), descriptors = readdirSync(`/proc/${pid}/fd`).length;
  const heap = await liveHeap(node, minute);
  const metrics = (await http('GET', `${node.api}metrics`)).text;
  return { id: node.id, ...heap, resident: +status.match(/VmRSS:\s*(\d+)/)[1] / 1024, threads: +status.match(/Threads:\s*(\d+)/)[1], descriptors,
    cpu: cpuSeconds(pid), relayed: [...metrics.matchAll(/^starling_relay_received_packets_total\S* (\S+)$/gm)].reduce((sum, m) => sum + +m[1], 0) };
}
