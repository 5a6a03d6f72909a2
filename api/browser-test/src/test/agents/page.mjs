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

async function join({ url, channel }) {
  await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: false } }); // lets the page play audio
  context = new AudioContext({ sampleRate: 48000 });
  microphone = new MediaStreamAudioDestinationNode(context, { channelCount: 1 });
  const silence = new ConstantSourceNode(context, { offset: 0 });
  silence.connect(microphone);
  silence.start();
  connection = Sora.connection(url).sendrecv(channel, undefined,
    { audio: true, video: false, dataChannelSignaling: true, dataChannels: [{ label: '#agent', direction: 'sendrecv', compress: true }] });
  connection.on('message', ({ data }) => messages.push(new TextDecoder().decode(data)));
  connection.on('track', ({ track, receiver }) => {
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
async function interrupt() {
  await untilQuiet();
  await ask({ text: 'speak' });
  await until(() => times.played.length > 60);
  const { at, dropped, played } = JSON.parse(await ask({ text: 'clear' }));
  if (played || !(dropped > 0)) throw new Error(`played: ${played}, dropped: ${dropped}`);
  const quiet = await untilQuiet();
  return { arrived: Math.round(times.arrived.at(-1) - at), played: Math.round(quiet - at) };
}

window.participant = { join, beep, untilHeard, untilQuiet, click, interrupt };
