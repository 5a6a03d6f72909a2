// What the browser tests drive: one participant per page, through sora-js-sdk.

import Sora from '/sora.js';
import { invert, protect } from '/encrypted.mjs';
import { takePauses, watchPauses } from '/pauses.mjs';

let connection = null;
// Others who came in from this page.
const visitors = [];
// Those of them who talk: { talker, heard }, with what each other one said, in the order in which it came.
const crowd = [];
let local = null;
let turn = {};
let turnOver = null;
let turnAt = null;
// An address that nothing gets through to.
let walled = null;
// A codec that this browser does not know, whatever it says itself.
let lacking = null;
// An encoder that makes no key frames any more once it is told so.
let faulty = false;
let encoder = null;
const FAULTY_ENCODER = `let whole = true;
onmessage = () => { whole = false; };
onrtctransform = ({ transformer: { readable, writable } }) => readable.pipeThrough(new TransformStream({
  transform: (frame, out) => { if (whole || frame.type !== 'key') out.enqueue(frame); },
})).pipeTo(writable);`;
const streams = new Map();
const notifications = [];
const pushes = [];
const offers = [];
// How each message of the server came: its type and 'websocket' or 'datachannel'.
const ways = [];
// What others said by data channel, as the SDK told it, and as it came: { label, data }.
const told = [];
const came = [];
let closed = null;
const reOffers = { count: 0 };
const frames = new Map();

// A timer that comes late tells how long the page itself stood because the machine was busy.
const TICK = 50;
let stood = 0;
let ticked = performance.now();
setInterval(() => {
  stood = stoodSoFar();
  ticked = performance.now();
}, TICK);

function stoodSoFar() {
  const late = performance.now() - ticked - TICK;
  return stood + (late > TICK ? late : 0);
}

// A test may lead TURN through a relay of its own: { "host:port of the node": "host:port of the relay" }.
const Native = window.RTCPeerConnection;
window.RTCPeerConnection = class extends Native {
  // The candidates of its first offer, and the policy that the node has asked for.
  #first = null;
  #policy;

  constructor(configuration, ...rest) {
    super(redirected(configuration), ...rest);
    this.#policy = configuration?.iceTransportPolicy ?? 'all';
    this.addEventListener('datachannel', ({ channel }) => {
      channel.addEventListener('message', ({ data }) => channel.label.startsWith('#') && came.push({ label: channel.label, data }));
    });
  }

  createAnswer(...rest) {
    // By a browser that is told so later, the transform is not used.
    const sender = faulty && this.getSenders().find(({ track }) => track?.kind === 'video');
    if (sender && !sender.transform) {
      encoder = new Worker(URL.createObjectURL(new Blob([FAULTY_ENCODER])));
      sender.transform = new RTCRtpScriptTransform(encoder);
    }
    return super.createAnswer(...rest);
  }

  setRemoteDescription({ type, sdp: told }) {
    const sdp = told.replace(/^a=candidate:.*\r\n/gm, (line) => (line.includes(` ${walled} `) ? '' : line));
    const offer = turnOver && !isLed() ? this.#narrowed(sdp) : sdp;
    return super.setRemoteDescription({ type, sdp: lacking ? offer.replaceAll(` ${lacking}/`, ' none/') : offer });
  }

  // TURN needs the UDP candidate of its own node, so there only the policy keeps the browser from going straight. Of the candidates of
  // another node it gets those that its network lets through.
  #narrowed(sdp) {
    const candidates = String(sdp.match(/^a=candidate:.*/gm));
    this.#first ??= candidates;
    const moved = candidates !== this.#first;
    const iceTransportPolicy = moved ? this.#policy : 'relay';
    if (this.getConfiguration().iceTransportPolicy !== iceTransportPolicy) {
      this.setConfiguration({ ...this.getConfiguration(), iceTransportPolicy });
    }
    return moved ? sdp.replace(/^a=candidate:\S+ \d+ (\S+) .*\r\n/gm, (line, protocol) => (protocol === turnOver ? line : '')) : sdp;
  }
};

/** What the network lets through to connections that are made from now on. */
function narrow(options) {
  turn = options.turn ?? {};
  turnOver = options.turnOver;
  turnAt = options.turnAt;
}

// Whether everything is to go through certain TURN servers.
function isLed() {
  return Boolean(turnAt) || Object.keys(turn).length > 0;
}

function redirected(configuration) {
  if (!configuration?.iceServers) {
    return configuration;
  }
  const chosen = (url) => (!turnOver || url.endsWith(`transport=${turnOver}`)) && (!turnAt || url.startsWith(`turn:${turnAt}:`));
  const other = (url) => url.replace(/^turn:([^?]+)/, (whole, address) => {
    if (!turn[address]) {
      throw new Error(`no relay in front of ${address}`);
    }
    return `turn:${turn[address]}`;
  });
  const lead = (urls) => (Object.keys(turn).length === 0 ? urls : urls.filter((url) => url.endsWith('udp')).map(other));
  const policy = (turnOver || isLed()) && { iceTransportPolicy: 'relay' };
  return { ...configuration, ...policy, iceServers: configuration.iceServers.map((s) => ({ ...s, urls: lead([s.urls].flat().filter(chosen)) })) };
}

// Noise makes an encoder spend whatever it may.
function noise(width, height, fps) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { alpha: false });
  const cell = 16;
  setInterval(() => {
    for (let y = 0; y < height; y += cell) {
      for (let x = 0; x < width; x += cell) {
        context.fillStyle = `hsl(${Math.random() * 360} 60% ${30 + Math.random() * 40}%)`;
        context.fillRect(x, y, cell, cell);
      }
    }
  }, 1000 / fps);
  return canvas.captureStream(fps).getVideoTracks()[0];
}

// On film grain, too, but it can do with little.
function grain(width, height, fps) {
  const canvases = Array.from({ length: 8 }, () => Object.assign(document.createElement('canvas'), { width, height }));
  const contexts = canvases.map((canvas) => canvas.getContext('2d', { alpha: false }));
  contexts.forEach((context) => {
    const image = context.createImageData(width, height);
    for (let at = 0; at < image.data.length; at += 4) {
      image.data.fill(128 + 60 * (Math.random() - 0.5), at, at + 3);
      image.data[at + 3] = 255;
    }
    context.putImageData(image, 0, 0);
  });
  const [canvas, ...others] = canvases;
  setInterval(() => contexts[0].drawImage(others[Math.floor(others.length * Math.random())], 0, 0), 1000 / fps);
  return canvas.captureStream(fps).getVideoTracks()[0];
}

// Somebody draws, until told to stop.
let drawing = 0;
function board(width, height, fps, strokes = 5) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { alpha: false });
  drawing = setInterval(() => {
    context.fillStyle = `hsl(${Math.random() * 360} 60% 50%)`;
    context.fillRect(Math.random() * width, Math.random() * height, 20, 20);
  }, 1000 / strokes);
  return canvas.captureStream().getVideoTracks()[0];
}

function stopDrawing() {
  clearInterval(drawing);
}

// How many milliseconds after its beep each white picture was painted: sound has a clock of its own, which no busy page delays.
const flashesLate = [];

// Once a second a white picture and a beep at the same moment.
function flash(width, height, fps) {
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { alpha: false });
  const [video] = context.canvas.captureStream(0).getVideoTracks();
  const audio = new AudioContext();
  const out = audio.createMediaStreamDestination();
  const volume = new GainNode(audio, { gain: 0 });
  const tone = new OscillatorNode(audio, { frequency: 880 });
  tone.connect(volume).connect(out);
  tone.start();
  let white = false;
  const paint = (colour) => {
    if (colour === 'white' && !white) {
      flashesLate.push(((performance.now() + 500) % 1000) - 500);
    }
    white = colour === 'white';
    context.fillStyle = colour;
    context.fillRect(0, 0, width, height);
    video.requestFrame(); // by itself it would come up to a frame later
  };
  const next = () => {
    const wait = 1000 - (performance.now() % 1000);
    const at = audio.currentTime + wait / 1000;
    volume.gain.setValueAtTime(1, at);
    volume.gain.setValueAtTime(0, at + 0.2);
    setTimeout(() => { paint('white'); setTimeout(next, 300); }, wait);
  };
  setInterval(() => paint(performance.now() % 1000 < 200 ? 'white' : `hsl(${performance.now() / 50} 50% 20%)`), 1000 / fps);
  next();
  return [video, out.stream.getAudioTracks()[0]];
}

// Something like a voice, which says nothing until it is told to speak.
let speech = null;
function voice() {
  const audio = new AudioContext();
  const out = audio.createMediaStreamDestination();
  speech = { audio, volume: new GainNode(audio, { gain: 0 }) };
  const syllables = new GainNode(audio, { gain: 0.5 });
  const pace = new OscillatorNode(audio, { frequency: 4 });
  pace.connect(new GainNode(audio, { gain: 0.4 })).connect(syllables.gain);
  pace.start();
  for (const [frequency, gain] of [[140, 0.5], [560, 0.3], [1400, 0.2]]) {
    const tone = new OscillatorNode(audio, { type: 'sawtooth', frequency });
    tone.connect(new GainNode(audio, { gain })).connect(syllables);
    tone.start();
  }
  syllables.connect(speech.volume).connect(out);
  return out.stream.getAudioTracks()[0];
}

/** Says something for a while. */
async function speak({ milliseconds }) {
  const { audio, volume } = speech;
  volume.gain.setValueAtTime(0.8, audio.currentTime);
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
  volume.gain.setValueAtTime(0, audio.currentTime);
}

// Processing the fake microphone takes a quarter of a call's CPU time, so only runs that judge quality keep it.
const RAW_AUDIO = { echoCancellation: false, noiseSuppression: false, autoGainControl: false, channelCount: 1 };

async function source({ audio, rawAudio, video, picture, width, height, fps, strokes, speaks }) {
  if (speaks) {
    const stream = await source({ audio: false, video, picture, width, height, fps });
    stream.addTrack(voice());
    return stream;
  }
  if (picture === 'flash') {
    return new MediaStream(flash(width, height, fps));
  }
  const paint = video && { noise, grain, board }[picture];
  const stream = audio || (video && !paint)
    ? await navigator.mediaDevices.getUserMedia({ audio: audio && rawAudio ? RAW_AUDIO : audio, video: video && !paint && { width, height, frameRate: fps } })
    : new MediaStream();
  if (paint) {
    stream.addTrack(paint(width, height, fps, strokes));
  }
  return stream;
}

function show(stream) {
  let element = document.getElementById(stream.id);
  if (!element) {
    element = Object.assign(document.createElement('video'), { id: stream.id, autoplay: true, playsInline: true });
    element.width = 160;
    document.body.append(element);
    frames.set(stream.id, { last: 0, stood: 0, longestGap: 0 });
    const onFrame = (now) => {
      const seen = frames.get(stream.id);
      const stoodNow = stoodSoFar();
      if (seen.last !== 0) {
        seen.longestGap = Math.max(seen.longestGap, now - seen.last - (stoodNow - seen.stood));
      }
      Object.assign(seen, { last: now, stood: stoodNow });
      element.requestVideoFrameCallback(onFrame);
    };
    element.requestVideoFrameCallback(onFrame);
  }
  element.srcObject = stream;
  streams.set(stream.id, stream);
}

function onRemoveTrack(stream) {
  if (stream.getTracks().length === 0) {
    streams.delete(stream.id);
    document.getElementById(stream.id)?.remove();
  }
}

async function newConnection(options) {
  const { audio, video } = options;
  const { default: sdk } = options.sdk ? await import(options.sdk) : { default: Sora };
  const wanted = { audio, video, clientId: options.clientId, signalingNotifyMetadata: options.metadata, simulcast: options.simulcast, spotlight: options.spotlight,
    simulcastRequestRid: options.simulcastRequestRid,
    audioStreamingLanguageCode: options.language,
    dataChannelSignaling: options.dataChannelSignaling, ignoreDisconnectWebSocket: options.ignoreDisconnectWebSocket,
    // By default the SDK gives a node 3 s to accept its WebSocket.
    signalingCandidateTimeout: 60_000,
    dataChannels: options.messages };
  if (options.role !== 'recvonly' && video) {
    Object.assign(wanted, options.codec && { videoCodecType: options.codec }, options.bitrate && { videoBitRate: options.bitrate });
  }
  return sdk.connection(options.urls)[options.role](options.channel, options.authMetadata ?? null, wanted);
}

/** Lets one more person try to come in, who sends nothing; what becomes of it is for others to tell. */
async function attempt(options) {
  const visitor = await newConnection(options);
  visitors.push(visitor);
  visitor.connect().catch((error) => console.log(`attempt: ${error.message}`));
}

async function join(options) {
  narrow(options);
  lacking = options.lacking;
  faulty = options.faulty;
  notifications.length = 0;
  pushes.length = 0;
  offers.length = 0;
  ways.length = 0;
  told.length = 0;
  came.length = 0;
  closed = null;
  streams.clear();
  reOffers.count = 0;
  frames.clear();
  document.body.replaceChildren();
  connection = await newConnection(options);
  connection.on('notify', (event, way) => {
    notifications.push(event);
    ways.push(`${event.event_type} ${way}`);
  });
  connection.on('push', (message, way) => {
    pushes.push(message);
    ways.push(`push ${way}`);
  });
  connection.on('message', ({ label, data }) => told.push({ label, data }));
  connection.on('disconnect', ({ type, title, code, reason }) => { closed = { type, title, code, reason }; });
  connection.on('track', (event) => show(event.streams[0]));
  connection.on('removetrack', (event) => onRemoveTrack(event.target));
  connection.on('signaling', (event) => {
    if (event.type === 'onmessage-re-offer') {
      reOffers.count++;
    }
    if (event.type.startsWith('onmessage-')) {
      ways.push(`${event.type.slice('onmessage-'.length)} ${event.transportType}`);
    }
    if (event.type === 'onmessage-offer') {
      offers.push(event.data);
    }
  });
  if (options.e2ee) {
    await protect(connection, options.e2ee);
  } else if (options.inverted) {
    invert(connection, (event) => show(event.streams[0]));
  }
  if (options.losesAnswer) {
    // As it happens when an answer is ready while the data channels are there and not yet open. Later none is lost.
    connection.sendReAnswer = async () => {
      delete connection.sendReAnswer;
      return ways.includes('re-offer websocket') || connection.sendReAnswer();
    };
  }
  local = ['recvonly', 'messaging'].includes(options.role) ? null : await source(options);
  const started = performance.now();
  await connection.connect(local);
  return {
    setUpMilliseconds: Math.round(performance.now() - started),
    connectionId: connection.connectionId,
    sessionId: connection.sessionId,
    contacted: connection.contactSignalingUrl,
    served: connection.connectedSignalingUrl,
  };
}

/** Why nobody lets the page in. */
async function refused(options) {
  try {
    await join(options);
  } catch (error) {
    return { message: error.message, code: error.code, reason: error.reason };
  }
  throw new Error('it was let in');
}

/** What has come by signaling; asked for again and again until it fits. */
async function heard({ condition, milliseconds }) {
  const fits = (0, eval)(condition);
  const end = performance.now() + milliseconds;
  for (;;) {
    const last = { notifications, pushes, offers, ways, closed };
    if (fits(last)) {
      return last;
    }
    if (performance.now() > end) {
      throw new Error(`not within ${milliseconds} ms: ${condition}\n${JSON.stringify(last, null, 1)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** Says so many things to the others, one after the other. */
async function say({ label, text, count, receivers }) {
  // What sendMessageToReceivers of SDK 2026.2 puts before a message; 2026.1 does not have it, and compresses the whole as that does.
  const list = receivers ? [receivers.length, ...new TextEncoder().encode(receivers.join(''))] : [];
  for (let number = 0; number < count; number++) {
    await connection.sendMessage(label, Uint8Array.from([...list, ...new TextEncoder().encode(`${text} ${number}`)]));
  }
}

/**
 * What others have said on a label, in the order in which it came, with the sender where the header has it: once there is so much of it. The SDK
 * expands compressed messages beside each other and may tell them in another order, but it has to tell the same.
 */
async function said({ label, count, milliseconds }) {
  const end = performance.now() + milliseconds;
  const of = (messages) => messages.filter((message) => message.label === label).map(({ data }) => data);
  while (of(told).length < count) {
    if (performance.now() > end) {
      throw new Error(`not within ${milliseconds} ms: ${count} messages on ${label}, but ${of(told).length}, and ${of(came).length} came`);
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  const { compress, header } = offers[0].data_channels.find((channel) => channel.label === label);
  const read = (data) => {
    const text = new TextDecoder().decode(data);
    return header?.[0].length ? `${text.slice(0, header[0].length)}: ${text.slice(header[0].length)}` : text;
  };
  const expand = (data) => new Response(new Blob([data]).stream().pipeThrough(new DecompressionStream('deflate'))).arrayBuffer();
  const texts = (await Promise.all(of(came).map((data) => (compress ? expand(data) : data)))).map(read);
  if ([...texts].sort().join() !== of(told).map(read).sort().join()) {
    throw new Error(`the SDK told ${of(told).map(read)}, but there came ${texts}`);
  }
  return texts;
}

/** Lets so many people in who exchange nothing but messages, at each of the URLs in turn, until all of them can. */
async function gather({ options, count }) {
  await Promise.all(Array.from({ length: count }, async (_, number) => {
    const talker = await newConnection({ ...options, urls: [options.urls[number % options.urls.length]] });
    const heard = {};
    talker.on('message', ({ data }) => {
      const text = new TextDecoder().decode(data);
      (heard[text.slice(0, 26)] ??= []).push(text.slice(26));
    });
    visitors.push(talker);
    crowd.push({ talker, heard });
    const switched = new Promise((resolve) => talker.on('switched', resolve));
    await talker.connect();
    await switched;
  }));
}

/** Of how many others somebody has both a picture and sound. */
async function met({ pc }) {
  const inbound = [...(await pc.getStats()).values()].filter((s) => s.type === 'inbound-rtp');
  return Math.min(inbound.filter((s) => s.framesDecoded > 0).length, inbound.filter((s) => s.kind === 'audio' && s.packetsReceived > 0).length);
}

/** Lets so many people in at the same moment, at each of the URLs in turn, until each of them sees and hears all others. */
async function meet({ options, count, milliseconds }) {
  const end = performance.now() + milliseconds;
  const shared = await source(options);
  const people = await Promise.all(Array.from({ length: count }, async (_, number) => {
    const person = await newConnection({ ...options, urls: [options.urls[number % options.urls.length]] });
    visitors.push(person);
    await person.connect(shared.clone());
    return person;
  }));
  for (;;) {
    const others = await Promise.all(people.map(met));
    if (others.every((seen) => seen === count - 1)) {
      return;
    }
    if (performance.now() > end) {
      throw new Error(`not within ${milliseconds} ms: of ${count - 1} others each has met ${others}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

/** Has all of them say so many numbers at once. Answers what each has heard of whom, as soon as that is enough; fails when nothing more comes. */
async function converse({ label, count, milliseconds }) {
  for (let number = 0; number < count; number++) {
    await Promise.all(crowd.map(({ talker }) => talker.sendMessage(label, new TextEncoder().encode(`${number}`))));
  }
  const all = crowd.length * (crowd.length - 1) * count;
  let [before, since] = [0, performance.now()];
  for (;;) {
    const came = crowd.flatMap(({ heard }) => Object.values(heard)).reduce((sum, numbers) => sum + numbers.length, 0);
    if (came >= all) {
      break;
    }
    if (came > before) {
      [before, since] = [came, performance.now()];
    }
    if (performance.now() - since > milliseconds) {
      throw new Error(`${came} of ${all} messages, and no other for ${milliseconds} ms`);
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  return Object.fromEntries(crowd.map(({ talker, heard }) => [talker.connectionId,
    Object.fromEntries(Object.entries(heard).map(([sender, numbers]) => [sender, numbers.join(' ')]))]));
}

/** Calls the server by data channel; answers its result or its error. */
async function call({ method, params }) {
  try {
    return { result: await connection.rpc(method, params) };
  } catch (error) {
    return { error: error.message };
  }
}

/** Takes everybody again; answers how many milliseconds later the first sound and the first whole picture of the only sender had come. */
async function takeAgain({ sender }) {
  const sound = async () => (await report()).inbound.find((s) => s.kind === 'audio') ?? { packetsReceived: 0 };
  const before = await sound();
  const frame = new Promise((resolve) => document.getElementById(sender).requestVideoFrameCallback((now, shown) => resolve(shown)));
  const [asked, askedOnTheClock] = [performance.now(), Date.now()];
  await connection.rpc('starling/Choose', {});
  const { receiveTime } = await frame;
  let after;
  do {
    await new Promise((resolve) => setTimeout(resolve, 200));
    after = await sound();
  } while (after.packetsReceived === before.packetsReceived);
  // Statistics are renewed too seldom to show the first packet, but one follows it every 20 ms.
  const first = after.lastPacketReceivedTimestamp - 20 * (after.packetsReceived - before.packetsReceived - 1);
  return { audio: Math.round(first - askedOnTheClock), video: Math.round(receiveTime - asked) };
}

/**
 * Asks for another simulcast encoding every second, in such an order that each comes after each other one. Answers how often, and for how
 * long at most no frame of the sender was decoded.
 */
async function change({ sender, method, milliseconds }) {
  const rids = ['r0', 'r1', 'r2', 'r1', 'r0', 'r2'];
  const end = performance.now() + milliseconds;
  const answer = { changes: 0, stillMilliseconds: 0, frames: 0, sizes: [] };
  let next = performance.now();
  let grown = next;
  while (performance.now() < end) {
    if (performance.now() >= next) {
      next += 1000;
      await connection.rpc(method, { rid: rids[answer.changes++ % rids.length] });
    }
    const { inbound } = await report();
    const { framesDecoded, frameWidth } = inbound.find((s) => s.kind === 'video' && s.participant === sender);
    const now = performance.now();
    answer.stillMilliseconds = Math.max(answer.stillMilliseconds, now - grown);
    if (framesDecoded > answer.frames) {
      grown = now;
      answer.frames = framesDecoded;
    }
    if (!answer.sizes.includes(frameWidth)) {
      answer.sizes.push(frameWidth);
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  return answer;
}

/** Joins as a page does whose node has died: again and again, until somebody serves it. */
async function rejoin({ options, milliseconds }) {
  const started = performance.now();
  for (;;) {
    try {
      return { ...(await join(options)), milliseconds: Math.round(performance.now() - started) };
    } catch (error) {
      if (performance.now() - started > milliseconds) {
        throw new Error(`nobody served within ${milliseconds} ms: ${error.message}`);
      }
      await new Promise((resolve) => setTimeout(resolve, 250));
    }
  }
}

function senderOf(kind) {
  return connection.pc.getSenders().find(({ track }) => track?.kind === kind);
}

/** Sends nothing of this kind for a while, as applications do whose user switches the camera off. */
async function pause({ kind, milliseconds }) {
  const sender = senderOf(kind);
  const { track } = sender;
  await sender.replaceTrack(null);
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
  await sender.replaceTrack(track);
}

/** Says a number to the others every 20 ms from now on. */
let counted = 0;
let counting = 0;
function count({ label }) {
  counting = setInterval(() => connection.sendMessage(label, new TextEncoder().encode(`${counted++}`)), 20);
}

/** Answers how many it has said. */
function stopCounting() {
  clearInterval(counting);
  return counted;
}

/** Sends these simulcast encodings, and no other. */
async function activate({ rids }) {
  const sender = senderOf('video');
  const parameters = sender.getParameters();
  parameters.encodings.forEach((encoding) => { encoding.active = rids.includes(encoding.rid); });
  await sender.setParameters(parameters);
}

/** From now on the video has no key frame, however often somebody asks for one. */
function makeNoKeyFrames() {
  encoder.postMessage('no key frames');
}

async function leave() {
  await Promise.all([connection, ...visitors.splice(0)].map((c) => c?.disconnect()));
  local?.getTracks().forEach((track) => track.stop());
  local = null;
}

// The stream id of the section a received stream belongs to: Firefox's statistics do not carry the track id.
function streamIdOf(mid) {
  const section = connection.pc.remoteDescription?.sdp.split(/^m=/m).find((s) => s.includes(`a=mid:${mid}\r\n`));
  return section && /^a=msid:(\S+)/m.exec(section)?.[1];
}

function transportOf(report) {
  const stats = [...report.values()];
  const transport = stats.find((s) => s.type === 'transport') ?? {};
  const pair = report.get(transport.selectedCandidatePairId)
    ?? stats.find((s) => s.type === 'candidate-pair' && s.nominated && s.state === 'succeeded');
  const [from, to] = [pair && report.get(pair.localCandidateId), pair && report.get(pair.remoteCandidateId)];
  return pair && {
    from: from.candidateType, relayProtocol: from.relayProtocol, url: from.url, base: `${from.relatedAddress}:${from.relatedPort}`,
    to: to.candidateType, address: to.address, dtls: transport.dtlsState, srtp: transport.srtpCipher, sent: pair.bytesSent, received: pair.bytesReceived,
  };
}

/** Everything the tests look at, as one plain object. */
async function report() {
  const stats = await connection.pc.getStats();
  const rtp = [...stats.values()].filter((s) => s.type === 'inbound-rtp' || s.type === 'outbound-rtp').map((s) => ({
    ...s,
    codec: stats.get(s.codecId)?.mimeType.split('/')[1],
    participant: s.type === 'inbound-rtp' ? streamIdOf(s.mid) : undefined,
    remote: stats.get(s.remoteId),
  }));
  return {
    state: connection.pc.connectionState,
    relays: [...stats.values()].filter((s) => s.type === 'local-candidate' && s.candidateType === 'relay').map((s) => s.relayProtocol),
    now: performance.now(),
    streams: [...streams.keys()],
    notifications,
    reOffers: reOffers.count,
    sending: connection.pc.getTransceivers().filter((t) => t.currentDirection === 'sendonly').map((t) => t.receiver.track.kind),
    sections: (connection.pc.remoteDescription?.sdp.match(/^m=/gm) ?? []).length,
    outbound: rtp.filter((s) => s.type === 'outbound-rtp'),
    inbound: rtp.filter((s) => s.type === 'inbound-rtp'),
    frames: Object.fromEntries(frames),
    flashesLate,
    captured: connection.pc.getReceivers().flatMap((r) => r.getSynchronizationSources()).map((s) => s.captureTimestamp).filter(Boolean),
    made: [...stats.values()].find((s) => s.type === 'media-source' && s.kind === 'video')?.frames,
    transport: transportOf(stats),
  };
}

/** Somebody's picture as a line, for whoever reads why a test failed. */
function picture({ participant, frameWidth, frameHeight, framesDecoded, packetsReceived, pliCount }) {
  return `${participant}: ${frameWidth}x${frameHeight}, ${framesDecoded} frames of ${packetsReceived} packets, asked for ${pliCount} key frames`;
}

/** Asks again and again until the report fits; the error after the time is up shows the last one, pictures first. */
async function until({ condition, milliseconds }) {
  const fits = (0, eval)(condition);
  const end = performance.now() + milliseconds;
  for (;;) {
    const last = await report();
    const found = fits(last);
    if (found) {
      return { ...last, found };
    }
    if (performance.now() > end) {
      const pictures = last.inbound.filter((s) => s.kind === 'video').map(picture).join('\n');
      throw new Error(`not within ${milliseconds} ms: ${condition}\n${pictures}\n${JSON.stringify(last, null, 1)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

/** So many reports, with a second between two of them. */
async function watch({ count }) {
  const reports = [await report()];
  while (reports.length < count) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    reports.push(await report());
  }
  return reports;
}

// What the conditions of the tests are written with.
window.decodes = (r, id, count = 10) => r.inbound.some((s) => s.kind === 'video' && s.participant === id && s.framesDecoded >= count);
window.hears = (r, id) => r.inbound.some((s) => s.kind === 'audio' && s.participant === id && s.packetsReceived > 20 && s.totalAudioEnergy > 0);
window.shows = (r, id, width, height) => r.inbound.some((s) => s.kind === 'video' && s.participant === id && s.frameWidth === width && s.frameHeight === height);
window.sends = (r, rid) => r.outbound.some((s) => s.rid === rid && s.framesSent > 5);
window.target = (r) => r.outbound.find((s) => s.kind === 'video').targetBitrate / 1000;
window.notified = (r, event, id) => r.notifications.find((n) => n.event_type === event && n.connection_id === id);

window.session = { narrow, join, speak, stopDrawing, attempt, refused, heard, say, said, gather, meet, converse, call, takeAgain, change, rejoin, pause, activate, senderOf, makeNoKeyFrames, leave, report, until, watch,
  count, stopCounting, takePauses, wallOff: (host) => { walled = host; }, watchPauses: () => watchPauses(() => connection.pc) };
