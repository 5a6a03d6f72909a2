import Sora, { type ConnectionBase, type ConnectionOptions, type JSONType } from 'sora-js-sdk';
import { type Cause, Reconnector } from '../../src/main/pages/shared/reconnect.js';
import { publicMetadata } from './credentials.js';
import { type Audience, applyEncodings, canSimulcast } from './encodings.js';
import { type ErrorCode, ignore, notConnected, StarlingError, wrap } from './errors.js';
import { adapt } from './sdk.js';
import type { RoomOptions, ScreenOptions } from './types.js';

const VIDEO_KBPS = 2500;
export const MAX_OFFLINE_MS = 120_000;
const REQUEST_TIMEOUT_MS = 10_000;
const MAX_SPOTLIGHT_SWITCHES = 2;
const RPC_ERRORS: Record<number, ErrorCode> = { [-32000]: 'not-permitted', [-32601]: 'unsupported' };
const WAITING_ERRORS = new Map<string | undefined, ErrorCode>([
  ['WAITING-ROOM-REFUSED', 'waiting-refused'], ['WAITING-ROOM-TIMEOUT', 'waiting-timeout'], ['WAITING-ROOM-FULL', 'waiting-full'],
]);

export interface LinkOptions extends RoomOptions {
  /** Random, and the same for all connections of one `Room`. */
  instance: string;
  /** Replaces `token` after a transfer, whose ticket is valid only with the invitation that it was made for. */
  transferredToken?: string;
  /** Other nodes' URLs, which each link adds to. */
  discovered: string[];
}

export interface Offer {
  connection_id: string;
  client_id: string;
  audio?: boolean;
  video?: boolean;
  data_channels?: { label: string; header?: { type: string }[] }[];
}

export interface LinkOwner {
  /** Set for a screen share. */
  screen?: ScreenOptions;
  sdkOptions?: ConnectionOptions;
  on?: Record<string, (event: never) => void>;
  tracks(): MediaStreamTrack[];
  audience: Audience;
  prepare(connection: ConnectionBase): Promise<void>;
  onTicket(ticket: string): void;
  onOffer(offer: Offer): void;
  /** A link without these two neither stays in a waiting room nor follows a transfer. */
  onWaiting?(isWaiting: boolean): void;
  onTransfer?(channel: string, ticket: string | undefined): void;
  onConnected?(): void;
  onLost?(): void;
  onEnded(error: StarlingError): void;
}

function errorOf(cause: Cause): StarlingError {
  const { error, reason, offline, urls } = cause;
  if (offline) {
    return new StarlingError('offline', 'the client was offline for longer than maxOfflineMs: call join() again', cause);
  }
  if (error instanceof StarlingError) {
    return error;
  }
  if (!reason) {
    return new StarlingError('unreachable', `no connection to ${urls.join(', ')} (${error ?? 'closed'}): check the URL and the network`, cause);
  }
  const isToken = reason.startsWith('INVITATION-') && !reason.startsWith('INVITATION-BUSY');
  const code = WAITING_ERRORS.get(reason.split(' ')[0])
    ?? (isToken ? 'token' : reason.startsWith('REMOVED') ? 'removed' : error ? 'refused' : 'disconnected');
  return new StarlingError(code, `the server ${error ? 'refused' : 'ended'} the connection: ${reason}`, cause, reason);
}

/** A series of SDK connections that send the owner's current tracks. */
export class Link {
  /** That of the last attempt. */
  token: string | undefined;
  /** Shared with the session's other link. */
  readonly #options: LinkOptions;
  readonly #owner: LinkOwner;
  readonly #reconnector: Reconnector<ConnectionBase>;
  #role: NonNullable<RoomOptions['role']>;
  #spotlightSwitches = 0;
  #attempt = new AbortController();
  #dataChannelsOpen: Promise<void> | undefined;
  #onSwitched = ignore;
  #refreshing = Promise.resolve();

  constructor(options: LinkOptions, owner: LinkOwner) {
    this.#options = options;
    this.#owner = owner;
    this.#role = owner.screen ? 'sendonly' : options.role ?? 'sendrecv';
    this.#reconnector = new Reconnector<ConnectionBase>({
      urls: options.url,
      nodesPath: options.nodesPath,
      discovered: options.discovered,
      get maxOfflineMs() {
        return options.maxOfflineMs ?? MAX_OFFLINE_MS;
      },
      ticket: options.ticket,
      create: (urls) => this.#create(urls),
      stream: () => new MediaStream(owner.tracks()),
      on: {
        ...owner.on,
        signaling: ({ type, data }: { type: string; data: Offer }) => type === 'onmessage-offer' && this.#onOffer(data),
        switched: () => this.#onSwitched(),
      },
      shouldRetry: ({ reason }) => this.#adjustTo(reason),
      onTicket: owner.onTicket,
      onWaiting: owner.onWaiting,
      onTransfer: owner.onTransfer,
      onConnected: ({ pc }) => {
        this.#spotlightSwitches = 0;
        pc?.addEventListener('signalingstatechange', () => this.refresh(), { signal: this.#attempt.signal });
        this.refresh();
        if (owner.screen && this.#role === 'sendrecv') {
          // The main connection already receives everything.
          this.rpc('starling/LimitSubscription', { others: { audio: false, video: false } }).catch(ignore);
        }
        owner.onConnected?.();
      },
      onReconnecting: () => {
        this.#attempt.abort();
        owner.onLost?.();
      },
      onEnded: (cause) => owner.onEnded(errorOf(cause)),
    });
  }

  get connection(): ConnectionBase | undefined {
    return (this.#reconnector.isConnected && this.#reconnector.connection) || undefined;
  }

  close(): Promise<void> {
    this.#attempt.abort();
    return this.#reconnector.close();
  }

  /** Sends the owner's current tracks. If that fails, the connection is ending or negotiating, and either leads here again. */
  refresh(): void {
    this.#refreshing = this.#refreshing.then(() => this.#refresh()).catch(ignore);
  }

  rpc(method: string, parameters: object): Promise<unknown> {
    return this.request(method, (connection) => connection.rpc(method, { ...parameters }));
  }

  /** Runs the action once the data channels are open. Unlike the SDK's promises, the result also settles when the connection ends. */
  request<T>(name: string, action: (connection: ConnectionBase) => Promise<T>): Promise<T> {
    const { connection } = this.#reconnector;
    const { signal } = this.#attempt;
    if (!connection) {
      return Promise.reject(notConnected());
    }
    const settled = new AbortController();
    let timer: number;
    return new Promise<T>((resolve, reject) => {
      timer = setTimeout(() => reject(new StarlingError('timeout', `${name}: no answer within ${REQUEST_TIMEOUT_MS} ms; it may have run`)), REQUEST_TIMEOUT_MS);
      signal.addEventListener('abort', () => reject(notConnected()), { signal: settled.signal });
      this.#dataChannelsOpen?.then(() => action(connection))
        .then(resolve, (error) => reject(wrap(RPC_ERRORS[error?.code] ?? 'request-failed', name, error)));
    }).finally(() => {
      clearTimeout(timer);
      settled.abort();
    });
  }

  async #create(urls: string[]): Promise<ConnectionBase> {
    this.#attempt = new AbortController();
    this.#dataChannelsOpen = new Promise((resolve) => {
      this.#onSwitched = resolve;
    });
    const { signal } = this.#attempt;
    const { channel, token, authMetadata, instance, name, metadata, spotlight, videoCodec = 'VP8', videoBitRate, audioBitRate } = this.#options;
    const clientId = this.#options.clientId ?? instance;
    const { screen, sdkOptions } = this.#owner;
    const accessToken = await (async () => this.#options.transferredToken ?? (typeof token === 'function' ? token() : token))().catch((cause) => {
      throw wrap('token', 'the token function failed', cause);
    });
    signal.throwIfAborted();
    this.token = accessToken;
    const credentials = accessToken ? { ...authMetadata, access_token: accessToken } : authMetadata ?? null;
    const connection = Sora.connection(urls)[this.#role](channel, credentials as JSONType, {
      clientId,
      // Connections of one bundle do not receive each other, which is right for a screen share but not for a second device.
      bundleId: instance,
      signalingNotifyMetadata: {
        ...publicMetadata(metadata),
        person: clientId,
        starling_instance: clientId === instance ? undefined : instance,
        name: name || undefined,
        screen: screen && true,
      },
      // Migration needs both.
      dataChannelSignaling: true,
      ignoreDisconnectWebSocket: true,
      ...(this.#role !== 'recvonly' && {
        videoCodecType: videoCodec,
        videoBitRate: (screen ? screen.bitRate : videoBitRate) ?? VIDEO_KBPS,
        simulcast: canSimulcast(),
        ...(audioBitRate && { audioBitRate }),
      }),
      ...(spotlight && { spotlight, spotlightFocusRid: 'r1', spotlightUnfocusRid: 'r0' }),
      ...sdkOptions,
    });
    await this.#owner.prepare(connection);
    adapt(connection, signal);
    return connection;
  }

  #onOffer(offer: Offer): void {
    if (!offer.data_channels?.length) {
      // The auth webhook has turned them off, so requests fail at once.
      this.#onSwitched();
    }
    this.#owner.onOffer(offer);
  }

  /** Returns true after a refusal that other options can avoid. */
  #adjustTo(reason = ''): true | undefined {
    if (reason === 'SPOTLIGHT-CONFLICT' && this.#spotlightSwitches++ < MAX_SPOTLIGHT_SWITCHES) {
      this.#options.spotlight = !this.#options.spotlight;
      return true;
    }
    if (/^INVITATION-(OTHER-CHANNEL|EXPIRED)/.test(reason) && this.#options.transferredToken) {
      this.#options.transferredToken = undefined;
      return true;
    }
    if (reason.startsWith('INVITATION-OTHER-ROLE') && this.#owner.screen && this.#role === 'sendonly') {
      this.#role = 'sendrecv';
      return true;
    }
    return undefined;
  }

  async #refresh(): Promise<void> {
    const { connection } = this;
    if (!connection?.pc) {
      return;
    }
    const { pc, encodings, spotlight } = connection;
    for (const track of this.#owner.tracks()) {
      const sender = pc.getSenders().find((each) => each.track?.kind === track.kind);
      if (sender && sender.track !== track) {
        await sender.replaceTrack(track);
      }
      // The SDK sets the parameters while it answers a re-offer, and two calls at once fail.
      if (sender && track.kind === 'video' && pc.signalingState === 'stable') {
        await applyEncodings(sender, encodings, { ...this.#owner.audience, screen: this.#owner.screen, spotlight, codec: this.#options.videoCodec });
      }
    }
  }
}
