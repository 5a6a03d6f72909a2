import type { ConnectionBase } from 'sora-js-sdk';
import type { Encryption } from '../../src/main/pages/shared/e2ee.js';
import { ignore, StarlingError } from './errors.js';

const CONNECTION_ID_BYTES = 26;
/** The node ends a connection that sends more than 262,144 bytes. This leaves room for the header and the encryption. */
const MAX_BYTES = 256_000;
const MAX_QUEUED = 10_000;

/** Encodes and encrypts the messages of one label. They keep their order, although WebCrypto may finish out of order. */
export class Messages {
  readonly label: string;
  encryption: Encryption | undefined;
  #latest: Promise<unknown> = Promise.resolve();
  #queued = 0;

  constructor(label = '#messages') {
    this.label = label;
  }

  async send(connection: ConnectionBase, content: string | Uint8Array): Promise<void> {
    const data = typeof content === 'string' ? new TextEncoder().encode(content) : content;
    if (!connection.datachannels.some(({ label }) => label === this.label)) {
      throw new StarlingError('unsupported', `the node offers no label ${this.label} (expected: data_channel_messaging = true)`);
    }
    if (!(data?.byteLength <= MAX_BYTES)) {
      throw new StarlingError('invalid-call', `a message of ${data?.byteLength} bytes (expected: a string or Uint8Array of at most ${MAX_BYTES})`);
    }
    const id = connection.connectionId as string;
    await this.#inOrder(async () => connection.sendMessage(this.label, this.encryption ? await this.encryption.encryptMessage(id, data) : data));
  }

  /** `data` is undefined if no secret fits. */
  read(packet: ArrayBuffer): Promise<{ connectionId: string; data: Uint8Array | undefined }> {
    const connectionId = new TextDecoder().decode(packet.slice(0, CONNECTION_ID_BYTES));
    const data = new Uint8Array(packet.slice(CONNECTION_ID_BYTES));
    return this.#inOrder(async () => ({ connectionId, data: this.encryption ? await this.encryption.decryptMessage(connectionId, data).catch(() => undefined) : data }));
  }

  async #inOrder<T>(task: () => Promise<T>): Promise<T> {
    if (this.#queued >= MAX_QUEUED) {
      throw new StarlingError('request-failed', `${MAX_QUEUED} messages are waiting: await send() before the next one`);
    }
    this.#queued++;
    const result = this.#latest.then(task).finally(() => this.#queued--);
    this.#latest = result.catch(ignore);
    return result;
  }
}
