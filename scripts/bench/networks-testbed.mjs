// The processes of `networks`: emulated links, one node, its backend, and the client matrix's engines. Runs in namespaces of its own.
import { execFileSync, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { ROOT } from './cluster.mjs';
import { http } from './lib.mjs';
import { Processes, SIGNALING } from './processes.mjs';

const NODE = '10.99.0.1', BACKEND = 8000, MATRIX = join(ROOT, 'api/browser-test');
const TEXT = 'Good morning everybody. I am on a train today and the network is poor. Let us begin with the figures of last week.';
const sh = (script) => execFileSync('sh', ['-ec', script], { stdio: 'inherit' });

/** The address at which the client on a link reaches another one, or the node (see networks-links.py). */
export const addressFrom = (link, to = 254) => `10.${100 + link}.0.${to}`;
export const PAGES = `http://${addressFrom(0)}:${BACKEND}`;
export const PACKAGES = join(MATRIX, 'target/npm');
/** Clients whose own address changes need a second host. */
export const FIXED = 1, ROAMING = 2;

/** The driver and its browser have sessions of their own, which do not inherit this session's priority (see `prefer`). */
function inheritPriority(pid) {
  const nice = existsSync('/proc/self/autogroup') && /nice (-?[1-9]\d*)/.exec(readFileSync('/proc/self/autogroup', 'utf8'))?.[1];
  if (nice) writeFileSync(`/proc/${pid}/autogroup`, nice);
}

export class Testbed {
  constructor({ out, tree, set }) {
    Object.assign(this, { out, tree, set, processes: new Processes(out, false), speech: join(out, 'speech.wav') });
  }

  async start() {
    this.links = this.processes.spawn(['python3', join(ROOT, 'scripts/bench/networks-links.py')], ['pipe', 'pipe', 'inherit']);
    await once(this.links.stdout, 'readable');
    sh(`mkdir -p /run/netns; mount -t tmpfs none /run/netns
      ip link set lo up; ip addr add ${NODE}/32 dev eth0; ip link set eth0 up; ip route add default dev eth0 congctl cubic
      iptables -t nat -A PREROUTING -i eth0 -j DNAT --to ${NODE}
      for h in ${FIXED} ${ROAMING}; do
        ip netns add host$h; ip link set eth$h netns host$h; ip -n host$h link set lo up; ip -n host$h link set eth$h addrgenmode none
        ip -n host$h addr add 10.82.$h.10/32 dev eth$h; ip -n host$h link set eth$h up; ip -n host$h route add default dev eth$h congctl cubic
      done`);
    this.roamingAddress = 10;
    const conf = join(this.out, 'sora.conf');
    // The engines share the node's cores, which must not cost a viewer its video.
    writeFileSync(conf, [`listen_address = ${NODE}`, 'media_loops = 1', 'overload_protection = false', 'e2ee_allowed = true',
      'multistream_auto_sharing_video_bit_rate = false', `log_dir = ${this.out}/log`, `data_dir = ${this.out}/data`,
      `auth_webhook_url = http://127.0.0.1:${BACKEND}/auth`, ...this.set, ''].join('\n'));
    const node = this.processes.launch([join(this.tree, 'scripts/starling'), 'foreground', '--config', conf], 'node.log');
    execFileSync('ffmpeg', ['-nostdin', '-loglevel', 'error', '-f', 'lavfi', '-i', `flite=voice=slt:text='${TEXT}'`,
      '-af', 'aresample=48000,aeval=val(0)+0.002*(random(0)-0.5)', '-bitexact', this.speech]);
    createServer((request, response) => this.serve(request, response).catch(() => response.writeHead(404).end())).listen(BACKEND);
    await this.processes.up(node, NODE, SIGNALING, 'the node');
  }

  async serve(request, response) {
    const send = (type, body) => response.writeHead(200, { 'content-type': type }).end(body), name = basename(request.url);
    if (name === 'auth') return send('application/json', JSON.stringify({ allowed: true, ipv4_address: addressFrom((await json(request)).metadata.link) }));
    if (name === 'speech.wav') return send('audio/wav', readFileSync(this.speech));
    if (name === 'up') return request.resume();
    if (name === 'down') return response.on('drain', () => response.write(Buffer.alloc(1 << 17))).emit('drain');
    const directory = request.url.startsWith('/matrix/') ? join(MATRIX, 'src/test/resources/page/matrix')
      : join(this.tree, name === 'sora.js' ? 'api/target/classes/devtools/vendor' : 'api/src/main/pages/shared');
    return send(name.endsWith('.html') ? 'text/html' : 'text/javascript', readFileSync(join(directory, name)));
  }

  setLink(link, state) { this.links.stdin.write(`${JSON.stringify({ link, ...state })}\n`); }

  changeAddress() {
    const address = (verb, last) => `ip -n host${ROAMING} addr ${verb} 10.82.${ROAMING}.${last}/32 dev eth${ROAMING}`;
    sh(`${address('add', this.roamingAddress + 1)}; ${address('del', this.roamingAddress++)}`);
  }

  transfer(link, leg, seconds) {
    // The limit on the send buffer keeps the transfer from going on after curl has ended.
    sh(`ip netns exec host${FIXED} sh -c 'echo 4096 16384 262144 >/proc/sys/net/ipv4/tcp_wmem'`);
    this.processes.spawn(['ip', 'netns', 'exec', `host${FIXED}`, 'curl', '--noproxy', '*', '--max-time', seconds, ...leg === 'up' ? ['-T', '-'] : [],
      `http://${addressFrom(link)}:${BACKEND}/${leg}`], [openSync('/dev/zero'), 'ignore', 'ignore']);
  }

  /** Resolves to undefined if the node refuses, as for a connection that has ended. */
  api(target, body) { return http('POST', 'http://127.0.0.1:3000/', body, { 'x-sora-target': target }).then((r) => r.json(), () => {}); }

  /** Returns `call(method, argument)` for the methods of measured.mjs, and `stop()`. */
  async startEngine(kind, host) {
    // Not one of `processes`: the driver ends its browser only when its input closes.
    const driver = spawn('ip', ['netns', 'exec', `host${host}`, process.execPath, join(MATRIX, 'src/test/node/driver.mjs'), PACKAGES],
      { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
    inheritPriority(driver.pid);
    const answers = new EventEmitter(), exit = once(driver, 'exit');
    let ids = 0;
    createInterface({ input: driver.stdout }).on('line', (line) => { const answer = JSON.parse(line); answers.emit(answer.id, answer); });
    const command = async (name, parameters) => {
      driver.stdin.write(`${JSON.stringify({ id: ++ids, command: name, browser: kind, page: kind, ...parameters })}\n`);
      const [{ value, error }] = await once(answers, ids, { signal: AbortSignal.timeout(60_000) }).catch(() => [{ error: 'no answer within 60 s' }]);
      if (error) throw new Error(`${kind}, ${parameters.method ?? name}: ${error}; see ${this.out}`);
      return value;
    };
    const stop = () => { driver.stdin.end(); return exit; };
    if (kind === 'native') return { stop, call: (method, argument) => command('native', { method, argument }) };
    // The argument gives Firefox a lasting microphone permission, and with it candidates without mDNS.
    const { pid } = await command('launch', kind === 'firefox' ? { kind, executable: process.env.FIREFOX || '/usr/bin/firefox-esr', args: ['--allow-loopback-in-peer-connection'] } : {
      kind, executable: process.env.CHROMIUM || '/usr/bin/chromium',
      args: ['--no-proxy-server', `--use-file-for-fake-audio-capture=${this.speech}`, `--unsafely-treat-insecure-origin-as-secure=${PAGES}`],
    });
    inheritPriority(pid);
    await command('open', { url: `${PAGES}/matrix/index.html`, width: 320, height: 180 });
    const script = (method) => `async (argument) => JSON.stringify(await (await import('${PAGES}/matrix/measured-browser.mjs')).clients.${method}(argument))`;
    return { stop, call: async (method, argument) => JSON.parse(await command('call', { method, script: script(method), argument })) };
  }
}
