// Joins a Starling call, and listens and speaks in 16-bit mono PCM. See docs/agents.md.
import { setTimeout as sleep } from 'node:timers/promises';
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
const [LIVE_BACKLOG_MS, LIVE_WINDOW_MS] = [240, 500]; // a node skips live audio beyond a backlog that has stood for this long
const MAX_DECODERS = 500;
const MAX_FLOAT = 8; // mixing overshoots 1 and is clipped; a larger sample has another scale
const FILE_MAGICS = ['RIFF', 'OggS', 'fLaC', 'ID3\x03', 'ID3\x04'];
const SILENT_SECONDS = 30; // a node pings every second
const RECONNECT_SILENT_SECONDS = 4;
const JOIN_SECONDS = 15; // a node waits up to 10 s for a channel's takeover
const DISCOVER_EVERY_MS = 30_000;
const MAX_DISCOVERED = 10;
const FRAME_MS = [10, 20, 40, 60, 10, 20, 40, 60, 10, 20, 40, 60, 10, 20, 10, 20]; // by configuration, RFC 6716 section 3.1
/** Another node, or a later attempt, may succeed after these close reasons. */
const TEMPORARY = ['', 'SERVER-SHUTDOWN', 'CLUSTER-NO-MAJORITY', 'CHANNEL-UNAVAILABLE', 'BLOCKED-NEW-SESSION', 'BLOCKED-NEW-CONNECTION', 'NODE-OVERLOADED',
  'REGION-UNAVAILABLE', 'SIGNALING-TIMEOUT', 'INVITATION-BUSY', 'CONNECTION-LIMIT', 'AUTH-WEBHOOK-ERROR', 'SESSION-WEBHOOK-ERROR'];

export { Closed };

/** Joins a channel. `labels` are the data channels to use; further options are sent as fields of `connect`. */
export async function connect(url, channel, { token, sampleRate = 48000, labels = [], reconnect = false, maxOfflineMs = 60_000, ...fields } = {}) {
  if (!SAMPLE_RATES.includes(sampleRate)) {
    throw new RangeError(`sampleRate ${sampleRate} (expected: ${SAMPLE_RATES.join(', ')})`);
  }
  const urls = [url].flat().map(String);
  if (!urls.length) throw new TypeError('url: an empty list (expected: one or more like wss://node-01.example.com/signaling)');
  const request = {
    type: 'connect', role: 'sendrecv', channel_id: channel, sora_client: 'Starling Agent JavaScript',
    data_channels: labels.map((label) => ({ label, direction: 'sendrecv' })), ...fields,
  };
  if (token) request.metadata = { ...request.metadata, access_token: token };
  const encoder = await createEncoder({ sampleRate, channels: 1, application: Application.Voip, bitrate: 32000 });
  if (reconnect) request.starling_resume = {};
  return Agent.join(urls, request, encoder, reconnect ? maxOfflineMs : 0);
}

const isTemporary = ({ code, reason }) => code === 1006 || TEMPORARY.includes(reason?.split(' ')[0]);
const opusMs = ([toc, count]) => (FRAME_MS[toc >> 3] ?? 2.5 * 2 ** ((toc >> 3) & 3)) * [1, 2, 2, count & 63][toc & 3];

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
  #request;
  #maxOfflineMs;
  #given;
  #discovered = [];
  #url;
  #online = false;
  #leaving = new AbortController();
  /** When the node last sent anything. */
  #heardMs = 0;
  /** For each packet: when it will have been played, its duration, and `live`. */
  #queued = [];
  /** When live audio last found no excess backlog. */
  #caughtUpMs = 0;
  #unmarked = false;
  #hasGap = false;

  static async join(urls, request, encoder, maxOfflineMs) {
    const agent = new Agent();
    [agent.#given, agent.#request, agent.#encoder, agent.#maxOfflineMs] = [urls, request, encoder, maxOfflineMs];
    await agent.#openAny().catch((error) => { throw agent.#end(error); });
    return agent;
  }

  /** Tries each node once, and the previous one last. */
  async #openAny(signal) {
    const urls = [...new Set([...this.#given, ...this.#discovered])].sort((a, b) => (a === this.#url) - (b === this.#url));
    for (const url of urls) {
      try {
        return await this.#open(url, this.#request, signal);
      } catch (error) {
        if (url === urls.at(-1) || !isTemporary(error)) throw error;
      }
    }
  }

  #open(url, request, signal) {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const socket = new WebSocket(url, 'starling-agent');
      let [failure, joined, discovery, silentSeconds] = ['', false, undefined, 0];
      let limit = this.#url ? RECONNECT_SILENT_SECONDS : SILENT_SECONDS;
      const abort = () => { failure = 'the node does not answer'; socket.terminate(); };
      // It counts its calls, so that a program that blocks the event loop does not look like a silent node.
      const watchdog = setInterval(() => ++silentSeconds > limit && abort(), 1000);
      const heard = () => { if (joined) [silentSeconds, this.#heardMs] = [0, performance.now()]; };
      const onAnswer = (answer) => {
        if (answer.type !== 'redirect') {
          [joined, limit] = [true, this.#maxOfflineMs ? RECONNECT_SILENT_SECONDS : SILENT_SECONDS];
          signal?.removeEventListener('abort', abort);
          this.#use(socket, url, answer);
          if (this.#maxOfflineMs) discovery = this.#discover(url);
          resolve();
        } else if (request.redirect || (/^wss:/i.test(url) && !/^wss:/i.test(answer.location))) {
          reject(new Closed(1002, `redirect to ${answer.location} (expected: only one, which keeps wss://); check cluster_signaling_url`));
        } else {
          resolve(this.#open(answer.location, { ...request, redirect: true }, signal));
        }
      };
      signal?.addEventListener('abort', abort);
      socket
        .on('open', () => { limit = Math.max(limit, JOIN_SECONDS); socket.send(JSON.stringify(request)); })
        .on('message', (data, binary) => {
          if (!joined) onAnswer(JSON.parse(data));
          else if (binary) this.#onBinary(data);
          else this.#onText(JSON.parse(data));
        })
        .on('message', heard)
        .on('ping', heard)
        .on('error', (error) => { failure ||= error.message; })
        .on('close', (code, reason) => {
          [watchdog, discovery].forEach(clearInterval);
          signal?.removeEventListener('abort', abort);
          if (code !== 1006) heard();
          const cause = new Closed(code, failure || reason.toString());
          if (!joined) reject(cause);
          else this.#reconnect(cause).catch((error) => this.#end(error));
        });
    });
  }

  #use(socket, url, { connection_id: connectionId, client_id: clientId }) {
    if (this.#url) {
      const unplayedMs = this.#takeUnplayedMs();
      this.#hasGap ||= this.#unmarked && unplayedMs > 0;
      this.#clears = [];
      this.#replies.forEach((_, id) => this.#resolve(id, null));
      this.#emit({ type: 'reconnected', unplayedMs });
    }
    [this.#socket, this.#url, this.#online, this.connectionId, this.clientId] = [socket, url, true, connectionId, clientId];
    if (this.#maxOfflineMs) {
      this.#request.client_id = clientId; // keeps the identity of an agent without an invitation
      this.#request.starling_resume.previous_connection_id = connectionId;
    }
  }

  /** Throws the refusal, or `cause` if no node has accepted the agent in time. */
  async #reconnect(cause) {
    this.#online = false;
    if (this.#left || !this.#maxOfflineMs || !isTemporary(cause)) throw cause;
    this.#emit({ type: 'reconnecting', code: cause.code, reason: cause.reason });
    const { signal } = this.#leaving;
    const deadline = setTimeout(() => this.#leaving.abort(), Math.min(this.#maxOfflineMs, 2 ** 31 - 1));
    try {
      for (let delayMs = 250; ; delayMs = Math.min(2 * delayMs, 2000)) {
        try {
          await sleep(delayMs * (0.25 + 0.75 * Math.random()), null, { signal });
          return await this.#openAny(signal);
        } catch (error) {
          if (signal.aborted) throw cause;
          if (!isTemporary(error)) throw error;
        }
      }
    } finally {
      clearTimeout(deadline);
    }
  }

  /** Reads the cluster's URLs until the returned timer is cleared. Earlier ones stay, because a node that is cut off reports no others. */
  #discover(url) {
    const read = async () => {
      const response = await fetch(new URL('nodes.json', url.replace(/^ws/i, 'http')), { signal: AbortSignal.timeout(1000 * RECONNECT_SILENT_SECONDS) });
      let text = '';
      for await (const chunk of response.body) if ((text += Buffer.from(chunk)).length > 2 ** 16) return;
      const found = JSON.parse(text).filter((each) => (/^wss:/i.test(url) ? /^wss:\/\/[^#]+$/ : /^wss?:\/\/[^#]+$/).test(each) && URL.canParse(each));
      this.#discovered = [...new Set([...found, ...this.#discovered])].slice(0, MAX_DISCOVERED);
    };
    const tryToRead = () => read().catch(() => {}); // a proxy may not pass this path on
    tryToRead();
    return setInterval(tryToRead, DISCOVER_EVERY_MS);
  }

  #end(error) {
    this.#encoder.free();
    this.#closed = error;
    this.#replies.forEach(({ reject }) => reject(error));
    this.#wake();
    return error;
  }

  /** Audio counts as played only if the node was heard after its time. */
  #takeUnplayedMs() {
    return Math.round(this.#queued.splice(0).reduce((sum, { endMs, ms }) => sum + (endMs > this.#heardMs ? ms : 0), 0));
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
    while (this.#queued[0]?.endMs <= this.#heardMs) this.#queued.shift();
    const nowMs = performance.now();
    const isBehind = () => this.#queued.at(-1)?.endMs > nowMs + LIVE_BACKLOG_MS;
    if (live && (!isBehind() || nowMs - this.#caughtUpMs >= LIVE_WINDOW_MS)) {
      while (isBehind() && this.#queued.at(-1).live) this.#queued.pop();
      this.#caughtUpMs = nowMs;
    }
    this.#queued.push({ endMs: Math.max(nowMs, this.#queued.at(-1)?.endMs ?? 0) + opusMs(packet), ms: opusMs(packet), live });
    this.#unmarked = true;
  }

  /** Ends an utterance. Resolves to true when it has been played, or to false if it was cleared, muted, or partly skipped or lost. */
  mark() {
    this.say(Buffer.alloc(4 * this.#encoder.frameSize - this.#pcm.length)); // also pushes the encoder's lookahead out
    const id = Buffer.alloc(4);
    id.writeUInt32BE(++this.#lastId);
    this.#send(Buffer.of(MARK), id);
    const hasGap = this.#hasGap;
    this.#hasGap = this.#unmarked = false;
    return this.#reply(this.#lastId, (played) => played === true && !hasGap);
  }

  /** Stops speaking. Resolves to the milliseconds of audio that were dropped. */
  clear() {
    this.#send(Buffer.of(CLEAR));
    this.#pcm = Buffer.alloc(0);
    this.#encoder.encode(new Int16Array(this.#encoder.frameSize)); // or its lookahead would begin the next utterance
    this.#clears.push(++this.#lastId);
    this.#hasGap = this.#unmarked = false;
    const estimateMs = this.#takeUnplayedMs();
    return this.#reply(this.#lastId, (droppedMs) => droppedMs ?? estimateMs);
  }

  /** Sends a string or bytes on a data channel. Returns false, and drops the message, while the agent reconnects. */
  send(label, data) {
    return this.#send(Buffer.of(MESSAGE, Buffer.byteLength(label)), Buffer.from(label), bytesOf(data));
  }

  /** Calls a JSON-RPC method, such as starling/Choose. */
  async call(method, params = {}) {
    if (this.#closed) throw this.#closed;
    const id = ++this.#lastId;
    if (this.#online) this.#socket.send(JSON.stringify({ jsonrpc: '2.0', id, method, params }));
    const { result, error } = await this.#reply(id) ?? { error: { message: 'the agent has reconnected, and the call may not have run' } };
    if (error) throw new Error(`${method}: ${error.message}`);
    return result;
  }

  /** Leaves at once. Await mark() first to finish speaking. */
  close() {
    this.#left = true;
    this.#leaving.abort();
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
    if (this.#online) this.#socket.send(Buffer.concat(parts));
    return this.#online;
  }

  /** The reply is null, after the reconnection, if the connection was lost before it. */
  #reply(id, convert) {
    const reply = new Promise((resolve, reject) => { this.#replies.set(id, { resolve, reject }); }).then(convert);
    reply.catch(() => {}); // the caller need not await it
    return reply;
  }

  #resolve(id, value) {
    this.#replies.get(id)?.resolve(value);
    this.#replies.delete(id);
  }

  #onText(message) {
    if (message.jsonrpc) this.#resolve(message.id, message);
    else if (this.#maxOfflineMs && message.starling_session_token) this.#request.starling_resume.session_token = message.starling_session_token;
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
