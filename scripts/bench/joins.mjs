// Measures a node's best rate of joins, then offers it a multiple of that. The clients are those of `crowd`.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { builtJars } from './build.mjs';
import { Crowd } from './crowd.mjs';
import { sleep } from './lib.mjs';
import { Processes } from './processes.mjs';

const HELP = `usage: joins [options]

Starts a node on core 0 and clients on core 1. Each client has its own address, joins (WebSocket, ICE, DTLS) and leaves. The node's
best rate is measured with 50 joins at a time, before and after the overload. Starling must be built.

  --times N     offer N times the best rate (default 3)
  --seconds N   for this long (default 20)
  --warm N      joins before anything is measured (default 30000)
  --node DIR    start the node of this built checkout (default: this one)
Exit codes: 0 at least 80 % of the best rate succeeded and all others were refused within 2 s, 3 otherwise, 1 could not be measured,
2 wrong options.`;

const ADDRESS = '127.0.0.42', PARALLEL = 50, BEST_JOINS = 2500, MAX_CLIENTS = 15000, GOAL_SHARE = 0.8, GOAL_MS = 2000;

function parse(args) {
  const text = (value) => ({ type: 'string', default: value });
  const { values } = parseArgs({ args, options: { times: text('3'), seconds: text('20'), warm: text('30000'), node: text(fileURLToPath(new URL('../..', import.meta.url))) } });
  for (const name of ['times', 'seconds', 'warm']) if (!(values[name] > 0)) throw new Error(`--${name} ${values[name]}: expected a number above 0`);
  builtJars(resolve(values.node));
  return values;
}

export async function main(args) {
  if (args.includes('--help')) { console.log(HELP); return 0; }
  let o;
  try { o = parse(args); } catch (e) { console.error(`joins: ${e.message} (--help tells the options)`); return 2; }
  for (const s of ['SIGINT', 'SIGTERM']) process.on(s, () => process.exit(130));
  const out = mkdtempSync(join(tmpdir(), 'starling-joins-')), processes = new Processes(out, false);
  const node = await processes.starling(resolve(o.node), ADDRESS, 'joins', '0,1', true);
  try {
    return await measure(o, node, processes);
  } finally {
    await processes.stop(node.p);
    rmSync(out, { recursive: true, force: true });
  }
}

async function measure(o, node, processes) {
  const crowd = new Crowd({ viewers: MAX_CLIENTS, stuck: 0, bytes: 100, decrypt: 50, minutes: 0, verbose: 0 }, node, processes, console.log);
  execFileSync('taskset', ['-p', '-c', '1', String(crowd.engine.pid)]);
  const report = async (name) => {
    const f = await crowd.phase(name), rate = f.visited / f.seconds, share = (who) => `${(100 * f.cpu[who] / f.seconds).toFixed(0)} %`;
    const times = (h) => `p50 ${h.p50.toFixed(0)} ms, p99 ${h.p99.toFixed(0)} ms, longest ${h.max.toFixed(0)} ms`;
    crowd.say(`${name}: ${f.visited} joined, ${rate.toFixed(0)} a second, after ${times(f.setup_ms)}; CPU of the node ${share('node')}, of the clients ${share('engine')}`);
    if (f.refusal_ms.n) crowd.say(`  ${f.refusal_ms.n} refused, ${(f.refusal_ms.n / f.seconds).toFixed(0)} a second, after ${times(f.refusal_ms)}`);
    for (const [reason, n] of Object.entries(f.reasons)) crowd.say(`  ${n} x ${reason}`);
    return { rate, seconds: f.seconds, ended: f.visited + f.failed, failed: f.failed - f.refusal_ms.n, refusalMs: f.refusal_ms.max };
  };
  const closedLoop = async (name, joins) => { await crowd.join(joins, 'brief', PARALLEL, 0); return (await report(name)).rate; };

  await crowd.tell('send 1 0', 'sending');
  await crowd.phase('-');
  await closedLoop('warm-up', o.warm); // on both cores: on one, the compiler would still be at work during the measurement
  execFileSync('taskset', ['-a', '-p', '-c', '0', String(node.pid)]);
  const before = await closedLoop('best rate', BEST_JOINS), offered = Math.round(before * o.times);
  const ended = crowd.join(offered * o.seconds, 'brief', MAX_CLIENTS, offered);
  await sleep(o.seconds * 1000);
  const joining = (await crowd.tell('stat', 'stat')).setting_up, during = await report('overload');
  const began = (during.ended + joining) / during.seconds; // less than planned if the clients had too little CPU
  await ended;
  const rest = await report('the rest');
  const best = Math.max(before, await closedLoop('best rate again', BEST_JOINS));
  crowd.engine.stdin.write('quit\n');

  const failed = during.failed + rest.failed, refusalMs = Math.max(during.refusalMs, rest.refusalMs);
  const holds = during.rate >= GOAL_SHARE * best && refusalMs <= GOAL_MS && !failed;
  console.log(`\n${holds ? 'holds' : 'does not hold'}: ${began.toFixed(0)} joins a second were offered (${(began / best).toFixed(1)} times the best rate), ${(100 * during.rate / best).toFixed(0)} % of the best rate succeeded, `
    + `the slowest refusal took ${refusalMs.toFixed(0)} ms, ${failed} clients failed without a refusal`);
  return holds ? 0 : 3;
}
