// What `soak` makes of its samples: one at the end of the warm-up, then an even number. No I/O.
import { median } from './figures.mjs';

const MAX_GROWTH = 0.05, MIN_DONE = 0.9, MIB = 1 << 20;
const JUDGED = ['heap', 'threads', 'descriptors'];

/** Reads jcmd's GC.class_histogram: bytes by class, and their sum in MiB. Fillers are gaps that a collector has left. */
export function histogram(text) {
  const classes = new Map();
  for (const [, bytes, name] of text.matchAll(/^ *\d+: +\d+ +(\d+) +(\S+)/gm)) {
    if (!name.includes('jdk.internal.vm.Filler')) classes.set(name, (classes.get(name) ?? 0) + +bytes);
  }
  if (!classes.size) throw new Error(`jcmd gave no class histogram: ${text.slice(0, 200)}`);
  return { heap: [...classes.values()].reduce((a, b) => a + b) / MIB, classes };
}

/** Reads the log of any collector: its name, and the pauses in ms since a time, without the full collections that a histogram forces. */
export function pauses(log, since) {
  const lines = [...log.matchAll(/^\[(\d+)ms\].* Pause (.*) (\d+)[.,](\d+)ms$/gm)];
  return { collector: log.match(/Using (.*)/)?.[1], millis: lines.filter((m) => +m[1] >= since && !m[2].includes('Heap Inspection')).map((m) => +`${m[3]}.${m[4]}`) };
}

/** Both halves, each with the sample before it in front: counters start there. */
const halves = (samples) => [samples.slice(0, (samples.length + 1) / 2), samples.slice((samples.length - 1) / 2)];
/** Medians, so that a sample which meets a burst does not decide. */
const levels = (samples, read) => halves(samples).map((half) => median(half.slice(1).map(read)));
const increases = (samples, read) => halves(samples).map((half) => read(half.at(-1)) - read(half[0]));
const percent = ([first, second]) => `${second >= first ? '+' : ''}${(100 * (second / first - 1)).toFixed(1)} %`;
const work = (samples, what) => ['done', 'planned'].map((key) => increases(samples, (s) => s.totals[what][key]));

/** The reasons why it does not hold. */
export function verdict(samples) {
  const problems = [];
  for (const what of Object.keys(samples[0].totals)) {
    const [done, planned] = work(samples, what);
    ['first', 'second'].forEach((half, i) => {
      if (!(done[i] > 0 && done[i] >= MIN_DONE * planned[i])) problems.push(`${what}: ${done[i]} of ${planned[i]} in the ${half} half (expected: at least ${100 * MIN_DONE} %)`);
    });
  }
  samples[0].nodes.forEach(({ id }, n) => {
    if (!increases(samples, (s) => s.nodes[n].relayed).every((packets) => packets > 0)) problems.push(`${id}: received no relayed media in one half`);
    for (const key of JUDGED) {
      const level = levels(samples, (s) => s.nodes[n][key]);
      if (!(level[1] <= level[0] * (1 + MAX_GROWTH))) problems.push(`${id}: ${key} ${percent(level)} (expected: at most +${100 * MAX_GROWTH} %)`);
    }
  });
  return problems;
}

/** stops: each node's `pauses`. */
export function report(samples, stops) {
  const row = (name, ...cells) => `  ${name.padEnd(30)}${cells.map((cell) => String(cell).padStart(16)).join('')}`;
  const heading = (text) => `${text.padEnd(32)}${'first half'.padStart(16)}${'second half'.padStart(16)}`;
  const lines = [heading('load (done of planned)')], seconds = increases(samples, (s) => s.at / 1000);
  for (const what of Object.keys(samples[0].totals)) {
    const [done, planned] = work(samples, what);
    lines.push(row(what, ...done.map((count, i) => `${count} of ${planned[i]}`)));
  }
  samples[0].nodes.forEach(({ id }, n) => {
    lines.push('', heading(`${id} (medians)`));
    for (const [key, name, digits] of [['heap', 'heap after collection, MiB', 2], ['resident', 'resident memory, MiB', 0], ['threads', 'threads', 1], ['descriptors', 'descriptors', 1]]) {
      const level = levels(samples, (s) => s.nodes[n][key]);
      lines.push(row(name, ...level.map((value) => value.toFixed(digits)), percent(level)));
    }
    lines.push(row('CPU, % of a core', ...increases(samples, (s) => s.nodes[n].cpu).map((cpu, i) => (100 * cpu / seconds[i]).toFixed(1))),
      row('relayed packets received', ...increases(samples, (s) => s.nodes[n].relayed)));
    const { collector, millis } = stops[n];
    lines.push(`  pauses of ${collector}: ${millis.length}${millis.length ? `, median ${median(millis).toFixed(2)} ms, longest ${millis.reduce((a, b) => Math.max(a, b)).toFixed(2)} ms` : ''}`);
    const grown = [...samples.at(-1).nodes[n].classes.keys()].map((name) => {
      const [first, second] = levels(samples, (s) => s.nodes[n].classes.get(name) ?? 0);
      return { name, kib: Math.round((second - first) / 1024) };
    }).filter(({ kib }) => kib > 0).sort((a, b) => b.kib - a.kib);
    for (const { name, kib } of grown.slice(0, 3)) lines.push(`  grew by ${kib} KiB: ${name}`);
  });
  return lines.join('\n');
}
