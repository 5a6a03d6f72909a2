// A participant that clicks and beeps, and notes when loud audio leaves, arrives and is played.

import Sora from '/sora.js';

const LOUD = 0.01;
const pause = (milliseconds) => new Promise((resolve) => { setTimeout(resolve, milliseconds); });
const times = { sent: [], arrived: [], played: [] };
const messages = [];
let connection;
let context;
let microphone;
let packets = 0;
let tracks = 0;

const Native = window.RTCPeerConnection;
window.RTCPeerConnection = class extends Native {
  constructor(configuration) {
    super({ ...configuration, encodedInsertableStreams: true });
  }
};

function watch(end, loud) {
  const { readable, writable } = end.createEncodedStreams();
  readable.pipeThrough(new TransformStream({
    transform(frame, next) {
      if (loud === times.arrived) packets++;
      if (frame.getMetadata().audioLevel > LOUD) loud.push(Date.now());
      next.enqueue(frame);
    },
  })).pipeTo(writable);
}

async function until(condition) {
  for (const deadline = Date.now() + 30_000; !await condition(); await pause(10)) {
    if (Date.now() > deadline) throw new Error(`not within 30 s: ${condition}; ${packets} packets, ${JSON.stringify(times)}`);
  }
}

async function join({ url, channel, token }) {
  await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: false } }); // lets the page play audio
  context = new AudioContext({ sampleRate: 48000 });
  microphone = new MediaStreamAudioDestinationNode(context, { channelCount: 1 });
  const silence = new ConstantSourceNode(context, { offset: 0 });
  silence.connect(microphone);
  silence.start();
  connection = Sora.connection(url).sendrecv(channel, token && { access_token: token },
    { audio: true, video: false, dataChannelSignaling: true, dataChannels: [{ label: '#agent', direction: 'sendrecv', compress: true }] });
  connection.on('message', ({ data }) => messages.push(new TextDecoder().decode(data)));
  connection.on('track', ({ track, receiver }) => {
    tracks++;
    watch(receiver, times.arrived);
    const stream = new MediaStream([track]);
    document.body.append(Object.assign(new Audio(), { srcObject: stream, autoplay: true }));
    const analyser = context.createMediaStreamSource(stream).connect(new AnalyserNode(context, { fftSize: 512 }));
    const samples = new Float32Array(512);
    setInterval(() => {
      analyser.getFloatTimeDomainData(samples);
      if (Math.max(...samples) > 5 * LOUD) times.played.push(Date.now());
    }, 5);
  });
  const switched = new Promise((resolve) => { connection.on('datachannel', resolve); });
  await connection.connect(microphone.stream);
  watch(connection.pc.getSenders().find((sender) => sender.track), times.sent);
  await switched;
  await until(() => packets > 10);
}

function beep({ seconds }) {
  Object.values(times).forEach((list) => list.splice(0));
  const tone = new AudioBufferSourceNode(context, { buffer: new AudioBuffer({ length: seconds * 48000, sampleRate: 48000 }) });
  tone.buffer.copyToChannel(Float32Array.from({ length: tone.buffer.length }, (_, i) => Math.sin(i / 8) / 2), 0);
  tone.connect(microphone);
  tone.start();
}

/** Says a WAV file, given in Base64. */
async function say({ wav }) {
  const buffer = await context.decodeAudioData(Uint8Array.from(atob(wav), (character) => character.charCodeAt(0)).buffer);
  Object.values(times).forEach((list) => list.splice(0));
  const speech = new AudioBufferSourceNode(context, { buffer });
  speech.connect(microphone);
  speech.start();
}

const untilTracks = ({ count }) => until(() => tracks >= count);

/** Waits until the agent's connection with this number is heard. Returns the longest pause since the last call, in milliseconds. */
async function pauseBefore({ count }) {
  await untilTracks({ count });
  const since = Date.now();
  await until(() => times.played.at(-1) > since);
  const played = times.played.splice(0, Infinity, times.played.at(-1));
  return played.slice(1).reduce((longest, time, i) => Math.max(longest, time - played[i]), 0);
}

const untilHeard = () => until(() => times.played.length > 0);

async function untilQuiet() {
  await until(() => !(Date.now() - times.played.at(-1) < 300));
  return times.played.splice(0).at(-1);
}

/** Milliseconds from the encoder to the arrival of the echo, before the jitter buffer. */
async function click() {
  await pause(250);
  beep({ seconds: 0.005 });
  await until(() => times.arrived.length > 0);
  return times.arrived[0] - times.sent[0];
}

async function ask({ text }) {
  await connection.sendMessage('#agent', new TextEncoder().encode(text));
  await until(() => messages.length > 0);
  return messages.shift();
}

/** Lets the agent speak and then clear. Returns the milliseconds from its clear() to the last loud packet, and to the last loud output. */
async function interrupt({ speak = 'speak', clear = 'clear' } = {}) {
  await untilQuiet();
  await ask({ text: speak });
  await until(() => times.played.length > 60);
  const { at, dropped, played } = JSON.parse(await ask({ text: clear }));
  if (played || !(dropped > 0)) throw new Error(`played: ${played}, dropped: ${dropped}`);
  const quiet = await untilQuiet();
  return { arrived: Math.round(times.arrived.at(-1) - at), played: Math.round(quiet - at) };
}

window.participant = { join, beep, say, untilTracks, pauseBefore, untilHeard, untilQuiet, click, interrupt };
