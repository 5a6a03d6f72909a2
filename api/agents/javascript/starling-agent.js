// Joins a Starling call, and listens and speaks in 16-bit mono PCM. See docs/agents.md.
import { Application, createDecoder, createEncoder } from 'libopus-wasm';
import WebSocket from 'ws';
import { Closed } from './starling-agent.cjs';

const [AUDIO, CLEAR, MARK, MESSAGE, SPEAKING] = [1, 2, 3, 4, 5];
const LIVE = 0x80;
const ID_END = 27;
const SAMPLE_RATES = [8000, 12000, 16000, 24000, 48000];
const MAX_AUDIO_EVENTS = 1000;
const MAX_EVENTS = 10_000;
const MAX_SECONDS = 120; // what a node queues
const MAX_DECODERS = 500;
const MAX_FLOAT = 8; // mixing overshoots 1 and is clipped; a larger sample has another scale
const FILE_MAGICS = ['RIFF', 'OggS', 'fLaC', 'ID3\x03', 'ID3\x04'];
const SILENT_NODE_MS = 30_000; // a node pings every second

export { Closed };

/** Joins a channel. `labels` are the data channels to use; further options are sent as fields of `connect`. */
export async function connect(url, channel, { token, sampleRate = 48000, labels = [], ...fields } = {}) {
  if (!SAMPLE_RATES.includes(sampleRate)) {
    throw new RangeError(`sampleRate ${sampleRate} (expected: ${SAMPLE_RATES.join(', ')})`);
  }
  const request = {
    type: 'connect', role: 'sendrecv', channel_id: channel, sora_client: 'Starling Agent JavaScript',
    data_channels: labels.map((label) => ({ label, direction: 'sendrecv' })), ...fields,
  };
  if (token) request.metadata = { ...request.metadata, access_token: token };
  const encoder = await createEncoder({ sampleRate, channels: 1, application: Application.Voip, bitrate: 32000 });
  const agent = new Agent(url, request, encoder);
  const answer = await agent.answer;
  if (answer.type === 'redirect') {
    if (request.redirect || (/^wss:/i.test(url) && !/^wss:/i.test(answer.location))) {
      throw new Closed(1002, `redirect to ${answer.location} (expected: only one, which keeps wss://); check cluster_signaling_url`);
    }
    return connect(answer.location, channel, { ...request, sampleRate, redirect: true });
  }
  return Object.assign(agent, { connectionId: answer.connection_id });
}

function toInt16(sample) {
  if (!(Math.abs(sample) <= MAX_FLOAT)) throw new RangeError(`float sample ${sample} (expected: -1 to 1); scale the audio, or pass an Int16Array`);
  return Math.max(-32768, Math.min(32767, Math.round(sample * 32768)));
}

/** Buffer.from() alone keeps only the low byte of each element of a typed array. */
const bytesOf = (data) => (ArrayBuffer.isView(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength) : Buffer.from(data));

/** Iterate over it for events. The iteration ends after close(), and throws Closed after any other end. */
class Agent {
  #socket;
  #encoder;
  #decoders = new Map();
  #pcm = Buffer.alloc(0);
  #events = [];
  #wake = () => {};
  #replies = new Map();
  #lastId = 0;
  #clears = [];
  #warnings = new Set();
  #closed = null;
  #left = false;

  constructor(url, request, encoder) {
    this.#encoder = encoder;
    this.answer = this.#reply(0);
    let failure = '';
    const socket = new WebSocket(url, 'starling-agent');
    const watchdog = setTimeout(() => { failure = 'the node does not answer'; socket.terminate(); }, SILENT_NODE_MS);
    this.#socket = socket
      .on('open', () => socket.send(JSON.stringify(request)))
      .on('ping', () => watchdog.refresh())
      .on('message', (data, binary) => (binary ? this.#onBinary(data) : this.#onText(JSON.parse(data))))
      .on('error', (error) => { failure ||= error.message; })
      .on('close', (code, reason) => {
        clearTimeout(watchdog);
        encoder.free();
        this.#closed = new Closed(code, failure || reason.toString());
        this.#replies.forEach(({ reject }) => reject(this.#closed));
        this.#wake();
      });
  }

  /** Queues mono PCM: an Int16Array, its bytes, or a typed array of floats from -1 to 1. Set `live` if it is produced in real time. */
  say(audio, { live = false } = {}) {
    const pcm = audio instanceof Float32Array || audio instanceof Float64Array ? Int16Array.from(audio, toInt16) : audio;
    if (!(pcm instanceof Int16Array || pcm instanceof Uint8Array)) throw new TypeError('pcm (expected: an Int16Array, a Float32Array or a Buffer)');
    if (this.#closed) throw this.#closed;
    const seconds = pcm.byteLength / 2 / this.#encoder.sampleRate;
    if (seconds > MAX_SECONDS) throw new RangeError(`${seconds} s of audio (expected: at most ${MAX_SECONDS}); await mark() between parts`);
    if (FILE_MAGICS.includes(bytesOf(pcm).toString('latin1', 0, 4))) {
      this.#warnOnce('say() got a WAV, Ogg, FLAC or MP3 file (expected: raw PCM); decode it first');
    }
    const size = 2 * this.#encoder.frameSize;
    this.#pcm = Buffer.concat([this.#pcm, bytesOf(pcm)]);
    for (; this.#pcm.length >= size; this.#pcm = this.#pcm.subarray(size)) {
      const samples = new Int16Array(new Uint8Array(this.#pcm.subarray(0, size)).buffer);
      const power = samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length / 2 ** 30;
      this.sayOpus(this.#encoder.encode(samples), Math.round(-10 * Math.log10(power)), { live });
    }
  }

  /** Queues one Opus packet. `level` is in -dBov, from 0 (loudest) to 127. */
  sayOpus(packet, level, { live = false } = {}) {
    this.#send(Buffer.of(AUDIO, Math.min(Math.abs(level), 127) | (live ? LIVE : 0)), packet);
  }

  /** Ends an utterance. Resolves to true when it has been played, or to false if it was cleared, muted or partly skipped. */
  mark() {
    this.say(Buffer.alloc(4 * this.#encoder.frameSize - this.#pcm.length)); // also pushes the encoder's lookahead out
    const id = Buffer.alloc(4);
    id.writeUInt32BE(++this.#lastId);
    this.#send(Buffer.of(MARK), id);
    return this.#reply(this.#lastId);
  }

  /** Stops speaking. Resolves to the milliseconds of audio that were dropped. */
  clear() {
    this.#send(Buffer.of(CLEAR));
    this.#pcm = Buffer.alloc(0);
    this.#encoder.encode(new Int16Array(this.#encoder.frameSize)); // or its lookahead would begin the next utterance
    this.#clears.push(++this.#lastId);
    return this.#reply(this.#lastId);
  }

  /** Sends a string or bytes on a data channel. */
  send(label, data) {
    this.#send(Buffer.of(MESSAGE, Buffer.byteLength(label)), Buffer.from(label), bytesOf(data));
  }

  /** Calls a JSON-RPC method, such as starling/Choose. */
  async call(method, params = {}) {
    if (this.#closed) throw this.#closed;
    this.#socket.send(JSON.stringify({ jsonrpc: '2.0', id: ++this.#lastId, method, params }));
    const { result, error } = await this.#reply(this.#lastId);
    if (error) throw new Error(`${method}: ${error.message}`);
    return result;
  }

  /** Leaves at once. Await mark() first to finish speaking. */
  close() {
    this.#left = true;
    this.#socket.send('{"type":"disconnect"}');
    this.#socket.close();
  }

  async* [Symbol.asyncIterator]() {
    try {
      while (!this.#left) {
        const event = this.#events.shift();
        if (!event && this.#closed) throw this.#closed;
        if (!event) await new Promise((resolve) => { this.#wake = resolve; });
        else if (event.type !== 'audio' || await this.#decode(event)) yield event;
      }
    } finally {
      this.#decoders.forEach((decoder) => decoder.free());
      this.#decoders.clear();
    }
  }

  /** Returns false for a damaged packet: no participant may end the agent by sending one. */
  async #decode(event) {
    const decoder = this.#decoders.get(event.speaker) ?? await createDecoder({ sampleRate: this.#encoder.sampleRate, channels: 1 });
    this.#decoders.delete(event.speaker);
    this.#decoders.set(event.speaker, decoder);
    if (this.#decoders.size > MAX_DECODERS) {
      const [[speaker, oldest]] = this.#decoders;
      this.#decoders.delete(speaker);
      oldest.free();
    }
    try {
      event.pcm = decoder.decode(event.opus);
      return true;
    } catch {
      this.#warnOnce('dropping audio that is not valid Opus; check whether a participant encrypts it');
      return false;
    }
  }

  #warnOnce(text) {
    if (!this.#warnings.has(text)) process.emitWarning(text);
    this.#warnings.add(text);
  }

  #send(...parts) {
    if (this.#closed) throw this.#closed;
    this.#socket.send(Buffer.concat(parts));
  }

  #reply(id) {
    const reply = new Promise((resolve, reject) => { this.#replies.set(id, { resolve, reject }); });
    reply.catch(() => {}); // the caller need not await it
    return reply;
  }

  #resolve(id, value) {
    this.#replies.get(id)?.resolve(value);
    this.#replies.delete(id);
  }

  #onText(message) {
    if (message.jsonrpc) this.#resolve(message.id, message);
    else if (this.#replies.has(0)) this.#resolve(0, message);
    else this.#emit(message);
  }

  #onBinary(frame) {
    const [type, from, body] = [frame[0], frame.toString('ascii', 1, ID_END), frame.subarray(ID_END)];
    if (type === CLEAR) {
      this.#resolve(this.#clears.shift(), frame.readUInt32BE(1));
    } else if (type === MARK) {
      this.#resolve(frame.readUInt32BE(1), frame[5] === 1);
    } else if (type === SPEAKING) {
      this.#emit({ type: 'speaking', speaker: from, speaking: body[0] === 1 });
    } else if (type === MESSAGE) {
      this.#emit({ type: 'message', sender: from, label: body.toString('utf8', 1, 1 + body[0]), data: body.subarray(1 + body[0]) });
    } else if (type === AUDIO && this.#events.length < MAX_AUDIO_EVENTS) {
      this.#emit({ type: 'audio', speaker: from, timestamp: body.readUInt32BE(0), level: body[4], opus: body.subarray(5) });
    }
  }

  #emit(event) {
    if (this.#events.push(event) > MAX_EVENTS) this.#events.shift();
    if (this.#events.length === MAX_AUDIO_EVENTS) {
      this.#warnOnce(`dropping incoming audio: ${MAX_AUDIO_EVENTS} events are unread; iterate faster, or use the role sendonly`);
    }
    this.#wake();
  }
}
