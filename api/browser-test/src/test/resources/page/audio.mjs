// Many audio-only calls in one page, each from a sender to a receiver: through a node with sora-js-sdk, or without a server.

import Sora from '/sora.js';

// By name: { sender, receiver }, two RTCPeerConnections.
const calls = new Map();
let source = null;
// For the connection that the SDK makes next: { turn, made }.
let next = null;

const Native = window.RTCPeerConnection;
window.RTCPeerConnection = class extends Native {
  /** Each ICE restart adds one. */
  ufrags = new Set();
  /** Changes of the ICE state and restarts, each with its time in seconds. */
  history = [];

  constructor(configuration, ...rest) {
    // The SDK first makes one without TURN servers, only to tell the node what the browser can do.
    const call = configuration?.iceServers?.length > 0 ? next : null;
    super(call?.turn ? throughRelay(configuration, call.turn) : configuration, ...rest);
    const note = (what) => this.history.push(`${(performance.now() / 1000).toFixed(1)} ${what}`);
    this.addEventListener('iceconnectionstatechange', () => note(this.iceConnectionState));
    this.addEventListener('signalingstatechange', () => {
      const ufrag = /a=ice-ufrag:(\S+)/.exec(this.localDescription?.sdp)?.[1];
      if (ufrag && !this.ufrags.has(ufrag) && this.ufrags.add(ufrag).size > 1) {
        note('restart');
      }
    });
    call?.made(this);
  }
};

/** turn: { "host:port of the node": "host:port of the relay" } */
function throughRelay(configuration, turn) {
  const lead = (urls) => urls.filter((url) => url.endsWith('udp')).map((url) => url.replace(/(?<=^turn:)[^?]+/, (node) => turn[node]));
  return { ...configuration, iceTransportPolicy: 'relay', iceServers: configuration.iceServers.map((s) => ({ ...s, urls: lead(s.urls) })) };
}

const pause = (milliseconds) => new Promise((resolve) => { setTimeout(resolve, milliseconds); });

// The jitter buffer runs only for audio that is played.
function play({ track }) {
  document.body.append(Object.assign(new Audio(), { srcObject: new MediaStream([track]), autoplay: true }));
}

async function useMicrophone() {
  source = await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: false, noiseSuppression: false, autoGainControl: false } });
}

/** Loops a WAV file (Base64) as what all senders say. */
async function speak({ wav }) {
  // Only a page that has the microphone gets host candidates with addresses.
  await useMicrophone();
  const bytes = Uint8Array.from(atob(wav), (c) => c.charCodeAt(0));
  // Firefox runs no AudioContext on a machine without a sound device.
  if (navigator.userAgent.includes('Firefox')) {
    const player = Object.assign(new Audio(URL.createObjectURL(new Blob([bytes], { type: 'audio/wav' }))), { loop: true });
    document.body.append(player);
    await new Promise((resolve) => { player.oncanplay = resolve; });
    source = player.mozCaptureStream();
    await player.play();
    return;
  }
  const context = new AudioContext({ sampleRate: 48000 });
  const speech = new AudioBufferSourceNode(context, { buffer: await context.decodeAudioData(bytes.buffer), loop: true });
  source = speech.connect(new MediaStreamAudioDestinationNode(context, { channelCount: 1 })).stream;
  speech.start();
}

/** An application's own encryption: the clear bytes, AES-GCM of the others, and a random IV. It drops what it cannot decrypt. */
const CIPHER = `
const key = crypto.subtle.importKey('raw', new Uint8Array(16), 'AES-GCM', false, ['encrypt', 'decrypt']);
onrtctransform = ({ transformer: { readable, writable, options: { sending, clearBytes } } }) => readable.pipeThrough(new TransformStream({
  async transform(frame, output) {
    const data = new Uint8Array(frame.data);
    const iv = sending ? crypto.getRandomValues(new Uint8Array(12)) : data.subarray(-12);
    const body = await crypto.subtle[sending ? 'encrypt' : 'decrypt']({ name: 'AES-GCM', iv }, await key,
      data.subarray(clearBytes, sending ? data.length : -12)).catch(() => null);
    if (body) {
      frame.data = Uint8Array.from([...data.subarray(0, clearBytes), ...new Uint8Array(body), ...(sending ? iv : [])]).buffer;
      output.enqueue(frame);
    }
  },
})).pipeTo(writable);`;
let worker = null;

function encrypt(connection, clearBytes) {
  worker ??= new Worker(URL.createObjectURL(new Blob([CIPHER], { type: 'text/javascript' })));
  connection.on('timeline', ({ type }) => {
    for (const sender of type === 'set-remote-description' ? connection.pc.getSenders() : []) {
      sender.transform ??= new RTCRtpScriptTransform(worker, { sending: true, clearBytes });
    }
  });
  connection.on('track', (event) => {
    event.receiver.transform = new RTCRtpScriptTransform(worker, { sending: false, clearBytes });
    play(event);
  });
}

/** Resolves as soon as the SDK has made its RTCPeerConnection, so that the handshakes of many overlap. */
function join(role, url, channel, turn, clearBytes, dataChannels) {
  return new Promise((made, failed) => {
    next = { turn, made };
    const signaling = dataChannels && { dataChannelSignaling: true, ignoreDisconnectWebSocket: true };
    const connection = Sora.connection(url)[role](channel, undefined, { audio: true, video: false, ...signaling });
    connection.on('track', play);
    if (clearBytes >= 0) {
      encrypt(connection, clearBytes);
    }
    connection.connect(role === 'sendonly' ? source.clone() : undefined).catch(failed);
  });
}

async function callThroughNode({ name, url, channel, lossyLeg, turn, clearBytes, dataChannels }) {
  const sender = await join('sendonly', url, channel, lossyLeg === 'sender' && turn, clearBytes, dataChannels);
  const receiver = await join('recvonly', url, channel, lossyLeg === 'receiver' && turn, clearBytes, dataChannels);
  calls.set(name, { sender, receiver });
}

/** Begins a call without a server. Answers the sender's port on 127.0.0.1, which neither side knows of the other yet. */
async function offerDirectly({ name }) {
  const [sender, receiver] = [new RTCPeerConnection(), new RTCPeerConnection()];
  calls.set(name, { sender, receiver });
  receiver.ontrack = play;
  sender.addTransceiver(source.clone().getAudioTracks()[0], { direction: 'sendonly' });
  const port = new Promise((resolve) => {
    sender.onicecandidate = ({ candidate }) => {
      const found = candidate?.candidate.match(/ 1 udp \d+ 127\.0\.0\.1 (\d+)/i);
      if (found) {
        resolve(Number(found[1]));
      }
    };
  });
  const offer = await sender.createOffer();
  await sender.setLocalDescription(offer);
  await receiver.setRemoteDescription(offer);
  const answer = await receiver.createAnswer();
  await receiver.setLocalDescription(answer);
  await sender.setRemoteDescription(answer);
  return port;
}

/** The relay is the only candidate that anybody is told, so no packet can go around it. */
async function connectDirectly({ name, relay }) {
  const candidate = `candidate:1 1 udp 1 ${relay.replace(':', ' ')} typ host`;
  await calls.get(name).receiver.addIceCandidate({ candidate, sdpMLineIndex: 0 });
}

async function audioStats(connection, type) {
  const report = await connection.getStats();
  const found = [...report.values()].find((s) => s.type === type && s.kind === 'audio');
  return { ...found, codec: report.get(found?.codecId)?.mimeType };
}

/** By name: { sent, received }. */
async function stats() {
  return Object.fromEntries(await Promise.all([...calls].map(async ([name, { sender, receiver }]) => [
    name, { sent: await audioStats(sender, 'outbound-rtp'), received: await audioStats(receiver, 'inbound-rtp') }])));
}

async function untilAllHear({ seconds }) {
  for (const end = performance.now() + seconds * 1000; ; await pause(500)) {
    const deaf = Object.entries(await stats())
      .filter(([, { received }]) => !received.totalSamplesReceived || !received.packetsReceived);
    if (deaf.length === 0) {
      return;
    }
    if (performance.now() > end) {
      throw new Error(`no audio after ${seconds} s: ${JSON.stringify(deaf)}`);
    }
  }
}

async function statsAfter({ seconds }) {
  await pause(seconds * 1000);
  return stats();
}

function ice({ name, leg }) {
  const { signalingState, ufrags, history } = calls.get(name)[leg];
  return { open: signalingState !== 'closed', ufrags: [...ufrags], history };
}

window.audio = { useMicrophone, ice, speak, callThroughNode, offerDirectly, connectDirectly, untilAllHear, statsAfter };
