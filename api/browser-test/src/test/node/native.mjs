// The client matrix's model: real libwebrtc under a model of the Sora C++ SDK's signaling (src/sora_signaling.cpp, 2026.2).
// It plays Momo, Flutter and the browsers' peers. scripts/bench/networks needs it for direct calls, which Sora's SDKs cannot make.
// Like that SDK, it ignores iceTransportPolicy, applies offers unchanged, drops its WebSocket without a Close frame after `switched`, and
// ends with the Close frame or with its last data channel, whichever comes first.

import { createRequire } from 'node:module';
import { deflateSync, inflateSync } from 'node:zlib';
import { clientsOf, statsOf, withNoise } from '../resources/page/matrix/clients.mjs';
import { COLUMNS, ROWS, measuredClientsOf, nextCells } from '../resources/page/matrix/measured.mjs';

const load = createRequire(`${process.argv[2]}/`);
const WebSocket = load('ws');
const { MediaStream, RTCPeerConnection, nonstandard: { RTCAudioSource, RTCVideoSink, RTCVideoSource } } = load('@roamhq/wrtc');

const SORA_CLIENT = 'Sora C++ SDK 2026.2.0 (00000000)';
const WAV_HEADER_BYTES = 44;
// 10 ms of 400 Hz.
const TONE = Int16Array.from({ length: 480 }, (_, i) => 8000 * Math.sin(2 * Math.PI * i / 120));

// The garbage collector must not free libwebrtc's objects while its threads still use them.
const everCreated = [];

/** Returns a stream and the timers that feed it. Its audio repeats `samples`, and `paint` fills each frame if there is `video`. */
function generate(samples, video, paint) {
  const [microphone, camera] = [new RTCAudioSource(), new RTCVideoSource()];
  let [dueMillis, position] = [performance.now(), 0];
  const timers = [setInterval(() => {
    const now = performance.now();
    for (dueMillis = Math.max(dueMillis, now - 200); dueMillis < now; dueMillis += 10) {
      const start = 480 * (position++ % Math.floor(samples.length / 480));
      microphone.onData({ sampleRate: 48_000, samples: samples.slice(start, start + 480) });
    }
  }, 20)];
  if (video) {
    const { width, height, fps } = video;
    const data = new Uint8ClampedArray(width * height * 1.5);
    timers.push(setInterval(() => camera.onFrame({ width, height, data: paint(data, video) }), 1000 / fps));
  }
  const tracks = (video ? [microphone, camera] : [microphone]).map((source) => source.createTrack());
  const stream = new MediaStream(tracks);
  everCreated.push(tracks, stream);
  return { stream, timers };
}

function paintCells(data, { width, height, changingCells }) {
  const [cells, side] = [nextCells(changingCells), height / ROWS];
  for (let i = 0; i < width * height; i += side) {
    data.fill(cells[Math.floor(i / width / side) * COLUMNS + i % width / side], i, i + side);
  }
  return data;
}

class NativeClient {
  #channels = new Map();
  #timers = [];
  #messages = Promise.resolve();

  constructor(options, observed, onConnected) {
    Object.assign(this, { options, observed, onConnected });
    this.ended = new Promise((resolve) => { this.onEnded = resolve; });
    this.#open(options.url, {});
  }

  #open(url, extra) {
    const socket = new WebSocket(url, { rejectUnauthorized: false }); // the tests' certificates are self-signed
    this.socket = socket;
    socket.on('open', () => this.#sendByWebSocket({ type: 'connect', sora_client: SORA_CLIENT, ...this.options.connect, ...extra }));
    socket.on('message', (data) => this.#enqueue(data, (reply) => this.#sendByWebSocket(reply)));
    socket.on('error', (error) => socket === this.socket && this.#end(`WebSocket failed: ${error.message}`));
    socket.on('close', (code, reason) => socket === this.socket && this.#end(`WebSocket closed: ${code} ${reason}`));
  }

  #sendByWebSocket(message) {
    this.socket?.send(JSON.stringify(message));
  }

  #sendByChannel(label, message) {
    const bytes = Buffer.from(JSON.stringify(message));
    const channel = this.#channels.get(label);
    if (channel?.readyState === 'open') {
      channel.send(new Uint8Array(this.#isCompressed(label) ? deflateSync(bytes) : bytes));
    }
  }

  #isCompressed(label) {
    return this.offer.data_channels.find((channel) => channel.label === label).compress;
  }

  #enqueue(data, reply) {
    this.#messages = this.#messages.then(() => this.observed.ended || this.#handle(JSON.parse(data), reply))
      .catch((error) => this.#end(`error: ${error.stack ?? error}`));
  }

  async #handle(message, reply) {
    switch (message.type) {
      case 'redirect':
        this.socket.close();
        this.#open(message.location, { redirect: true });
        break;
      case 'offer':
        this.offer = message;
        this.#createPeerConnection();
        await this.pc.setRemoteDescription({ type: 'offer', sdp: message.sdp });
        if (this.options.connect.role !== 'recvonly') {
          this.#addTracks(this.options);
        }
        reply({ type: 'answer', sdp: await this.#answer() });
        break;
      case 're-offer':
        this.observed.offers = (this.observed.offers ?? 0) + 1;
        await this.pc.setRemoteDescription({ type: 'offer', sdp: message.sdp });
        reply({ type: 're-answer', sdp: await this.#answer() });
        break;
      case 'ping':
        reply({ type: 'pong', stats: message.stats ? await statsOf(this.pc) : undefined });
        break;
      case 'req-stats':
        reply({ type: 'stats', reports: await statsOf(this.pc) });
        break;
      case 'switched':
        this.observed.switched = true;
        if (message.ignore_disconnect_websocket) {
          this.socket.terminate();
          this.socket = null;
        }
        break;
      case 'close':
        this.closeMessage = message;
        break;
      default:
    }
  }

  #createPeerConnection() {
    const pc = new RTCPeerConnection({ iceServers: this.offer.config.iceServers, sdpSemantics: 'unified-plan' });
    this.pc = pc;
    pc.ontrack = (event) => {
      this.observed.tracks.push(event.track.id);
      this.options.onTrack?.(event);
    };
    pc.onicecandidate = ({ candidate }) => candidate && this.#sendByWebSocket({ type: 'candidate', candidate: candidate.candidate });
    pc.onconnectionstatechange = () => {
      if (pc.connectionState === 'connected') {
        this.onConnected({ id: this.offer.connection_id, pc, ended: this.ended, leave: () => this.#leave() });
      } else if (pc.connectionState === 'failed') {
        this.#end('peer connection failed');
      }
    };
    pc.ondatachannel = ({ channel }) => {
      const { label } = channel;
      this.#channels.set(label, channel);
      channel.onmessage = ({ data }) => this.#enqueue(this.#isCompressed(label) ? inflateSync(data) : Buffer.from(data),
        (reply) => this.#sendByChannel(label, reply));
      channel.onclose = () => {
        this.#channels.delete(label);
        if (this.#channels.size === 0 && this.closeMessage) {
          this.#end(`data channels closed: ${this.closeMessage.code} ${this.closeMessage.reason}`);
        }
      };
    };
  }

  #addTracks({ stream, connect, video }) {
    const media = stream ? { stream, timers: [] } : generate(TONE, connect.video && video, (data) => withNoise(data, video.noise ** 2));
    this.#timers = media.timers;
    [, this.videoSender] = media.stream.getTracks().map((track) => this.pc.addTrack(track, media.stream));
  }

  async #answer() {
    if (this.videoSender && this.offer.simulcast && this.offer.encodings) {
      const parameters = this.videoSender.getParameters();
      parameters.encodings = this.offer.encodings.map((encoding, i) => ({ ...parameters.encodings[i], ...encoding }));
      // The SDK ignores the result, too.
      await this.videoSender.setParameters(parameters).catch((error) => { this.observed.encodingsError = error.message; });
    }
    const answer = await this.pc.createAnswer();
    await this.pc.setLocalDescription(answer);
    return answer.sdp;
  }

  /** Waits up to 5 s for the server to close the connection. */
  async #leave() {
    if (this.observed.ended) {
      return;
    }
    this.closeMessage = { type: 'disconnect', reason: 'NO-ERROR' };
    if (this.observed.switched) {
      this.#sendByChannel('signaling', this.closeMessage);
    } else {
      this.#sendByWebSocket(this.closeMessage);
    }
    this.#timers.push(setTimeout(() => this.#end('left'), 5000));
    await this.ended;
  }

  #end(reason) {
    if (this.observed.ended) {
      return;
    }
    this.observed.ended = reason;
    this.#timers.forEach(clearInterval);
    this.socket?.terminate();
    this.pc?.close();
    this.onEnded(new Error(reason));
  }
}

const connect = (options, observed) => new Promise((resolve, reject) => {
  const client = new NativeClient(options, observed, resolve);
  client.ended.then(reject);
  everCreated.push(client);
});

export const clients = {
  ...clientsOf(connect),
  ...measuredClientsOf({
    RTCPeerConnection,
    connect,
    capture: async ({ speech, video }) => generate(new Int16Array(await (await fetch(speech)).arrayBuffer(), WAV_HEADER_BYTES), video, paintCells).stream,
    play() {},
    watchFrames: (track, onFrame) => everCreated.push(Object.assign(new RTCVideoSink(track), { onframe: ({ frame }) => onFrame(frame.width) })),
  }),
};
