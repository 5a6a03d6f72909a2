// The cluster of `standby`, with the load tool's clients on its first node.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Cluster, ROOT } from './cluster.mjs';
import { http, sleep } from './lib.mjs';

// Real clients have CPUs of their own, so the tool's loop and its collector go before the nodes. That takes root.
const PRIORITIES = '-XX:JavaPriority10_To_OSPriority=-15 -XX:VMThreadPriority=-15';
// Joins leave so many survivors that a large young generation takes 200 ms to collect.
const HEAP = '-Xmn24m -XX:MaxTenuringThreshold=1 -XX:MetaspaceSize=128m';
// Only the optimizing compiler uses the CPU's instructions for AES, GHASH and SHA. For the rest of the tool it costs more than it saves.
const DIRECTIVES = '[{match: ["com/sun/crypto/provider/*.*", "sun/security/provider/*.*"], c2: {Exclude: false}}, {match: "*.*", c2: {Exclude: true}}]';
export const sum = (values) => values.reduce((a, b) => a + b, 0);

export class Calls extends Cluster {
  constructor(o, out, network, root, standby) {
    super(out, network, root);
    this.o = o; this.standby = standby;
  }

  start() {
    this.begun = Date.now();
    // Overload protection would move calls away from the first node.
    return super.start([`cluster_standby = ${this.standby}`, 'overload_protection = false', ...this.o.set]);
  }

  stop() {
    for (const node of this.nodes) node.p?.kill('SIGKILL'); // a drain would move the remaining calls
    return super.stop();
  }

  /** size: of calls, or of a broadcast's viewers. */
  async connect(size) {
    const { viewers, people, load } = this.o, log = join(this.out, 'load.log'), directives = join(this.out, 'load-compiler.json');
    const shape = viewers ? ['--broadcast', '--channels', 1, '--people', size + 1] : ['--channels', size, '--people', people];
    this.connections = viewers ? size + 1 : size * people;
    rmSync(log, { force: true });
    writeFileSync(directives, DIRECTIVES);
    const jvm = `${PRIORITIES} ${HEAP} -XX:+UnlockDiagnosticVMOptions -XX:-DisplayVMOutput -XX:CompilerDirectivesFile=${directives}`;
    this.load = this.launch([join(ROOT, 'scripts/load'), 'stay', '--movable', '--control', '--url', this.nodes[0].url, ...shape, ...load].map(String),
      { LOAD_JAVA_OPTS: `${jvm} ${process.env.LOAD_JAVA_OPTS ?? ''}` }, log, 'pipe', 'pipe');
    this.load.stdin.on('error', () => {}); // `ask` reports the tool's end
    this.lines = createInterface({ input: this.load.stdout })[Symbol.asyncIterator]();
    while (!readFileSync(log, 'utf8').includes('measuring')) {
      if (!this.processes.running.has(this.load)) throw new Error(`the load tool has ended; see ${log}`);
      await sleep(500);
    }
    if (this.standby) await this.untilAll('covered by standbys', async () => await this.metric('standby_connections') >= this.connections);
    console.log(`cluster_standby = ${this.standby}: ${this.connections} connections after ${Math.round((Date.now() - this.begun) / 1000)} s`);
  }

  /** What the clients have noticed since the last `mark`. */
  async ask(command) {
    this.load.stdin.write(`${command}\n`);
    for (let line; !(line = await this.lines.next()).done;) if (line.value.startsWith('{')) return JSON.parse(line.value);
    throw new Error(`the load tool has ended; see ${this.out}`);
  }

  /** Ends the calls, and prints the clients' result. */
  async finish() {
    console.log(`\ncluster_standby = ${this.standby}: ${await this.metric('standby_connections')} connections have a standby`);
    await this.processes.stop(this.load);
    for await (const line of this.lines) console.log(line);
  }

  async metric(name) { return (await this.metrics(name))[0]; }

  /** Each summed over the standby nodes. */
  async metrics(...names) {
    const answers = await Promise.all(this.nodes.slice(1).map((node) => http('GET', `${node.api}metrics`)));
    return names.map((name) => sum(answers.map(({ text }) => +(text.match(new RegExp(`^starling_${name}(?:{.*})? (\\S+)$`, 'm'))?.[1] ?? 0))));
  }
}
