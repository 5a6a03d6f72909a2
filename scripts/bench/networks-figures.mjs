// Turns the samples of `networks` into figures. Times are seconds since the events began. NaN is what the engine does not report.
import { median } from './figures.mjs';

const BEFORE = [-5, 0], FREEZE_S = 0.25, RECOVERED = 0.8, STEADY_S = 3;
const sum = (values) => values.reduce((a, b) => a + b, 0);

/** A call as one of its viewers receives it. */
export class View {
  constructor(call, viewer) {
    const [first] = call.samples;
    Object.assign(this, { call, viewer: call.senders + viewer, start: first.second, end: call.samples.at(-1).second });
    this.title = call.direct ? 'direct' : ['Starling', 'second viewer'][viewer];
    this.frames = call.samples.flatMap(({ clients }) => clients[this.viewer].frames).map((frame) => ({ ...frame, second: first.second + (frame.ms - first.ms) / 1000 }));
  }

  static allOf(call) { return Array.from({ length: call.viewers }, (_, viewer) => new View(call, viewer)); }

  samples(from, to) { return this.call.samples.filter(({ second }) => second >= from && second <= to); }

  /** The growth of a counter in all streams of a kind. A sender that reconnects leaves its old stream behind. */
  growth(kind, counter, from, to, client = this.viewer) {
    const streams = this.samples(from, to).map(({ clients }) => clients[client].stats.filter((s) => s.kind === kind && s[counter] !== undefined)
      .sort((a, b) => b.lastPacketReceivedTimestamp - a.lastPacketReceivedTimestamp).filter((s, i) => s.type !== 'inbound-rtp' || i < this.call.senders));
    if (!streams.flat().length) return NaN;
    return sum(streams.slice(1).flatMap((now, i) => now.map((s) => Math.max(0, s[counter] - (streams[i].find(({ id }) => id === s.id) ?? s)[counter]))));
  }

  concealedPercent(from, to) { return 100 * this.growth('audio', 'concealedSamples', from, to) / this.growth('audio', 'totalSamplesReceived', from, to); }

  /** RTP payload: audio on the impaired leg, video at the viewer. */
  kbps(kind, from, to) {
    return (kind === 'audio' && this.call.leg === 'up' ? this.growth(kind, 'bytesSent', from, to, 0) : this.growth(kind, 'bytesReceived', from, to)) / 125 / (to - from);
  }

  /** How far playout is behind capture, plus an unknown constant. A busy machine skips samples at capture, which is no delay. */
  lagMs(from, to) {
    const [{ clients: first }] = this.samples(...BEFORE);
    return median(this.samples(from, to).filter(({ clients }) => clients.every(({ id, stats }, i) => id === first[i].id && stats.length)).map(({ clients }) => {
      const { played, stats } = clients[this.viewer], origin = first[this.viewer].played?.rtpTimestamp;
      if (!origin) { // The native engine has only this estimate, and only beside video.
        const audio = stats.find(({ kind }) => kind === 'audio');
        return audio?.timestamp - audio?.estimatedPlayoutTimestamp;
      }
      const source = clients[0].stats.find((s) => s.type === 'media-source' && s.totalSamplesDuration);
      const skippedMs = source ? source.timestamp - 1000 * source.totalSamplesDuration : 0;
      return played?.timestamp - (played?.rtpTimestamp - origin | 0) / 48 - skippedMs;
    }).filter(Number.isFinite));
  }

  /** From the first sender's encoder to playout. Before the events, that is taken to be the link's delay plus the jitter buffer. */
  delayMs(from, to) {
    const bufferMs = 1000 * this.growth('audio', 'jitterBufferDelay', ...BEFORE) / this.growth('audio', 'jitterBufferEmittedCount', ...BEFORE);
    const isImpaired = this.call.leg === 'up' || this.viewer === this.call.senders;
    return (isImpaired ? this.call.delayMs : 0) + bufferMs + this.lagMs(from, to) - this.lagMs(...BEFORE);
  }

  framesIn(from, to) { return this.frames.filter(({ second }) => second >= from && second < to); }

  fps(from, to) { return this.framesIn(from, to).length / (to - from); }

  width(from, to) { return median(this.framesIn(from, to).map(({ width }) => width)); }

  /** The gaps between the frames of each sender. A lone sender may have reconnected under another id. */
  gaps(from) {
    const { senders, samples } = this.call;
    return samples[0].clients.slice(0, senders).flatMap((sender) => {
      const times = [from, ...this.framesIn(from, this.end).filter(({ id }) => senders === 1 || id === sender.id).map(({ second }) => second), this.end];
      return times.slice(1).map((time, i) => time - times[i]);
    });
  }

  /** Seconds after the events until the video keeps its former width, and most of its frame rate and bit rate. */
  recovery() {
    const isGood = (...span) => this.width(...span) >= this.width(...BEFORE) && this.fps(...span) >= RECOVERED * this.fps(...BEFORE)
      && this.kbps('video', ...span) >= RECOVERED * this.kbps('video', ...BEFORE);
    const { seconds } = this.call, found = this.samples(seconds, this.end - STEADY_S).find(({ second }) => isGood(second, second + 1) && isGood(second + 1, second + STEADY_S));
    return found ? found.second - seconds : `> ${this.end - STEADY_S - seconds}`;
  }

  row() {
    const { name, engine, seconds, senders, video } = this.call, during = [0, seconds || this.end], late = [during[1] / 3 | 0, during[1]];
    const cell = (digits, ...values) => values.map((value) => (Number.isFinite(value) ? value.toFixed(digits) : '-')).join(' / ');
    const samples = this.samples(0, this.end), [first, last] = [samples[0].clients, samples.at(-1).clients];
    const peakMs = Math.max(...samples.map(({ second }) => this.delayMs(second, second + 1)).filter(Number.isFinite));
    const ids = new Set(samples.flatMap(({ clients }) => clients.map(({ id }) => id)).filter(Boolean));
    return [name, engine, this.title, cell(1, this.concealedPercent(...during), this.concealedPercent(...late)),
      cell(0, this.delayMs(...BEFORE), peakMs, this.delayMs(seconds + 9, seconds + 11)), cell(0, this.kbps('audio', ...BEFORE), this.kbps('audio', ...late)),
      ...video ? [cell(0, this.kbps('video', ...BEFORE), this.kbps('video', ...late)), cell(1, this.fps(...BEFORE), this.fps(...late)),
        cell(1, sum(this.gaps(0).filter((gap) => gap > FREEZE_S)) / senders, Math.max(...this.gaps(seconds))), this.recovery(),
        cell(0, this.growth('video', 'keyFramesDecoded', 0, this.end))] : Array(5).fill(''),
      sum(last.map(({ offers = 0 }, i) => offers - (first[i].offers ?? 0))), last.find(({ ended }) => ended)?.ended ?? Math.max(0, ids.size - first.length)];
  }
}

const HEADER = ['case', 'engine', 'call', 'concealed %: during / settled', 'audio delay ms: before / peak / 10 s after', 'audio kbit/s: before / settled',
  'video kbit/s: before / settled', 'frames/s: before / settled', 'frozen s: total / longest after', 'recovery s', 'key frames', 'offers', 'reconnects'];

export const table = (calls) => [HEADER, HEADER.map(() => '---'), ...calls.flatMap(View.allOf).map((view) => view.row())].map((row) => `| ${row.join(' | ')} |`).join('\n');
