// Two builds of Starling in turn: whether this one costs more CPU per forwarded packet than another.
// Both nodes run all the time and are warm; traffic flows through one of them at a time, in short windows that follow
// each other at once. What else the machine does meets both alike, and only neighbours are divided by each other.
import { execFileSync } from 'node:child_process';
import { openSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { PARTS } from './beside.mjs';
import { describe } from './build.mjs';
import { clock, median, range } from './figures.mjs';

const PAIRS = 8; // of windows, in each round
const MIN_FEEDBACK_RATIO = 0.8; // a build that sends less feedback than the other would look cheaper
const DELIVERED = 0.98; // a window that lost more says nothing about the cost of forwarding
const percent = (ratio) => `${((ratio - 1) * 100).toFixed(1)} %`;

/** Measures; returns whether the ratio is within the limit for every transport and scenario. Throws if it cannot tell. */
export async function against(o, processes, roots) {
  const nodes = {}, transports = o.transports.split(','), scenarios = o.parts.split(',').flatMap((part) => PARTS[part](o));
  for (const [name, root] of Object.entries(roots)) console.log(`${name}: ${describe(root)}`);
  const started = Date.now(), say = (text) => console.log(`${clock(started)} ${text}`);
  try {
    say('starting both nodes');
    const settings = (name) => transports.includes('tls') ? tlsSettings(join(processes.out, name), name === 'new') : '';
    const start = async (name, address) => { nodes[name] = await processes.starling(roots[name], address, name, '0', false, settings(name)); };
    await Promise.all([start('new', '127.0.0.41'), start('old', '127.0.0.42')]);
    for (const name in nodes) if (!nodes[name].pid) throw new Error(`no process of ${name}; see ${processes.out}`);
    const open = (name, transport, scenario) => Load.open(processes, nodes[name], name, ['--client', o.client, '--transport', transport, ...scenario]);

    for (const scenario of [...scenarios].reverse()) { // the light ones last, because they leave the core to the compilers
      say(`warming both with ${title(scenario)}`);
      const warmers = [];
      for (const transport of transports) for (const name in nodes) warmers.push(await open(name, transport, scenario));
      await Promise.all(warmers.map((f) => f.window(o.warm / scenarios.length)));
      await Promise.all(warmers.map((f) => f.close()));
    }

    const ratios = {};
    for (let round = 1; round <= o.rounds; round++) for (const scenario of scenarios) for (const transport of transports) {
      const what = `${transport}, ${title(scenario)}`, r = await measure((name) => open(name, transport, scenario), what, o.sec);
      (ratios[what] ??= []).push(r.ratio);
      const both = (figure, digits) => Object.values(r.windows).map((list) => median(list.map(figure)).toFixed(digits)).join(' against ');
      say(`round ${round} of ${o.rounds}, ${what}: ${both((w) => w.sfu.us_per_pkt, 2)} µs per packet, ratio ${r.ratio.toFixed(3)} (pairs ${range(r.pairs, 3)}; ${r.busy.toFixed(1)} cores busy)`);
      console.log(`      p99 delay ${both((w) => w.lat_video_us.p99 / 1000, 2)} ms, JIT ${both((w) => 100 * w.sfu.jit_s / w.sfu.cpu_s, 0)} %, resident ${both((w) => w.sfu.rss_kb / 1024, 0)} MiB`);
    }
    return verdict(ratios, 1 + o.limit / 100);
  } finally {
    await Promise.all(Object.values(nodes).map((n) => processes.stop(n.p)));
  }
}

/** Creates a certificate. Returns the settings for TURN over TLS, on the port of signaling or on its own. */
function tlsSettings(path, shared) {
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=bench', '-keyout', `${path}.key`, '-out', `${path}.pem`], { stdio: 'pipe' });
  return `tls_fullchain_file = ${path}.pem\ntls_privkey_file = ${path}.key\nturn_tls = true\nturn_tls_fqdn = bench.invalid\n`
    + `signaling_tls_port = 5443\nturn_tls_listen_port = ${shared ? 5443 : 5349}\n`;
}

/** A scenario's arguments for bench.mjs, in words. */
function title(scenario) {
  const value = (name) => scenario.includes(name) && scenario[scenario.indexOf(name) + 1];
  return (value('--subs') ? `${value('--subs')} receivers` : `${value('--rooms')} channels of ${value('--per')}`)
    + (scenario.includes('--simulcast') ? ', simulcast' : '') + (value('--loss') ? `, ${value('--loss')} % loss` : '');
}

/** One round of one transport and scenario, whose clients have just joined. */
async function measure(open, what, sec) {
  const fans = { new: await open('new'), old: await open('old') };
  const pairs = [], all = { new: [], old: [] }, busy = [];
  let worst = 1;
  for (let i = 0; i < PAIRS; i++) {
    const w = {}, pair = i % 4 === 0 || i % 4 === 3 ? ['new', 'old'] : ['old', 'new']; // neither is always the first
    for (const name of pair) w[name] = await fans[name].window(sec);
    for (const name of pair) busy.push(w[name].machine.busy_cores);
    const delivered = Math.min(w.new.delivered, w.old.delivered);
    worst = Math.min(worst, delivered);
    if (delivered < DELIVERED) continue;
    for (const name of pair) {
      if (w[name].omitted.length) throw new Error(`${what}: the ${name} build did not do the work: ${w[name].omitted.join('; ')}`);
      all[name].push(w[name]);
    }
    pairs.push(w.new.sfu.us_per_pkt / w.old.sfu.us_per_pkt);
  }
  await Promise.all(Object.values(fans).map((f) => f.close()));
  if (pairs.length < PAIRS / 2) throw new Error(`${what}: packets were lost (${(worst * 100).toFixed(1)} % delivered): the machine does too much else`);
  const feedback = (name) => all[name].reduce((sum, w) => sum + w.work.feedback_down, 0);
  if (feedback('new') < MIN_FEEDBACK_RATIO * feedback('old')) {
    throw new Error(`${what}: the new build sent ${feedback('new')} feedback messages (expected: about as many as the old one, ${feedback('old')})`);
  }
  return { ratio: median(pairs), pairs, windows: all, busy: median(busy) };
}

function verdict(ratios, limit) {
  let holds = true;
  console.log('');
  for (const [what, rs] of Object.entries(ratios)) {
    const m = median(rs), ok = m <= limit;
    holds &&= ok;
    console.log(`${what}: median ratio ${m.toFixed(3)} (rounds ${range(rs, 3)}), ${ok ? 'holds' : 'does not hold'}: ${percent(m)} against a limit of ${percent(limit)}`);
  }
  console.log(holds ? 'holds' : 'does not hold');
  return holds;
}

/** The clients of a scenario on one node. Packets flow only during a window. */
class Load {
  static async open(processes, node, name, args) {
    const log = openSync(join(processes.out, 'generators.log'), 'a');
    const p = processes.generator(['--sfu', 'sora', '--url', node.url, '--pid', node.pid, '--bind', '127.0.0.1',
      ...args, '--warm', args.includes('--simulcast') ? 8 : 1, '--life', 3600, '--label', name, '--turns'], ['pipe', 'pipe', log]);
    const fan = new Load();
    Object.assign(fan, { p, what: `load on ${name} (${args.join(' ')})`, out: processes.out, lines: createInterface({ input: p.stdout })[Symbol.asyncIterator]() });
    await fan.next();
    return fan;
  }

  async next() {
    const { value, done } = await this.lines.next();
    if (done) throw new Error(`${this.what} ended; see ${this.out}/generators.log`);
    return JSON.parse(value);
  }

  window(sec) { this.p.stdin.write(`${sec}\n`); return this.next(); }

  close() { return new Promise((r) => { if (this.p.exitCode !== null) r(); else { this.p.on('exit', r); this.p.stdin.end(); } }); }
}
