// What `compare` starts and ends: nodes, the yardstick, load generators. Everything ends with the script.
import { spawn } from 'node:child_process';
import { mkdirSync, openSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sleep } from './lib.mjs';

export const SIGNALING = 5000;
const HERE = fileURLToPath(new URL('.', import.meta.url));

export class Processes {
  /** out: directory for logs and files; prefer: run everything before other work on the machine. */
  constructor(out, prefer) {
    this.out = out; this.prefer = prefer; this.running = new Set();
    process.on('exit', () => { for (const p of this.running) p.kill(); }); // not SIGKILL: the yardstick's script ends what it started
  }

  preferred(cmd) { return this.prefer ? [join(HERE, 'prefer'), ...cmd] : cmd; }

  spawn(cmd, stdio, options) {
    const p = spawn(cmd[0], cmd.slice(1), { stdio, ...options });
    this.running.add(p);
    p.on('exit', () => this.running.delete(p));
    return p;
  }

  launch(cmd, log) {
    const fd = openSync(join(this.out, log), 'a');
    return this.spawn(this.preferred(cmd), ['ignore', fd, fd]);
  }

  async up(p, host, port, what) {
    for (let i = 0; i < 1200; i++) { if (p.exitCode !== null) break; if (await opens(host, port)) return; await sleep(100); }
    throw new Error(`${what} did not open ${host}:${port}; see ${this.out}`);
  }

  async stop(p) {
    if (p.exitCode !== null || p.signalCode !== null) return;
    const gone = new Promise((r) => p.on('exit', r));
    p.kill('SIGTERM');
    const t = setTimeout(() => p.kill('SIGKILL'), 20000);
    await gone; clearTimeout(t);
  }

  async janus(address) {
    const p = this.launch([join(HERE, 'janus'), '--core', '0', '--address', address], 'janus.log');
    await this.up(p, '127.0.0.1', 8088, 'Janus');
    return { p, pid: worker(p.pid, 'janus') };
  }

  /** A node of the build in `root`, on core 0, with an empty directory of its own; warm enough to take clients. */
  async starling(root, address, name, cores, protection, settings) {
    const { p, url } = this.node(root, address, name, cores, protection, settings);
    await this.up(p, address, SIGNALING, `${name} (${root})`);
    await sleep(3000);
    return { p, pid: worker(p.pid, 'java'), url };
  }

  /** The same without waiting for anything. */
  node(root, address, name, cores = '0', protection = false, settings = '') {
    const dir = join(this.out, name), conf = join(dir, 'sora.conf');
    rmSync(dir, { recursive: true, force: true }); mkdirSync(dir);
    // Comparisons saturate the core on purpose, and must not lose video or clients to that. Older builds ignore the key.
    writeFileSync(conf, `overload_protection = ${protection}\nnode_name = ${name}@${address}\nlisten_address = ${address}\nmedia_loops = 1\nlog_dir = ${dir}/log\ndata_dir = ${dir}/data\n${settings}`);
    const p = this.launch(['taskset', '-c', cores, join(root, 'scripts/starling'), 'foreground', '--config', conf], `${name}.log`);
    return { p, url: `ws://${address}:${SIGNALING}/signaling` };
  }

  /** A load generator (bench.mjs) on core 1. */
  generator(args, stdio) { return this.spawn(this.preferred(['node', join(HERE, 'bench.mjs'), '--pin', '1', ...args.map(String)]), stdio); }
}

export const JIT_THREADS = /^C[12] Compiler/;

/** Starts a stopwatch for the CPU seconds of the processes' threads with such a name. Threads that end meanwhile are not counted. */
export function cpuWatch(pids, name = /^/) {
  const read = (file) => { try { return readFileSync(file, 'utf8'); } catch { return ''; } };
  const threads = (pid) => { try { return readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`); } catch { return []; } };
  const sample = () => pids.flatMap(threads).filter((t) => name.test(read(`${t}/comm`))).map((t) => [t, read(`${t}/schedstat`).split(' ')[0] / 1e9]);
  const before = new Map(sample());
  return () => sample().reduce((sum, [t, seconds]) => sum + Math.max(0, seconds - (before.get(t) ?? 0)), 0);
}

export function opens(host, port) {
  return new Promise((r) => { const s = connect(port, host); s.on('connect', () => { s.destroy(); r(true); }); s.on('error', () => r(false)); });
}

/** The process that does the work: the innermost of that name, be it what the script started or became. */
export function worker(pid, name) {
  const comm = (p) => { try { return readFileSync(`/proc/${p}/comm`, 'utf8').trim(); } catch { return ''; } };
  for (const c of readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').filter(Boolean)) { const w = worker(+c, name); if (w) return w; }
  return comm(pid) === name ? pid : 0;
}
