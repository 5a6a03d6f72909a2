// Plays the cases of `networks`, several at a time, and samples each client twice a second.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { describe } from './build.mjs';
import { ROOT } from './cluster.mjs';
import { sleep } from './lib.mjs';
import { CALLS, EVENTS, eventOf, hasDirectCall, linkAt, oneOf, parseCase } from './networks-cases.mjs';
import { table } from './networks-figures.mjs';
import { plot } from './networks-plot.mjs';
import { FIXED, PACKAGES, PAGES, ROAMING, Testbed, addressFrom } from './networks-testbed.mjs';
import { SIGNALING } from './processes.mjs';

const DEFAULT = ['dip:down:video,dip:down:simulcast,dip:down:encrypted', 'burst:up:audio,burst:down:audio,loss:up:audio,loss:down:audio', 'limit=550+loss=4:down:meeting',
  ...['dip', 'bloat', 'outage', 'tcp'].map((event) => `${event}:up:video,${event === 'dip' ? 'dip+burst' : event}:down:video`),
  'flap:down:video,flap:down:audience', 'address:up:video,address:down:video,nat:up:video,nat:down:video'];
const MAX_CASES = 30, SAMPLE_S = 0.5;
const list = (entries, describeOne) => Object.entries(entries).map(([name, entry]) => `  ${name.padEnd(11)}${describeOne(entry)}`).join('\n');
const HELP = `usage: networks [options] [CASE[,CASE...]]...

A case is EVENT[+EVENT...]:LEG:CALL, such as dip:down:simulcast or rtt=100+burst=20@30:up:audio. Cases joined by commas run at the same time.
Without cases, a selection runs for about 10 minutes. LEG is the sender's uplink (up) or the viewer's downlink (down). That client's link
otherwise has 5 Mbit/s, a queue of 400 ms and an RTT of 50 ms. The other links are perfect.

EVENT is NAME[=N][@SECONDS]:
${list(EVENTS, ({ help, value, seconds }) => `${help}${seconds === undefined ? ' during the whole call' : seconds ? `, for ${seconds} s` : ''}${value ? ` (N: ${value})` : ''}`)}
CALL:
${list(CALLS, ({ help }) => help)}

  --engines LIST       chromium (default), firefox, native; only Chromium plays the calls with simulcast
  --tree DIR           the built source tree whose node and browser modules run (default: this one)
  --set 'KEY = VALUE'  a line for sora.conf; may be given several times
  --no-direct          omits the direct calls
  --warm S, --after S  seconds before the events (default: 15) and after them (default: 25)
  --report DIR         prints and plots the samples of an earlier run
Needs root, ip, iptables, curl, Python 3.9, Debian's ffmpeg, and a build with the browser tools (scripts/test).
Exit codes: 0 measured, 1 could not be measured, 2 wrong options, 130 interrupted.`;

function parse(args) {
  const text = (value) => ({ type: 'string', default: value });
  const { values: o, positionals } = parseArgs({ args, allowPositionals: true, options: {
    engines: text('chromium'), tree: text(ROOT), set: { ...text([]), multiple: true }, 'no-direct': { type: 'boolean' }, warm: text('15'), after: text('25'), report: text(''),
  } });
  for (const name of ['warm', 'after']) if (!/^\d{1,3}$/.test(o[name]) || o[name] < 5) throw new Error(`--${name} ${o[name]} (expected: 5 to 999)`);
  const groups = (positionals.length ? positionals : DEFAULT).map((group) => group.split(',').map(parseCase));
  for (const { length } of groups) if (length > MAX_CASES) throw new Error(`${length} cases at a time (expected: at most ${MAX_CASES})`);
  return { ...o, groups, tree: resolve(o.tree), engines: o.engines.split(',').map((name) => oneOf('engine', name, ['chromium', 'firefox', 'native'])) };
}

export async function main(args) {
  if (args.includes('--help')) { console.log(HELP); return 0; }
  let o;
  try { o = parse(args); } catch (e) { console.error(`networks: ${e.message}; see --help`); return 2; }
  if (o.report) return report(o.report);
  if (!process.env.NETWORKS_ISOLATED) {
    console.log(describe(o.tree));
    if (!existsSync(PACKAGES)) throw new Error(`${PACKAGES} is missing; run scripts/test once`);
    return spawnSync('unshare', ['--net', '--mount', ...process.argv], { stdio: 'inherit', env: { ...process.env, NETWORKS_ISOLATED: '1' } }).status ?? 1;
  }
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
  const out = mkdtempSync(join(tmpdir(), 'networks-')), testbed = new Testbed({ ...o, out });
  console.log(out);
  await testbed.start();
  for (const engine of o.engines) {
    for (const group of o.groups) {
      const calls = callsOf(group, engine, o);
      if (calls.length) await play(testbed, calls, engine, o);
      writeFileSync(join(out, 'samples.jsonl'), calls.map((call) => `${JSON.stringify(call)}\n`).join(''), { flag: 'a' });
    }
  }
  return report(out);
}

function report(out) {
  const calls = readFileSync(join(out, 'samples.jsonl'), 'utf8').split('\n').filter(Boolean).map((line) => JSON.parse(line));
  writeFileSync(join(out, 'plot.svg'), plot(calls));
  console.log(`\n${table(calls)}\n\n${join(out, 'plot.svg')}`);
  return 0;
}

/** Gives each client a link: first the senders, then the viewers. */
function callsOf(group, engine, o) {
  let last = 0;
  return group.filter((one) => engine === 'chromium' || !one.simulcast)
    .flatMap((one) => (hasDirectCall(one) && !o['no-direct'] ? [one, { ...one, direct: true }] : [one]))
    .map((one) => {
      const links = Array.from({ length: one.senders + one.viewers }, () => ++last);
      return { ...one, engine, links, impaired: links[one.leg === 'up' ? 0 : one.senders], channel: `${Date.now()}-${last}`, delayMs: linkAt(one, -1).up.delay_ms, samples: [] };
    });
}

async function connect(call, engines) {
  const { links, video, secret, simulcast } = call, media = { video, speech: `${PAGES}/speech.wav` };
  if (call.direct) {
    const end = (link, peer) => ({ link, address: addressFrom(peer, link) });
    return engines.get(FIXED).call('callDirectly', { ...media, sender: end(links[0], links[1]), viewer: end(links[1], links[0]) });
  }
  for (const [i, link] of links.entries()) {
    await engines.get(link === call.impaired && eventOf(call, 'address') ? ROAMING : FIXED).call('joinMeasured', {
      ...media, link, secret, url: `ws://${addressFrom(link)}:${SIGNALING}/signaling`,
      connect: {
        role: i < call.senders ? 'sendonly' : 'recvonly', channel_id: call.channel, metadata: { link }, simulcast, data_channel_signaling: true,
        ignore_disconnect_websocket: true, video: video ? { codec_type: 'VP8', bit_rate: video.kbps } : false,
      },
    });
  }
}

async function play(testbed, calls, kind, o) {
  const roams = calls.some((call) => eventOf(call, 'address'));
  const engines = new Map(await Promise.all((roams ? [FIXED, ROAMING] : [FIXED]).map(async (host) => [host, await testbed.startEngine(kind, host)])));
  for (const call of calls) {
    for (const link of call.links) testbed.setLink(link, link === call.impaired ? linkAt(call, -1) : { up: {}, down: {}, nat: 0 });
    await connect(call, engines);
  }
  const zeroMs = Date.now() + o.warm * 1000, end = Math.max(...calls.map((call) => call.seconds)) + Number(o.after);
  const until = (second) => sleep(zeroMs + second * 1000 - Date.now());
  let lateMs = 0;
  // Separate from the sampling, so that a slow engine cannot prolong an event.
  const impair = async () => {
    await until(0);
    if (roams) testbed.changeAddress();
    for (let second = 0; second < end; await until(++second)) {
      for (const call of calls) {
        testbed.setLink(call.impaired, linkAt(call, second));
        if (second === 0 && eventOf(call, 'tcp')) testbed.transfer(call.impaired, call.leg, eventOf(call, 'tcp').seconds);
      }
    }
  };
  const sample = async () => {
    for (let second = -o.warm; second <= end; await until(second += SAMPLE_S)) {
      const clients = Object.assign({}, ...await Promise.all([...engines.values()].map((engine) => engine.call('sample'))));
      if (second >= 0) lateMs = Math.max(lateMs, Date.now() - zeroMs - second * 1000);
      await Promise.all(calls.map(async (call) => {
        const { id } = clients[call.impaired];
        const node = id && second % 1 === 0 ? await testbed.api('Sora_20170529.GetStatsConnection', { channel_id: call.channel, connection_id: id }) : undefined;
        call.samples.push({ second, ms: zeroMs + second * 1000, clients: call.links.map((link) => clients[link]), node });
      }));
    }
  };
  await Promise.all([impair(), sample()]);
  console.log(`${kind}: ${[...new Set(calls.map((call) => call.name))].join(', ')}; the slowest sample took ${lateMs} ms${lateMs > SAMPLE_S * 1000 ? ' (run fewer cases at a time)' : ''}`);
  await Promise.all([...engines.values()].map((engine) => engine.stop()));
  for (const call of calls) await testbed.api('Sora_20151104.DisconnectChannel', { channel_id: call.channel });
}
