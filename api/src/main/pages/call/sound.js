// The speaker test, and the level of the user's own microphone, which is also needed before joining.

import { client, devices } from './client.js';

export const canChoose = 'setSinkId' in HTMLMediaElement.prototype;

/** About -40 dB. */
const SPEECH = 0.01;
/** From one word to the next. */
const HOLD_MS = 700;

let loudMs = -Infinity;
let context;
let listened = {};

/** Before the first touch browsers neither play nor listen. */
function audioContext() {
  context ??= new AudioContext();
  return context;
}

/** Two notes, by the way that the others' voices take. */
export function test() {
  const audio = audioContext();
  const [out, tone, volume] = [audio.createMediaStreamDestination(), new OscillatorNode(audio, { frequency: 523 }), new GainNode(audio, { gain: 0.3 })];
  tone.frequency.setValueAtTime(784, audio.currentTime + 0.35);
  volume.gain.setTargetAtTime(0, audio.currentTime + 0.6, 0.15);
  tone.connect(volume).connect(out);
  const player = Object.assign(new Audio(), { srcObject: out.stream });
  tone.addEventListener('ended', () => player.pause());
  tone.start();
  tone.stop(audio.currentTime + 1.5);
  player.setSinkId?.(client.speaker).catch(() => {});
  player.play().catch(() => {});
}

/** Of one's own microphone, 0 to 1, as browsers tell it of the others. */
export function level() {
  const track = devices.audio.mediaStreamTrack;
  if (listened.track !== track) {
    listened.source?.disconnect();
    listened = { track };
    if (track) {
      listened.source = audioContext().createMediaStreamSource(new MediaStream([track]));
      listened.analyser = listened.source.connect(new AnalyserNode(context, { fftSize: 8192 }));
      listened.samples = new Float32Array(listened.analyser.fftSize);
    }
  }
  if (!track) {
    return 0;
  }
  listened.analyser.getFloatTimeDomainData(listened.samples);
  return Math.sqrt(listened.samples.reduce((sum, sample) => sum + sample * sample, 0) / listened.samples.length);
}

export function isSpeaking() {
  if (level() > SPEECH) {
    loudMs = performance.now();
  }
  return !devices.audio.muted && performance.now() - loudMs < HOLD_MS;
}

addEventListener('click', () => context?.resume());
