// Kills or drains the first node of `standby`, and follows the recovery.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compilerSeconds, cpuSeconds } from './crowd-node.mjs';
import { sleep } from './lib.mjs';
import { sum } from './standby-calls.mjs';

const SAMPLE_MS = 500, PRINT_S = 2;

/** An event's `begin` returns the process whose exit completes it, and `undo` makes the first node take calls again. */
export const failover = {
  label: 'kill -9', verb: 'taken over', arrivals: 'connections_taken_over_total', survivors: (cluster) => cluster.nodes.slice(1),
  begin({ nodes: [{ p }] }) { p.kill('SIGKILL'); return p; },
  async undo(cluster) { cluster.launchNode(cluster.nodes[0]); },
};

export const drain = {
  label: 'drain --move', verb: 'moved', arrivals: 'connections', survivors: (cluster) => cluster.nodes,
  begin: (cluster) => drainCommand(cluster, '--move', '--calls-only'),
  async undo(cluster) { await once(drainCommand(cluster, '--cancel'), 'exit'); },
};

function drainCommand(cluster, ...args) {
  return cluster.launch([join(cluster.root, 'scripts/starling'), 'drain', ...args, '--config', join(cluster.nodes[0].dir, 'sora.conf')], {}, join(cluster.out, 'drain.log'));
}

/** Starts the cluster and its calls, and returns the figures of the event. */
export async function measure(o, cluster) {
  await cluster.start();
  if (o.rehearse) {
    console.log('rehearsal');
    await cluster.connect(o.rehearse);
    await follow(o, cluster);
    await cluster.processes.stop(cluster.load);
    await o.event.undo(cluster);
    await cluster.untilReady();
    await cluster.untilAll('rid of the rehearsal', async () => sum(await cluster.metrics('connections', 'standby_connections')) === 0);
  }
  await cluster.connect(o.viewers ?? o.calls);
  await sleep(o.warm * 1000);
  for (let i = 0; i < o.busy; i++) cluster.processes.spawn(['sh', '-c', 'while :; do :; done'], 'ignore');
  const cached = readFileSync(`/proc/${cluster.nodes[1].p.pid}/cmdline`, 'utf8').includes('-XX:AOTCache=');
  return { ...await follow(o, cluster), root: cluster.root, cached };
}

/** Until all connections have media and a standby again, or the limit. Times are seconds since the event; one that was not reached is missing. */
async function follow({ event, limit }, cluster) {
  const all = cluster.connections, pids = event.survivors(cluster).map((node) => node.p.pid);
  const used = () => ({ nodes: sum(pids.map((pid) => cpuSeconds(pid))), jit: sum(pids.map((pid) => compilerSeconds(pid))), tool: cpuSeconds(cluster.load.pid), machine: machineSeconds() });
  const before = used(), r = { all, standbys: 0, arrived: 0, fall: 0 };
  const earlier = await cluster.metric(event.arrivals);
  await cluster.ask('mark');
  const begun = performance.now(), seconds = () => (performance.now() - begun) / 1000;
  let ended = false, printed = '', printedAt = -PRINT_S;
  event.begin(cluster).on('exit', (code) => { ended = true; if (code === 0) r.drained = seconds(); });
  const goesOn = () => !(ended && r.covered && r.cpuToMedia) && seconds() < limit;
  const counted = countOnNodes(cluster, event.arrivals, earlier, r, seconds, goesOn); // apart, because busy nodes take seconds to answer
  do {
    await sleep(SAMPLE_MS);
    r.clients = await cluster.ask('report');
    r.seconds = seconds();
    r.cpu = Object.fromEntries(Object.entries(used()).map(([key, value]) => [key, value - before[key]]));
    if (r.clients.resumed === r.clients.receivers) r.cpuToMedia ??= r.cpu;
    const state = `${r.arrived} of ${all} ${event.verb}, ${r.standbys} standbys, ${r.clients.resumed} with media, ${r.clients.ice_restarts} ICE restarts`;
    const { nodes, jit, tool } = r.cpu;
    if (state === printed || r.seconds - printedAt < PRINT_S && goesOn()) continue;
    console.log(`${r.seconds.toFixed(1)} s after ${event.label}: ${state}; CPU: nodes ${nodes.toFixed(1)} s (JIT ${jit.toFixed(1)} s), load tool ${tool.toFixed(1)} s`);
    printed = state; printedAt = r.seconds;
  } while (goesOn());
  await counted;
  return r;
}

/** All but idle and iowait, with the time that a hypervisor took. */
function machineSeconds() {
  const [user, nice, system, , , irq, softirq, steal] = readFileSync('/proc/stat', 'utf8').split(/\s+/, 9).slice(1).map(Number);
  return (user + nice + system + irq + softirq + steal) / 100;
}

async function countOnNodes(cluster, arrivals, earlier, r, seconds, goesOn) {
  for (let peak = 0; await sleep(2 * SAMPLE_MS), goesOn();) {
    const [total, held] = await cluster.metrics(arrivals, 'standby_connections').catch(() => []), arrived = total - earlier;
    if (!arrived || !goesOn()) continue;
    // The gauge also counts the old standbys of connections that have not arrived. It is exact only while none is arriving.
    if (arrived <= r.arrived) r.standbys = Math.max(0, held - Math.max(0, r.all - r.arrived));
    peak = Math.max(peak, r.standbys);
    r.fall = Math.max(r.fall, peak - r.standbys);
    r.arrived = Math.max(r.arrived, arrived);
    if (arrived >= r.all) r.allArrived ??= seconds();
    if (r.standbys >= r.all) r.covered ??= seconds();
  }
}
