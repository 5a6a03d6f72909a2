import { ignore } from './errors.js';
import type { Track } from './track.js';

const POLL_MS = 100;

/** Browsers limit the number of contexts, so all meters share one. */
let shared: { context: AudioContext; meters: number } | undefined;

/** Reports an audio track's RMS level, from 0 to 1, up to ten times a second. It also works before `join()`. Returns a function that stops it. */
export function watchLevel(track: Track, listener: (level: number) => void): () => void {
  shared ??= { context: new AudioContext(), meters: 0 };
  shared.meters++;
  const { context } = shared;
  const analyser = Object.assign(context.createAnalyser(), { fftSize: 4096 });
  const samples = new Float32Array(analyser.fftSize);
  let media: MediaStreamTrack | undefined;
  let source: MediaStreamAudioSourceNode | undefined;
  let last = 0;
  let timer: number | undefined = setInterval(() => {
    const isNew = media !== track.media;
    if (isNew) {
      media = track.media;
      source?.disconnect();
      source = media && context.createMediaStreamSource(new MediaStream([media]));
      source?.connect(analyser);
    }
    // Browsers allow this once a device is open, or after a click.
    if (context.state !== 'running' && (isNew || navigator.userActivation?.isActive)) {
      context.resume().catch(ignore);
    }
    analyser.getFloatTimeDomainData(samples);
    const level = track.muted ? 0 : Math.min(1, Math.round(1000 * Math.sqrt(samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length)) / 1000);
    if (level !== last) {
      last = level;
      listener(level);
    }
  }, POLL_MS);
  return () => {
    clearInterval(timer);
    source?.disconnect();
    if (timer && shared && --shared.meters === 0) {
      shared = undefined;
      context.close().catch(ignore);
    }
    timer = undefined;
  };
}
