// What one hears, by which loudspeaker, and how loud one's own microphone is.

import { byId } from './shared/dom.js';
import { keep, kept } from './shared/kept.js';

export const canChoose = 'setSinkId' in HTMLMediaElement.prototype;

/** By connection id. Not the tile's video element: that is silent until its first picture, which may never come. */
const players = new Map();
let speaker = kept('speaker') ?? '';
let context;
let listened = {};

/** Before the first touch browsers neither play nor listen. */
function audioContext() {
  context ??= new AudioContext();
  return context;
}

function start(player) {
  // A loudspeaker that is gone leaves the usual one; what may not play yet is started by the next touch.
  player.setSinkId?.(speaker).catch(() => {});
  player.play().catch(() => {});
}

/** @param tracks by connection id: all that are to be heard */
export function play(tracks) {
  for (const [id, player] of players) {
    if (player.srcObject.getTracks()[0] !== tracks.get(id)) {
      player.srcObject = null;
      player.remove();
      players.delete(id);
    }
  }
  for (const [id, track] of [...tracks].filter(([each]) => !players.has(each))) {
    const player = Object.assign(new Audio(), { srcObject: new MediaStream([track]) });
    players.set(id, byId('sounds').appendChild(player));
    start(player);
  }
}

export const chosen = () => speaker;

export function choose(deviceId) {
  speaker = deviceId;
  keep('speaker', deviceId);
  players.forEach(start);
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
  start(player);
}

/** Of one's own microphone, 0 to 1, as browsers tell it of the others. */
export function levelOf(track) {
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

addEventListener('click', () => {
  context?.resume();
  [...players.values()].filter((player) => player.paused).forEach(start);
});
