// A cluster of three nodes on loopback, for `soak` and `standby`.
import { execFile } from 'node:child_process';
import { mkdirSync, openSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { http, sleep } from './lib.mjs';
import { Processes } from './processes.mjs';
import { histogram } from './soak-verdict.mjs';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
// Full collections of Parallel, Serial and G1 leave dead space, which Java 17's histogram counts as int[].
const COMPACT = '-XX:MarkSweepDeadRatio=0 -XX:HeapMaximumCompactionInterval=0';
export const TIMEOUT_MS = 180_000; // for a start, a round, a histogram

export class Cluster {
  /** root: the built checkout whose nodes run. */
  constructor(out, network = 77, root = ROOT) {
    this.out = out; this.root = root; this.processes = new Processes(out, false); this.begun = Date.now();
    // Addresses of its own, so that the usual ports are free also beside a demo or another run.
    this.nodes = [1, 2, 3].map((n) => {
      const address = `127.${network}.${process.pid % 256}.${n}`, id = `node-${n}`;
      return { id, address, name: `${id}@${address}`, dir: join(out, id), url: `ws://${address}:5000/signaling`, api: `http://${address}:3000/` };
    });
  }

  async stop() {
    this.stopping = true;
    await Promise.all([...this.processes.running].map((p) => this.processes.stop(p)));
  }

  launch(cmd, env, log, stdout, stdin = 'ignore') {
    if (this.stopping) throw new Error('interrupted');
    const fd = openSync(log, 'a');
    return this.processes.spawn(cmd, [stdin, stdout ?? fd, fd], { env: { ...process.env, ...env } });
  }

  async start(settings) {
    for (const node of this.nodes) {
      const { dir } = node, conf = join(dir, 'sora.conf');
      mkdirSync(join(dir, 'archive'), { recursive: true });
      writeFileSync(conf, [`node_name = ${node.name}`, `listen_address = ${node.address}`, `log_dir = ${dir}/log`, `data_dir = ${dir}/data`,
        `archive_dir = ${dir}/archive`, 'cluster = true', `cluster_signaling_url = ${node.url}`, `cluster_api_url = ${node.api}`,
        `cluster_secret = bench-${this.begun}`, 'cluster_affinity = false', ...settings, ''].join('\n'));
      this.launchNode(node);
    }
    await this.untilAll('started', (node) => /^started: /m.test(readFileSync(join(node.dir, 'console.log'), 'utf8')));
    await http('POST', this.nodes[0].api, { node_name_list: this.nodes.map((node) => node.name) }, { 'x-sora-target': 'Sora_20221221.InitCluster' })
      .catch((error) => {
        // On a busy machine the cluster can form after the call has ended.
        if (!/Cluster(OutcomeUnknown|JoinTimeout)/.test(error.message)) throw error;
      });
    await this.untilReady();
  }

  launchNode(node) {
    const { dir } = node;
    node.p = this.launch([join(this.root, 'scripts/starling'), 'foreground', '--config', join(dir, 'sora.conf')],
      { STARLING_JAVA_OPTS: `${COMPACT} ${process.env.STARLING_JAVA_OPTS ?? ''} -Xlog:gc,gc+phases:file=${dir}/gc.log:timemillis:filecount=0` }, join(dir, 'console.log'));
  }

  untilReady() { return this.untilAll('ready', (node) => http('GET', `${node.api}ready`).then(() => true, () => false)); }

  async untilAll(state, test) {
    const deadline = Date.now() + TIMEOUT_MS;
    for (const node of this.nodes) {
      while (!await test(node)) {
        if (!this.processes.running.has(node.p) || Date.now() > deadline) throw new Error(`${node.id} is not ${state}:\n${readFileSync(join(node.dir, 'console.log'), 'utf8').replace(/^  .*\n/gm, '').trim()}`);
        await sleep(200);
      }
    }
  }
}

/** The heap is the sum of a class histogram: what collectors report as used after a collection includes garbage and half-empty regions. */
export async function liveHeap(node, label) {
  const { pid } = node.p;
  const jcmd = join(dirname(readlinkSync(`/proc/${pid}/exe`)), 'jcmd');
  const { stdout } = await promisify(execFile)(jcmd, ['-J-XX:TieredStopAtLevel=1', String(pid), 'GC.class_histogram'], { maxBuffer: 1 << 26, timeout: TIMEOUT_MS });
  writeFileSync(join(node.dir, `histogram-${label}.txt`), stdout);
  return histogram(stdout);
}
