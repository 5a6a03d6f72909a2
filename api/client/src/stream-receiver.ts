import { ignore, notConnected, StarlingError } from './errors.js';
import type { Participant } from './participant.js';
import type { Room } from './room.js';
import { ABORT, CANCEL, CHUNK_BYTES, DATA, GAP, isValid, OPEN, onPacket, type Packet, POLL, READ, STALL_MS, type StreamInfo, sendPacket, WINDOW_BYTES } from './stream-packets.js';

const DEFAULT_MAX_BYTES = 100_000_000;
const MAX_STREAMS = 64;
const MAX_STREAMS_OF_SENDER = 16;
/** An ended stream counts for this long, which limits how many a sender can begin in a second. Polls are answered at this rate too. */
const REST_MS = 500;
const REPORT_BYTES = WINDOW_BYTES / 4;

export interface IncomingStream extends StreamInfo {
  from: Participant | undefined;
  /** Read it or cancel it: the sender gives up on a recipient that reads nothing for 30 s. */
  readable: ReadableStream<Uint8Array>;
  /** Reads all of it. The blob has the type `application/octet-stream`, so that a link to it cannot run the sender's HTML. */
  blob(onProgress?: (bytes: number, size: number) => void): Promise<Blob>;
}

const receiving = new WeakSet<Room>();

/** Accepts the streams that others send to this client, up to `maxBytes` each. Returns a function that stops that, and cancels those that run. */
export function receiveStreams(room: Room, listener: (stream: IncomingStream) => void, { maxBytes = DEFAULT_MAX_BYTES } = {}): () => void {
  if (receiving.has(room)) {
    throw new StarlingError('invalid-call', 'receiveStreams() was called twice for one room (expected: one listener, which looks at the topic)');
  }
  receiving.add(room);
  const receptions = new Map<string, Reception>();
  const endAll = (error: StarlingError) => receptions.forEach((reception) => reception.end(error));
  const stops = [
    room.on('stateChanged', () => room.state !== 'connected' && endAll(notConnected())),
    onPacket(room, (connectionId, packet) => {
      const key = `${connectionId}/${packet.stream}`;
      if (receptions.has(key) || packet.kind !== OPEN) {
        return receptions.get(key)?.onPacket(packet);
      }
      receptions.forEach((reception, each) => performance.now() > reception.endMs + REST_MS && receptions.delete(each));
      const info = readInfo(packet.payload);
      // The sender repeats the packet for some seconds.
      if (!info || info.size > maxBytes || receptions.size >= MAX_STREAMS || [...receptions.keys()].filter((each) => each.startsWith(connectionId)).length >= MAX_STREAMS_OF_SENDER) {
        return;
      }
      const reception = new Reception(info.size, (kind, offset) => void sendPacket(room, [{ connectionId }], { kind, stream: packet.stream, offset }).catch(ignore));
      receptions.set(key, reception);
      const { readable } = reception;
      const from = room.participants.find((participant) => participant.connectionId === connectionId);
      listener({ ...info, from, readable, blob: (onProgress) => readAll(readable, info.size, onProgress) });
    }),
  ];
  return () => {
    if (stops.length > 0) {
      stops.splice(0).forEach((stop) => stop());
      receiving.delete(room);
      endAll(new StarlingError('aborted', 'this client has stopped receiving streams'));
    }
  };
}

function readInfo(payload: Uint8Array): StreamInfo | undefined {
  try {
    const { name, type, topic, size } = JSON.parse(new TextDecoder().decode(payload));
    return isValid({ name, type, topic, size }) ? { name, type, topic, size } : undefined;
  } catch {
    return undefined;
  }
}

async function readAll(readable: ReadableStream<Uint8Array>, size: number, onProgress?: (bytes: number, size: number) => void): Promise<Blob> {
  const [reader, chunks] = [readable.getReader(), [] as BlobPart[]];
  let bytes = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    chunks.push(next.value as BlobPart);
    bytes += next.value.length;
    onProgress?.(bytes, size);
  }
  return new Blob(chunks, { type: 'application/octet-stream' });
}

class Reception {
  readonly readable: ReadableStream<Uint8Array>;
  endMs = Infinity;
  readonly #size: number;
  readonly #answer: (kind: number, offset: number) => void;
  readonly #chunks: Uint8Array[] = [];
  #controller!: ReadableStreamDefaultController<Uint8Array>;
  #isPulled = false;
  #received = 0;
  #read = 0;
  #polledMs = -Infinity;
  #timer: number | undefined;

  constructor(size: number, answer: (kind: number, offset: number) => void) {
    this.#size = size;
    this.#answer = answer;
    this.readable = new ReadableStream({
      start: (controller) => {
        this.#controller = controller;
      },
      pull: () => {
        this.#isPulled = true;
        this.#deliver();
      },
      cancel: () => this.end(new StarlingError('aborted', 'the stream was cancelled')),
    }, { highWaterMark: 0 });
    this.#restartTimeout();
    answer(READ, 0);
    this.#deliver();
  }

  onPacket({ kind, offset, payload }: Required<Packet>): void {
    const nowMs = performance.now();
    if (kind === ABORT) {
      this.end(new StarlingError('aborted', 'the sender has aborted the stream'));
    } else if ((kind === POLL || kind === OPEN) && nowMs >= this.#polledMs + REST_MS) {
      this.#polledMs = nowMs;
      this.#answer(this.endMs < Infinity && this.#read < this.#size ? CANCEL : READ, this.#read);
      if (offset > this.#received) {
        this.#answer(GAP, this.#received);
      }
      this.#restartTimeout();
    } else if (kind === DATA && this.endMs === Infinity && offset === this.#received && offset - this.#read < WINDOW_BYTES
      && payload.length === Math.min(CHUNK_BYTES, this.#size - offset) && payload.length > 0) {
      this.#received += payload.length;
      this.#chunks.push(payload);
      this.#restartTimeout();
      this.#deliver();
    }
  }

  /** @param error undefined if all was read */
  end(error?: StarlingError): void {
    if (this.endMs === Infinity) {
      this.endMs = performance.now();
      clearTimeout(this.#timer);
      this.#chunks.length = 0;
      if (error) {
        this.#controller.error(error);
        this.#answer(CANCEL, 0);
      } else {
        this.#controller.close();
      }
    }
  }

  #deliver(): void {
    const chunk = this.#isPulled && this.#chunks.shift();
    if (chunk) {
      this.#isPulled = false;
      this.#read += chunk.length;
      if (this.#read % REPORT_BYTES === 0 || this.#read === this.#size) {
        this.#answer(READ, this.#read);
      }
      this.#controller.enqueue(chunk);
    }
    if (this.#read === this.#size) {
      this.end();
    }
  }

  #restartTimeout(): void {
    clearTimeout(this.#timer);
    if (this.endMs === Infinity) {
      this.#timer = setTimeout(() => this.end(new StarlingError('timeout', `the sender of the stream was silent for ${STALL_MS} ms`)), STALL_MS);
    }
  }
}
