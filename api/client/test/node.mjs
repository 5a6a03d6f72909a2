// A fake node behind the real SDK: its WebSocket and peer connection. Each step of connecting takes some virtual time.

import assert from 'node:assert/strict';
import nodeTest from 'node:test';
import { Room } from '../dist/index.js';
import { advance, delay, leaks, Resource, reset, world } from './browser.mjs';

const STEP_MS = 10;
const RIDS = ['r0', 'r1', 'r2'];
export const OPTIONS = { url: 'ws://127.0.0.1/signaling', channel: 'test' };
export const never = () => new Promise(() => {});
export const describe = (id, client = id, metadata = {}) => ({ connection_id: id, client_id: client, metadata: { person: 'tab', ...metadata } });

class WebSocket extends Resource {
  readyState = 1;
  pongs = 0;

  constructor(url) {
    super();
    this.url = url;
    setTimeout(() => (world.isDown ? this.end('') : this.onopen()), STEP_MS);
  }

  end(reason) {
    this.close();
    this.onclose?.({ code: 4490, reason });
  }

  reply(message) {
    this.onmessage?.({ data: JSON.stringify(message) });
  }

  async send(text) {
    const message = JSON.parse(text);
    if (message.type === 'connect') {
      const count = world.connects.push(message);
      const id = world.hasLongIds ? String(count).padStart(26, 'A') : `own${count}`;
      const refusal = world.refuse?.(message);
      const channels = [{ label: 'signaling' }, { label: 'notify' }, { label: 'push' }, { label: 'rpc' }, ...(!world.noMessaging && message.data_channels) || []];
      world.sockets[id] = this;
      await delay(STEP_MS);
      await world.hold?.(this, message);
      refusal ? this.end(refusal) : this.reply({
        ...message, type: 'offer', connection_id: id, config: { id, channels }, data_channels: channels, mid: { video: 'video' }, encodings: RIDS.map((rid) => ({ rid })),
        ...world.offer,
      });
    } else if (message.type === 'answer') {
      await delay(STEP_MS);
      world.open.has(this) && this.pc.open(this);
    } else if (message.type === 'pong') {
      this.pongs++;
    } else {
      await delay(STEP_MS);
      this.end('TYPE-DISCONNECT');
    }
  }
}

class RTCPeerConnection extends Resource {
  static generateCertificate = () => delay(STEP_MS);
  connectionState = 'new';
  signalingState = 'stable';
  localDescription = {};
  channels = {};
  senders = [];
  receivers = [];
  calls = [];
  sent = [];
  createOffer = () => delay(STEP_MS).then(() => ({}));
  createAnswer = this.createOffer;
  setLocalDescription = () => {};
  setRemoteDescription = () => {};
  addTransceiver = () => {};
  getSenders = () => this.senders;
  getReceivers = () => this.receivers;
  getTransceivers = () => this.senders.map((sender) => ({ sender, mid: sender.track.kind, currentDirection: null }));
  getStats = async () => new Map([['pair', { id: 'pair', type: 'candidate-pair', bytesReceived: world.nowMs }]]);

  constructor(config) {
    super();
    this.config = config;
    Object.assign(world.sockets[config.id] ?? {}, { pc: this });
  }

  addTrack(track) {
    const sender = {
      track,
      encodings: [],
      replaceTrack: (next) => delay(world.replaceMs ?? 0).then(() => Object.assign(sender, { track: next })),
      getParameters: () => structuredClone({ encodings: sender.encodings }),
      setParameters: (parameters) => Object.assign(sender, structuredClone(parameters)),
    };
    this.senders.push(sender);
  }

  async open(socket) {
    world.node = this;
    this.connectionState = 'connected';
    this.onicecandidate?.({ candidate: null });
    await delay(3 * STEP_MS);
    for (const { label } of this.config.channels) {
      this.channels[label] = { label, readyState: 'open', close: () => {}, send: (data) => this.#receive(label, data) };
      this.ondatachannel?.({ channel: this.channels[label] });
    }
    socket.reply({ type: 'switched', ignore_disconnect_websocket: true });
    if (!world.noNotify) {
      this.notify('connection.created', { connection_id: this.config.id, data: world.present ?? [] });
    }
  }

  async #receive(label, data) {
    if (label === 'rpc') {
      const { id, method, params } = JSON.parse(data);
      this.calls.push([method, params]);
      this.push(label, { id, ...await world.answer?.(method) });
    } else if (label !== 'signaling') {
      this.sent.push(new TextDecoder().decode(data));
      world.onMessage?.(this, label, data);
    } else if (JSON.parse(data).type === 'disconnect') {
      Object.values(this.channels).forEach((channel) => channel.onclose({ currentTarget: channel }));
    }
  }

  push(label, message) {
    const target = this.channels[label];
    target.onmessage?.({ target, currentTarget: target, data: typeof message === 'string' ? message : JSON.stringify(message) });
  }

  notify = (type, fields) => this.push('notify', { event_type: type, ...fields });
  end = (reason) => this.push('signaling', { type: 'close', code: 1000, reason });
  callsOf = (name) => this.calls.filter(([method]) => method === `starling/${name}`).map(([, parameters]) => parameters);

  /** Returns the sender's stream, whose packets arrive until `isSilent` is set. */
  addTracks(id) {
    const sender = { id };
    for (const kind of ['audio', 'video']) {
      const track = { kind, label: id, readyState: 'live' };
      this.receivers.push({ track, getSynchronizationSources: () => (sender.isSilent ? [] : [{ rtpTimestamp: world.nowMs, audioLevel: sender.level }]) });
      this.ontrack({ track, streams: [sender] });
    }
    return sender;
  }

  async add(id, ...rest) {
    const sender = this.addTracks(id);
    this.notify('connection.created', describe(id, ...rest));
    await advance(0);
    return sender;
  }
}

export function newRoom(options) {
  const room = new Room({ ...OPTIONS, ...options });
  world.rooms.push(room);
  return room;
}

/** Returns the error, or undefined on success. Fails if the promise hangs. */
export async function outcome(promise, ms = 500) {
  let result = 'pending';
  promise.then(() => undefined, (error) => error).then((settled) => {
    result = settled;
  });
  await advance(ms);
  assert.notEqual(result, 'pending');
  return result;
}

export async function joined(options) {
  const room = newRoom(options);
  assert.ifError(await outcome(room.join()));
  return room;
}

export function record(room, ...names) {
  const events = [];
  names.forEach((name) => room.on(name, (event) => events.push(names.length > 1 ? name : event)));
  return events;
}

export const sent = () => world.node.senders.map(({ track }) => track.label);
export const shown = (element) => element.srcObject?.getTracks()[0].label;

/** Each test also checks that leaving releases everything. */
function register(name, body, isWebKit) {
  nodeTest(name, async () => {
    reset(isWebKit);
    Object.assign(world, { rooms: [], connects: [], sockets: {} });
    const headerExtensions = ['mid', 'rtp-stream-id', 'repaired-rtp-stream-id'].map((each) => ({ uri: `urn:ietf:params:rtp-hdrext:sdes:${each}` }));
    const codecs = ['video/VP8', 'video/H264'].map((mimeType) => ({ mimeType }));
    Object.assign(globalThis, { WebSocket, RTCPeerConnection, RTCSessionDescription: Object, RTCRtpSender: { getCapabilities: () => ({ headerExtensions, codecs }) } });
    await body();
    // The SDK lets its 3 s disconnect timer run out.
    assert.ifError(await outcome(Promise.all(world.rooms.map((room) => room.leave())), 3000));
    assert.deepEqual(leaks(), []);
  });
}

export const testWebKit = (name, body) => register(`${name} (WebKit)`, body, true);

/** Runs in a permissive browser, and under WebKit's rules. */
export function test(name, body) {
  register(name, body, false);
  testWebKit(name, body);
}
