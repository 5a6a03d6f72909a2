import { ignore, notConnected, StarlingError, wrap } from './errors.js';
import type { Participant } from './participant.js';
import type { Room } from './room.js';
import { ABORT, CANCEL, CHUNK_BYTES, DATA, GAP, isValid, OPEN, onPacket, POLL, READ, STALL_MS, type StreamInfo, sendPacket, WINDOW_BYTES } from './stream-packets.js';

const POLL_MS = 1000;
/** Other SDKs, and pages that receive no streams, never answer. */
const ACCEPT_MS = 5000;
/** Of one stream. Each repair costs up to a window of the uplink, and a takeover needs one or two. */
const MAX_GAPS = 20;

export interface StreamOptions extends Partial<Omit<StreamInfo, 'size'>> {
  /** Default: all current participants. */
  to?: readonly Participant[];
  /** How much the slowest recipient has read. */
  onProgress?(bytes: number, size: number): void;
  signal?: AbortSignal;
}

export interface StreamResult {
  /** Their applications have read all of it. */
  delivered: Participant[];
  failed: Participant[];
}

interface Recipient {
  participant: Participant;
  connectionId: string;
  sent: number;
  /** -1 until it has accepted. */
  read: number;
  gaps: number;
  deadlineMs: number;
}

/** Sends a file or other bytes at the pace of the slowest recipient. Rejects if nobody has got them. */
export async function sendStream(room: Room, content: Blob | Uint8Array, options: StreamOptions = {}): Promise<StreamResult> {
  const blob = content instanceof Uint8Array ? new Blob([content as BlobPart]) : content;
  const { to = room.participants, name = (blob as File)?.name ?? '', type = blob?.type, topic = '' } = options;
  const info = { name, type, topic, size: blob?.size };
  if (!isValid(info) || !Array.isArray(to)) {
    throw new StarlingError('invalid-call', 'sendStream() (expected: a Blob or Uint8Array, a list of participants, and texts of at most 255 characters)');
  }
  return new Transfer(room, blob, info, to, options).run();
}

class Transfer {
  readonly #room: Room;
  readonly #blob: Blob;
  readonly #info: StreamInfo;
  readonly #options: StreamOptions;
  readonly #id = Math.floor(Math.random() * 2 ** 32);
  readonly #recipients = new Map<string, Recipient>();
  readonly #result: StreamResult = { delivered: [], failed: [] };
  readonly #startMs = performance.now();
  #error: StarlingError | undefined;
  #wake = ignore;
  #progress = 0;

  constructor(room: Room, blob: Blob, info: StreamInfo, to: readonly Participant[], options: StreamOptions) {
    this.#room = room;
    this.#blob = blob;
    this.#info = info;
    this.#options = options;
    for (const participant of to) {
      const connectionId = participant?.connectionId;
      this.#recipients.set(connectionId, { participant, connectionId, sent: 0, read: -1, gaps: 0, deadlineMs: Infinity });
    }
  }

  async run(): Promise<StreamResult> {
    const { signal } = this.#options;
    const onAbort = () => this.#fail(new StarlingError('aborted', 'the stream was aborted', signal?.reason));
    signal?.throwIfAborted();
    signal?.addEventListener('abort', onAbort);
    const timer = setInterval(() => this.#poll(), POLL_MS);
    const stops = [
      onPacket(this.#room, (connectionId, { kind, stream, offset }) => stream === this.#id && this.#onAnswer(connectionId, kind, offset)),
      this.#room.on('stateChanged', () => this.#room.state !== 'connected' && this.#fail(notConnected())),
    ];
    try {
      this.#poll();
      while (this.#recipients.size > 0 && !this.#error) {
        await this.#sendChunk();
      }
    } catch (cause) {
      this.#error = wrap('request-failed', 'the stream could not be read', cause);
    }
    clearInterval(timer);
    stops.forEach((stop) => stop());
    signal?.removeEventListener('abort', onAbort);
    if (this.#error || this.#result.delivered.length === 0) {
      this.#send([...this.#recipients.values()], ABORT, 0);
      throw this.#error ?? new StarlingError('request-failed', 'nobody has received the stream (expected: a participant that calls receiveStreams and may send messages)');
    }
    return this.#result;
  }

  /** Each chunk crosses the uplink once for all who are level. So it waits a moment for all answers, and then serves those who are behind first. */
  async #sendChunk(): Promise<void> {
    const accepted = [...this.#recipients.values()].filter(({ read }) => read >= 0);
    const offset = Math.min(...accepted.map(({ sent }) => sent));
    const due = accepted.filter(({ sent }) => sent === offset);
    const awaitsAnswers = accepted.length < this.#recipients.size && performance.now() < this.#startMs + POLL_MS;
    if (awaitsAnswers || offset >= this.#info.size || due.some(({ read }) => offset - read >= WINDOW_BYTES)) {
      return new Promise((resolve) => {
        this.#wake = resolve;
      });
    }
    const chunk = new Uint8Array(await this.#blob.slice(offset, offset + CHUNK_BYTES).arrayBuffer());
    const still = due.filter(({ sent }) => sent === offset);
    for (const recipient of still) {
      recipient.sent += chunk.length;
    }
    this.#send(still, DATA, offset, chunk);
  }

  #onAnswer(connectionId: string, kind: number, offset: number): void {
    const recipient = this.#recipients.get(connectionId);
    if (!recipient || !(offset >= 0 && offset <= recipient.sent)) {
      return;
    }
    if (kind === READ) {
      // One that has read all that was sent is waiting for others.
      recipient.deadlineMs = offset > recipient.read || offset === recipient.sent ? performance.now() + STALL_MS : recipient.deadlineMs;
      recipient.read = Math.max(recipient.read, offset);
    } else if (kind === GAP && offset >= recipient.read && offset % CHUNK_BYTES === 0) {
      recipient.sent = offset;
      recipient.gaps++;
    }
    if (recipient.read === this.#info.size || kind === CANCEL || recipient.gaps > MAX_GAPS) {
      this.#finish(recipient);
    }
    const reads = [...this.#recipients.values()].map(({ read }) => read).filter((read) => read >= 0);
    const progress = Math.min(...reads, reads.length > 0 || this.#result.delivered.length > 0 ? this.#info.size : 0);
    this.#wake();
    if (progress > this.#progress) {
      this.#progress = progress;
      this.#options.onProgress?.(progress, this.#info.size);
    }
  }

  /** Repairs lost packets in both directions, and shows waiting recipients that the sender is there. */
  #poll(): void {
    const bySent = new Map<number, Recipient[]>();
    for (const recipient of this.#recipients.values()) {
      const key = recipient.read < 0 ? -1 : recipient.sent;
      const isGone = key >= 0 && !this.#room.participants.some(({ connectionId }) => connectionId === recipient.connectionId);
      if (isGone || performance.now() >= recipient.deadlineMs) {
        this.#finish(recipient);
      } else {
        bySent.set(key, [...bySent.get(key) ?? [], recipient]);
      }
    }
    bySent.forEach((group, sent) => (sent < 0 ? this.#send(group, OPEN, 0, new TextEncoder().encode(JSON.stringify(this.#info))) : this.#send(group, POLL, sent)));
    this.#wake();
  }

  #finish(recipient: Recipient): void {
    const isDelivered = recipient.read === this.#info.size;
    this.#recipients.delete(recipient.connectionId);
    this.#result[isDelivered ? 'delivered' : 'failed'].push(recipient.participant);
    if (!isDelivered) {
      this.#send([recipient], ABORT, 0);
    }
  }

  #send(to: Recipient[], kind: number, offset: number, payload?: Uint8Array): void {
    // A poll repairs what a failing or busy node has dropped.
    void sendPacket(this.#room, to, { kind, stream: this.#id, offset, payload })
      .catch((error: StarlingError) => ['timeout', 'request-failed'].includes(error.code) || this.#fail(error))
      .then(() => {
        // Only now, because the packet may have waited behind other streams.
        for (const recipient of to.filter(({ deadlineMs }) => deadlineMs === Infinity)) {
          recipient.deadlineMs = performance.now() + ACCEPT_MS;
        }
      });
  }

  #fail(error: StarlingError): void {
    this.#error ??= error;
    this.#wake();
  }
}
