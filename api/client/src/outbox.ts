import { ignore, notConnected, StarlingError, wrap } from './errors.js';

/** What the node takes from a client beyond its rate limit (docs/signaling.md, "Receipts"). */
const WINDOW_BYTES = 1 << 20;
const WINDOW_MESSAGES = 256;
const MAX_QUEUED_BYTES = 64 << 20;
const MAX_QUEUED = 10_000;
const TIMEOUT_MS = 10_000;
/** The timeout grows with what is in flight, so that an uplink of 160 kbit/s suffices. */
const SLOWEST_BYTES_PER_MS = 20;
/** Round trips that stand in for receipts use half of the client's RPC calls at most. */
const ROUND_TRIP_INTERVAL_MS = 200;
const [READY, ACCEPTED, FORBIDDEN] = [0, 1, 2];

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => Array(8).fill(0).reduce((crc) => (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0), byte));

function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (let i = 0; i < bytes.length; i++) {
    crc = (crc >>> 8) ^ (CRC_TABLE[(crc ^ (bytes[i] as number)) & 0xff] as number);
  }
  return ~crc >>> 0;
}

const unconfirmed = () => new StarlingError('timeout', 'the node has not confirmed the message; it may have arrived');

export interface Transport {
  send(label: string, packet: Uint8Array): Promise<void>;
  /** Resolves when the node has answered a call that left after everything that was sent before. */
  roundTrip(): Promise<void>;
}

interface Entry {
  label: string;
  bytes: number;
  checksum?: number;
  resolve(): void;
  reject(error: StarlingError): void;
}

/** Sends the reliable messages of one connection in order, paces them, and settles each by the node's receipt. */
export class Outbox {
  readonly #transport: Transport;
  readonly #entries = new Set<Entry>();
  readonly #inFlight = new Set<Entry>();
  /** An older node sends no receipts, and an auth webhook can declare a label without them. */
  readonly #labelsWithReceipts = new Set<string>();
  #bytes = 0;
  #inFlightBytes = 0;
  #lastBytes = 0;
  #receipts = 0;
  #latest = Promise.resolve();
  #wake = ignore;
  #pauseTimer: number | undefined;
  #timeoutTimer: number | undefined;
  #roundTripTimer: number | undefined;
  #isPaused = false;
  #isConfirming = false;
  #isClosed = false;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** @param bytes at least the size of the packet */
  send(label: string, bytes: number, encode: () => Promise<Uint8Array>): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) {
        throw notConnected();
      }
      if (this.#entries.size >= MAX_QUEUED || this.#bytes + bytes > MAX_QUEUED_BYTES) {
        throw new StarlingError('request-failed', `${this.#entries.size} messages with ${this.#bytes} bytes are waiting: await send() before the next one`);
      }
      const entry = { label, bytes, resolve, reject };
      this.#entries.add(entry);
      this.#bytes += bytes;
      this.#latest = this.#latest.then(() => this.#transmit(entry, encode)).catch((cause) => this.#settle([entry], wrap('request-failed', 'send', cause)));
    });
  }

  onReceipt(label: string, receipt: DataView): void {
    const [outcome, checksum, pauseMs] = [receipt.getUint8(0), receipt.getUint32(1), receipt.getUint16(5)];
    this.#labelsWithReceipts.add(label);
    this.#receipts++;
    const sent = [...this.#inFlight].filter((entry) => entry.label === label);
    const at = outcome === READY ? -1 : sent.findIndex((entry) => entry.checksum === checksum);
    if (at < 0) {
      return;
    }
    if (pauseMs > 0) {
      this.#isPaused = true;
      clearTimeout(this.#pauseTimer);
      this.#pauseTimer = setTimeout(() => {
        this.#isPaused = false;
        this.#wake();
      }, pauseMs);
    }
    if (outcome === ACCEPTED && at > 0) {
      this.#settle(sent.slice(0, at), unconfirmed()); // a failed node has taken them along, or their receipts
    }
    this.#settle(sent.slice(at, at + 1), outcome === ACCEPTED ? undefined : outcome === FORBIDDEN
      ? new StarlingError('not-permitted', `this client may not send on the label ${label}: ask a moderator`)
      : new StarlingError('request-failed', 'the node has refused the message because of a limit; recipients on other nodes may have it'));
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#pauseTimer);
    clearTimeout(this.#roundTripTimer);
    this.#settle([...this.#entries], new StarlingError('not-connected', 'the connection ended before the node confirmed the message; it may have arrived'));
  }

  async #transmit(entry: Entry, encode: () => Promise<Uint8Array>): Promise<void> {
    const packet = await encode();
    while (!this.#isClosed && (this.#isPaused || this.#inFlight.size >= WINDOW_MESSAGES || this.#inFlightBytes + entry.bytes > WINDOW_BYTES)) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.#isClosed) {
      // A last message before leave() can still get out, because the SDK takes a moment to disconnect.
      this.#lastBytes += entry.bytes;
      return this.#lastBytes <= WINDOW_BYTES ? this.#transport.send(entry.label, packet) : undefined;
    }
    entry.checksum = crc32(packet);
    this.#inFlight.add(entry);
    this.#inFlightBytes += entry.bytes;
    if (this.#inFlight.size === 1) {
      this.#restartTimeout();
    }
    await this.#transport.send(entry.label, packet);
    if (!this.#labelsWithReceipts.has(entry.label)) {
      void this.#confirmByRoundTrip();
    }
  }

  async #confirmByRoundTrip(): Promise<void> {
    const lacksReceipts = ({ label }: Entry) => !this.#labelsWithReceipts.has(label);
    const sent = this.#isConfirming ? [] : [...this.#inFlight].filter(lacksReceipts);
    if (sent.length > 0) {
      this.#isConfirming = true;
      await this.#transport.roundTrip().then(() => this.#settle(sent.filter(lacksReceipts)), ignore);
      this.#roundTripTimer = this.#isClosed ? undefined : setTimeout(() => {
        this.#isConfirming = false;
        void this.#confirmByRoundTrip();
      }, ROUND_TRIP_INTERVAL_MS);
    }
  }

  #restartTimeout(): void {
    clearTimeout(this.#timeoutTimer);
    if (this.#inFlight.size > 0) {
      this.#timeoutTimer = setTimeout(() => {
        // A node that answers calls but sends no receipts is an older one, to which the connection has migrated.
        const receipts = this.#receipts;
        this.#transport.roundTrip().then(() => receipts === this.#receipts && this.#labelsWithReceipts.clear(), ignore);
        this.#settle([...this.#inFlight], unconfirmed());
      }, TIMEOUT_MS + this.#inFlightBytes / SLOWEST_BYTES_PER_MS);
    }
  }

  #settle(entries: Entry[], error?: StarlingError): void {
    for (const entry of entries) {
      this.#bytes -= this.#entries.delete(entry) ? entry.bytes : 0;
      this.#inFlightBytes -= this.#inFlight.delete(entry) ? entry.bytes : 0;
      if (error) {
        entry.reject(error);
      } else {
        entry.resolve();
      }
    }
    this.#restartTimeout();
    this.#wake();
  }
}
