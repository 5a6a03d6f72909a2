// Two builds of Starling in turn: whether this one costs more CPU per forwarded packet than another.
// Both nodes run all the time and are warm; traffic flows through one of them at a time, in short windows that follow
// each other at once. What else the machine does meets both alike, and only neighbours are divided by each other.
import { execFileSync } from 'node:child_process';
import { openSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe } from './build.mjs';
import { clock, median, range } from './figures.mjs';

const PAIRS = 8; // of windows, in each round
const DELIVERED = 0.98; // a window that lost more says nothing about the cost of forwarding
const percent = (ratio) => `${((ratio - 1) * 100).toFixed(1)} %`;

/** Measures; returns whether the ratio is within the limit for every transport and number of receivers. Throws if it cannot tell. */
export async function against(o, processes, roots) {
  const nodes = {}, transports = o.transports.split(','), sizes = o.subs.split(',');
  for (const [name, root] of Object.entries(roots)) console.log(`${name}: ${describe(root)}`);
  const started = Date.now(), say = (text) => console.log(`${clock(started)} ${text}`);
  try {
    say('starting both nodes');
    const settings = (name) => transports.includes('tls') ? tlsSettings(join(processes.out, name), name === 'new') : '';
    const start = async (name, address) => { nodes[name] = await processes.starling(roots[name], address, name, '0', false, settings(name)); };
    await Promise.all([start('new', '127.0.0.41'), start('old', '127.0.0.42')]);
    for (const name in nodes) if (!nodes[name].pid) throw new Error(`no process of ${name}; see ${processes.out}`);
    const open = (name, transport, subs) => FanOut.open(processes, nodes[name], name, transport, subs);

    for (const subs of sizes) {
      say(`warming both for ${o.warm} s with ${subs} receivers`);
      const warmers = [];
      for (const transport of transports) for (const name in nodes) warmers.push(await open(name, transport, subs));
      await Promise.all(warmers.map((f) => f.window(o.warm)));
      await Promise.all(warmers.map((f) => f.close()));
    }

    const ratios = {};
    for (let round = 1; round <= o.rounds; round++) for (const subs of sizes) for (const transport of transports) {
      const what = `${transport}, ${subs} receivers`, r = await measure((name) => open(name, transport, subs), what, o.sec);
      (ratios[what] ??= []).push(r.ratio);
      say(`round ${round} of ${o.rounds}, ${what}: ${r.now.toFixed(2)} µs per packet, before ${r.before.toFixed(2)}, ratio ${r.ratio.toFixed(3)} (pairs ${range(r.pairs, 3)}; ${r.busy.toFixed(1)} cores busy)`);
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

/** One round of one transport and number of receivers, who have just joined. */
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
    for (const name of pair) all[name].push(w[name].sfu.us_per_pkt);
    pairs.push(w.new.sfu.us_per_pkt / w.old.sfu.us_per_pkt);
  }
  await Promise.all(Object.values(fans).map((f) => f.close()));
  if (pairs.length < PAIRS / 2) throw new Error(`${what}: packets were lost (${(worst * 100).toFixed(1)} % delivered): the machine does too much else`);
  return { ratio: median(pairs), pairs, now: median(all.new), before: median(all.old), busy: median(busy) };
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

/** One sender and its receivers on one node. Packets flow only during a window. */
class FanOut {
  static async open(processes, node, name, transport, subs) {
    const log = openSync(join(processes.out, 'generators.log'), 'a');
    const p = processes.generator(['--sfu', 'sora', '--url', node.url, '--pid', node.pid, '--transport', transport, '--bind', '127.0.0.1',
      '--subs', subs, '--kbps', 1000, '--warm', 1, '--life', 3600, '--label', `${name}-${transport}`, '--turns'], ['pipe', 'pipe', log]);
    const fan = new FanOut();
    Object.assign(fan, { p, what: `load on ${name} (${transport}, ${subs} receivers)`, out: processes.out, lines: createInterface({ input: p.stdout })[Symbol.asyncIterator]() });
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
