// The table of `standby failover` and `standby drain`, with a column for each build.
const work = (cpu) => cpu && cpu.nodes - cpu.jit;
const pause = (key, name) => [`${name}: p50, p99, max (ms)`, 0, ({ clients: { [key]: p } }) => p && [p.p50, p.p99, p.max]];

/** Name, digits, and the figures of a result. A row that no build has is left out. */
const rows = ({ verb }) => [
  ['connections with media again, and that ended', 0, ({ clients: c }) => [c.resumed, c.ended]],
  pause('audio_pause', 'audio pause'), pause('speech_pause', 'the same of those who talk'), pause('video_pause', 'video pause'),
  ['clients switch nodes: first, last (s)', 1, ({ all, clients: c }) => [c.switched ? c.first_switch_ms / 1000 : undefined, c.switched === all ? c.last_switch_ms / 1000 : undefined]],
  ['all have media again (s)', 1, ({ clients: c }) => [c.resumed === c.receivers ? c.last_resume_ms / 1000 : undefined]],
  ['the other nodes list all connections (s)', 1, (r) => [r.allArrived]],
  ['the drain has ended (s)', 1, (r) => verb === 'moved' && [r.drained]],
  ['all have a new standby (s)', 1, (r) => [r.covered]],
  ['new standbys: at the end, largest fall', 0, (r) => [r.standbys, r.fall]],
  ['ICE restarts, clients with one', 0, ({ clients: c }) => [c.ice_restarts, c.restarted_clients]],
  ['re-offers', 0, ({ clients: c }) => [c.re_offers]],
  ['notifications: join, leave', 0, ({ clients: c }) => [c.join_notifications, c.leave_notifications]],
  ['CPU until all have media: nodes, JIT (s)', 1, (r) => [work(r.cpuToMedia), r.cpuToMedia?.jit]],
  ['CPU until the end: nodes, JIT, load tool (s)', 1, (r) => [work(r.cpu), r.cpu.jit, r.cpu.tool]],
  ['CPU of everything else on the machine (s)', 1, ({ cpu }) => [Math.max(0, cpu.machine - cpu.nodes - cpu.tool)]],
  ['load tool stalls: longest, total (ms)', 0, ({ clients: c }) => [c.tool_stall_max_ms, c.tool_stall_total_ms]],
  ['measured for (s)', 1, (r) => [r.seconds]],
];

export function table(o, results) {
  const cell = (values, digits) => (values || []).map((value) => (Number.isFinite(value) ? value.toFixed(digits) : '-')).join(', ');
  const two = results.length === 2;
  const lines = [['', ...results.map((r) => r.root), ...(two ? ['ratio'] : [])], ['start cache', ...results.map((r) => (r.cached ? 'yes' : 'no')), ...(two ? [''] : [])]];
  for (const [name, digits, figures] of rows(o.event)) {
    const [a, b] = results.map(figures);
    if (a || b) lines.push([name, cell(a, digits), ...(two ? [cell(b, digits), cell(a && b && a.map((value, i) => value / b[i]), 2)] : [])]);
  }
  const widths = lines[0].map((_, i) => Math.max(...lines.map((line) => line[i].length)));
  lines.splice(1, 0, widths.map((width) => '-'.repeat(width)));
  const load = o.viewers ? `a broadcast to ${o.viewers} viewers` : `${o.calls} calls of two`, media = o.media === 'both' ? 'audio and video' : o.media;
  return [`${o.name} of ${load} with ${media}; ${o.rehearse ? 'warm' : 'cold'} standbys; ${o.busy} busy processes`, '',
    ...lines.map((line) => `| ${line.map((text, i) => text.padEnd(widths[i])).join(' | ')} |`), '',
    'A pause is how long a packet was overdue. Its error is up to one packet interval: 20 ms of those who talk, 400 ms in silence, 500 ms for video.',
    'It includes the stalls of the load tool. "-" is a state that was not reached, or no ratio.',
    ...(two && results[0].cached !== results[1].cached ? ['warning: only one build has a start cache (scripts/starling train)'] : [])].join('\n');
}
