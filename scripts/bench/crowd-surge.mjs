// `crowd --surge`: the sender's video grows beyond what the node can forward, and falls back.
import { sleep } from './lib.mjs';

const MOST_LOST = 0.001, RECOVERY = 30; // of the audio; seconds
const SETTLING = 10; // seconds of the surge in which the node finds what it can forward

/** Samples once a second how many viewers have video, and how many packets arrive. */
async function watch(crowd, seconds, name) {
  const samples = [];
  let before = await crowd.tell('stat', 'stat'), at = Date.now();
  for (let i = 0; i < seconds; i++) {
    await sleep(1000);
    const now = await crowd.tell('stat', 'stat');
    const pps = (now.video + now.received - before.video - before.received) * 1000 / (Date.now() - at);
    samples.push({ viewers: now.with_video, all: now.with_video === now.there, pps });
    if (i % 2) crowd.say(`${name}: ${now.with_video} of ${now.there} have video, ${pps.toFixed(0)} packets a second`);
    before = now; at = Date.now();
  }
  return samples;
}

/** How often viewers lost their video. */
const cuts = (samples) => samples.filter((s, i) => i > 0 && s.viewers < samples[i - 1].viewers && !(i > 1 && samples[i - 1].viewers < samples[i - 2].viewers)).length;

export async function surge(crowd) {
  const { o } = crowd;
  crowd.engine.stdin.write(`surge ${o.surge}\n`);
  const during = await watch(crowd, o['surge-seconds'], 'surge');
  const { there } = await crowd.phase('surge');
  crowd.engine.stdin.write(`surge ${o.video}\n`);
  const after = await watch(crowd, RECOVERY + 5, 'recovery');
  await crowd.phase('recovery');
  const settled = during.slice(SETTLING), short = after.findLastIndex((s) => !s.all);
  const audio = (what) => crowd.phases.surge[what] + crowd.phases.recovery[what];
  return { offered: there * (o.pps + o.surge), forwarded: settled.reduce((sum, s) => sum + s.pps, 0) / settled.length,
    audio_lost: 1 - audio('received') / audio('expected'), cuts_settled: cuts(settled), cuts_after: cuts(after),
    video_back_seconds: short === after.length - 1 ? null : short + 2 };
}

export function surgeLines(s) {
  return ['', `surge: ${s.offered} packets a second offered, ${s.forwarded.toFixed(0)} forwarded; ${(100 * s.audio_lost).toFixed(3)} % of the audio lost`,
    `video was cut ${s.cuts_settled} times after the first ${SETTLING} s, and ${s.cuts_after} times after the surge; ${s.video_back_seconds === null ? 'it did not come back' : `all had it back after ${s.video_back_seconds} s`}`];
}

export function surgeFaults(s) {
  return [s.audio_lost >= MOST_LOST && `${(100 * s.audio_lost).toFixed(2)} % of the audio was lost in the surge`,
    (s.video_back_seconds ?? Infinity) > RECOVERY && `video was not back ${RECOVERY} s after the surge`,
    s.cuts_after > 0 && 'video was cut again after the surge'].filter(Boolean);
}
