import type { ConnectionBase, DataChannelConfiguration } from 'sora-js-sdk';
import type { Encryption } from '../../src/main/pages/shared/e2ee.js';
import { CONNECTION_ID_BYTES, declareLabels, join, open, RECEIVER_LIST, seal } from './envelope.js';
import { ignore, notConnected, StarlingError } from './errors.js';
import type { Link, Offer } from './link.js';
import { Outbox } from './outbox.js';
import { bufferedBytes } from './sdk.js';
import type { Message, SendOptions } from './types.js';

/** The node ends a connection that sends more than 262,144 bytes. These leave room for the header and the encryption. */
const MAX_BYTES = 256_000;
const MAX_PRIVATE_BYTES = 250_000;
const ENCRYPTION_BYTES = 100;
/** The loss of one packet loses the whole message. */
const MAX_LOSSY_BYTES = 16_000;
const MAX_LOSSY_BUFFER_BYTES = 64_000;
const MAX_UNREAD = 10_000;
const BUFFER_POLL_MS = 20;

/** `message` is undefined if no secret fits. */
type Listener = (connectionId: string, message: Pick<Message, 'data' | 'topic' | 'isPrivate'> | undefined) => void;

interface Current {
  offer: Offer;
  outbox: Outbox;
  /** Set by the first `send`. */
  connection?: ConnectionBase;
}

/** Encrypts, sends and receives the messages of a session. They keep their order, although WebCrypto may finish out of order. */
export class Messages {
  readonly labels: DataChannelConfiguration[];
  encryption: Encryption | undefined;
  readonly #base: string;
  readonly #link: () => Link;
  readonly #listener: Listener;
  #current: Current | undefined;
  /** The calls of `send` that wait for the data channels. Later ones must not overtake them. */
  #opening = 0;
  #reading: Promise<unknown> = Promise.resolve();
  #unread = 0;
  #release = ignore;

  constructor(link: () => Link, listener: Listener, label = '#messages') {
    this.#base = label;
    this.#link = link;
    this.#listener = listener;
    this.labels = declareLabels(label);
  }

  get canSend(): boolean {
    return this.#current?.offer.data_channels?.some(({ label }) => label === this.#base) ?? false;
  }

  /** Received messages wait for `release()`, so that the first ones find their sender among the participants. */
  onOffer(offer: Offer): void {
    this.close();
    const send = (label: string, packet: Uint8Array) => (current.connection as ConnectionBase).sendMessage(label, packet);
    const current: Current = { offer, outbox: new Outbox({ send, roundTrip: () => this.#roundTrip(current) }) };
    this.#current = current;
    this.#reading = Promise.all([this.#reading, new Promise<void>((resolve) => {
      this.#release = resolve;
    })]);
  }

  release(): void {
    this.#release();
  }

  /** The connection has ended. */
  close(): void {
    this.#current?.outbox.close();
    this.#current = undefined;
    this.release();
  }

  async send(content: string | Uint8Array, options: SendOptions, isLossy: boolean): Promise<void> {
    const { suffix, receivers, body } = seal(content, options, isLossy, isLossy ? MAX_LOSSY_BYTES : options.to ? MAX_PRIVATE_BYTES : MAX_BYTES);
    let { connection } = this.#link();
    if (!connection?.datachannels.length || this.#opening > 0) {
      this.#opening++;
      connection = await this.#link().request('send', async (opened) => opened).finally(() => this.#opening--);
    }
    if (!this.#current) {
      throw notConnected();
    }
    const { offer, outbox } = Object.assign(this.#current, { connection });
    const label = this.#base + suffix;
    // An auth webhook can replace the labels. Without the header, all would get a private message.
    const offered = offer.data_channels?.find((channel) => channel.label === label);
    if (!offered || !!offered.header?.some(({ type }) => type === RECEIVER_LIST) !== receivers.length > 0) {
      throw new StarlingError('unsupported', `the node does not offer the label ${label} as declared (expected: data_channel_messaging = true, and an auth webhook that keeps it)`);
    }
    const encode = async () => join(receivers, this.encryption ? await this.encryption.encryptMessage(offer.connection_id, body) : body);
    if (!isLossy) {
      await outbox.send(label, receivers.length + body.length + ENCRYPTION_BYTES, encode);
    } else if (bufferedBytes(connection, label) < MAX_LOSSY_BUFFER_BYTES) {
      await connection.sendMessage(label, await encode()).catch(ignore);
    }
  }

  receive(label: string, packet: ArrayBuffer): void {
    const connectionId = new TextDecoder().decode(packet.slice(0, CONNECTION_ID_BYTES));
    const body = new Uint8Array(packet.slice(CONNECTION_ID_BYTES));
    if (connectionId === this.#current?.offer.connection_id) {
      this.#current.outbox.onReceipt(label, new DataView(body.buffer));
    } else if (this.labels.some((own) => own.label === label) && this.#unread < MAX_UNREAD) {
      this.#unread++;
      this.#reading = this.#reading.then(async () => {
        this.#unread--;
        const plain = this.encryption ? await this.encryption.decryptMessage(connectionId, body).catch(ignore) : body;
        const message = plain ? open(label.slice(this.#base.length), plain) : undefined;
        if (message || !plain) {
          this.#listener(connectionId, message);
        }
      }).catch(ignore);
    }
  }

  async #roundTrip(current: Current): Promise<void> {
    while (this.#current === current && this.labels.some(({ label }) => bufferedBytes(current.connection as ConnectionBase, label) > 0)) {
      await new Promise((resolve) => setTimeout(resolve, BUFFER_POLL_MS));
    }
    // An error from the node is an answer too. Its code is negative, unlike that of a DOMException.
    await this.#link().rpc('starling/Observe', {}).catch((error: StarlingError) => {
      if (!(Number((error.cause as { code?: unknown } | undefined)?.code) < 0)) {
        throw error;
      }
    });
  }
}
