import type { ConnectionBase } from 'sora-js-sdk';
import { DeviceTrack } from './devices.js';
import { Emitter } from './emitter.js';
import { notConnected, StarlingError, viewerError } from './errors.js';
import { DEFAULT_PERMISSIONS, type LocalParticipant, Participant, type Permissions } from './participant.js';
import { ScreenTrack } from './screen.js';
import { Session } from './session.js';
import type { Kind } from './track.js';
import type { RoomEvents, RoomOptions, RoomState } from './types.js';
import { update } from './update.js';

type Client = Pick<Participant, 'clientId'>;

function check({ url, channel, role = 'sendrecv' }: RoomOptions): void {
  const invalid = (name: string, value: unknown, expected: string) => new StarlingError('invalid-call', `${name}: ${JSON.stringify(value)} (expected: ${expected})`);
  if (!url?.length || ![url].flat().every((each) => /^wss?:\/\//.test(each))) {
    throw invalid('url', url, 'wss://HOST/signaling');
  }
  if (typeof channel !== 'string' || channel === '') {
    throw invalid('channel', channel, 'a name');
  }
  if (!['sendrecv', 'sendonly', 'recvonly'].includes(role)) {
    throw invalid('role', role, 'sendrecv, sendonly or recvonly');
  }
  if (!globalThis.RTCPeerConnection) {
    throw new StarlingError('unsupported', 'WebRTC is not available (expected: a browser)');
  }
}

/** A call in one channel. Creating it has no side effects, and it can be joined again after it has ended. */
export class Room extends Emitter<RoomEvents> {
  readonly state: RoomState = 'idle';
  /** Why the last join failed or the call ended. */
  readonly error: StarlingError | undefined;
  readonly local: LocalParticipant;
  /** The remote participants. It is a new array whenever one of them has changed. */
  readonly participants: readonly Participant[] = [];
  readonly channelState: Readonly<Record<string, unknown>> = {};
  readonly locked: boolean = false;
  readonly recording: boolean = false;
  /** Whether the node carries messages. */
  readonly canSend: boolean = false;
  readonly audioBlocked: boolean = false;
  /** The id of the output device; empty for the default one. */
  readonly speaker: string = '';
  /** @internal */
  session: Session | undefined;
  /** @internal How often `leave()` was called. */
  leaves = 0;
  #options: RoomOptions;
  #randomId: string | undefined;
  /** The latest for each channel. They outlast every end of a call, because a guest's mute, ban and place in a locked channel depend on them. */
  #tickets = new Map<string, string>();
  #devicesStarted = false;
  #changePending = false;

  constructor(options: RoomOptions) {
    super();
    this.#options = options;
    this.local = Object.assign(new Participant('local'), {
      role: options.role ?? 'sendrecv',
      camera: new DeviceTrack(this, 'camera', options.camera),
      microphone: new DeviceTrack(this, 'microphone', options.microphone),
      screen: new ScreenTrack(this),
    });
  }

  /** For statistics. Undefined unless the room is connected. */
  get peerConnection(): RTCPeerConnection | undefined {
    return this.connection?.pc ?? undefined;
  }

  /** @internal */
  get connection(): ConnectionBase | undefined {
    return this.session?.link.connection;
  }

  /** Opens the enabled devices before `join()`, for a preview. Failures are `error` events. */
  startDevices(): Promise<void> {
    const { role, microphone, camera } = this.local;
    if (role !== 'recvonly') {
      this.#devicesStarted = true;
      return DeviceTrack.start([microphone, camera]);
    }
    if (microphone.enabled || camera.enabled) {
      this.emit('error', viewerError('a camera or microphone'));
    }
    return Promise.resolve();
  }

  /** Resolves when the client is connected. A device that fails does not prevent that. */
  async join(options: Partial<RoomOptions> = {}): Promise<void> {
    if (this.session) {
      throw new StarlingError('invalid-call', `join() in the state '${this.state}' (expected: leave() first)`);
    }
    this.setOptions(options);
    for (const source of ['microphone', 'camera'] as const) {
      if (options[source] === false) {
        void this.local[source].setEnabled(false); // also if the option was false before, and the user has turned it on since
      }
    }
    try {
      check(this.#options);
    } catch (error) {
      this.set({ error: error as StarlingError });
      throw error;
    }
    this.#randomId ??= crypto.getRandomValues(new BigUint64Array(2)).reduce((id, part) => id + part.toString(36), '');
    const { channel, clientId, ticket } = this.#options;
    this.session = new Session(this, { ...this.#options, clientId: clientId ?? this.#randomId, ticket: this.#tickets.get(channel) ?? ticket });
    this.set({ state: 'joining', error: undefined });
    await this.session.joined;
  }

  /** Leaves and releases all devices. A pending `join()` rejects with `aborted`. The room can be joined again at once. */
  leave(): Promise<void> {
    this.leaves++;
    return this.end(undefined);
  }

  /** Sends a message to all current participants, reliably and in order. */
  async send(content: string | Uint8Array): Promise<void> {
    await this.#session().send(content);
  }

  /** Call it from a user gesture while `audioBlocked` is set. */
  startAudio(): void {
    this.session?.playback.startAll();
  }

  setSpeaker(deviceId: string): void {
    this.set({ speaker: deviceId });
    this.startAudio();
  }

  /** Encrypts with the first secret from now on, and decrypts with any of up to four. */
  setSecrets(secret: string, ...others: string[]): void {
    this.#session().setSecrets([secret, ...others]);
    this.#options = { ...this.#options, encryption: { secret } };
  }

  setChannelState(state: Record<string, unknown>): Promise<void> {
    return this.#moderate('SetChannelState', { state });
  }

  mute({ clientId }: Client, kind: Kind = 'audio', { mayUnmute = true } = {}): Promise<void> {
    return this.#moderate('Mute', { client_id: clientId, kind, may_unmute: mayUnmute });
  }

  remove({ clientId }: Client, { reason, mayReturn }: { reason?: string; mayReturn?: boolean } = {}): Promise<void> {
    return this.#moderate('RemoveClient', { client_id: clientId, reason, may_return: mayReturn });
  }

  setPermissions({ clientId }: Client, permissions: Permissions & { enter?: boolean }): Promise<void> {
    return this.#moderate('SetRights', { client_id: clientId, rights: permissions });
  }

  setLocked(locked: boolean): Promise<void> {
    return this.#moderate('LockChannel', { locked });
  }

  setRecording(recording: boolean): Promise<void> {
    return this.#moderate(recording ? 'StartRecording' : 'StopRecording', {});
  }

  /** Calls any RPC method. A refusal has the server's text. */
  async rpc(method: string, parameters: object = {}): Promise<unknown> {
    return this.#session().link.rpc(method, parameters);
  }

  /** @internal Only `join()` may change those that make a new room in `useRoom`. */
  setOptions(changes: Partial<RoomOptions>): void {
    const { local, session } = this;
    if (changes.ticket && changes.ticket !== this.#options.ticket) {
      this.#tickets.delete(changes.channel ?? this.#options.channel);
    }
    this.#options = { ...this.#options, ...changes };
    if (update(local, { role: this.#options.role ?? 'sendrecv' })) {
      this.changed();
      if (local.role === 'recvonly') {
        this.#stopDevices();
      }
    }
    for (const source of ['microphone', 'camera'] as const) {
      local[source].setOption(this.#options[source], !!session || this.#devicesStarted);
    }
    session?.setOptions(changes);
  }

  /** @internal Continues with the user's devices and identity from the room that this one replaces. */
  takeOver(previous: Room | undefined): void {
    if (previous && previous !== this) {
      this.#randomId = previous.#randomId;
      this.#tickets = new Map(previous.#tickets);
      this.local.microphone.takeOver(previous.local.microphone);
      this.local.camera.takeOver(previous.local.camera);
      this.set({ speaker: previous.speaker });
      this.setOptions({});
    }
  }

  /** @internal */
  setTicket(channel: string, ticket: string): void {
    this.#tickets.set(channel, ticket);
    this.emit('ticket', ticket);
  }

  /** @internal */
  async end(error: StarlingError | undefined): Promise<void> {
    const { session, local, state } = this;
    this.session = undefined;
    const closed = session?.close(error ?? new StarlingError('aborted', 'leave() was called during join()'));
    this.#stopDevices();
    update(local, { speaking: false, focused: false, quality: 'unknown', permissions: DEFAULT_PERMISSIONS });
    this.set({ state: 'idle', error: error ?? this.error, channelState: {}, locked: false, recording: false, canSend: false, audioBlocked: false });
    if (error && state !== 'joining') {
      this.emit('ended', error);
    }
    await closed;
  }

  /** @internal */
  set(fields: Partial<Room>): boolean {
    if (fields.state && fields.state !== this.state) {
      this.emit('stateChanged', fields.state);
    }
    const changed = update<Room>(this, fields);
    if (changed) {
      this.changed();
    }
    return changed;
  }

  /** @internal */
  changed(): void {
    if (!this.#changePending) {
      this.#changePending = true;
      queueMicrotask(() => {
        this.#changePending = false;
        this.emit('change', undefined);
      });
    }
  }

  #stopDevices(): void {
    this.#devicesStarted = false;
    for (const track of [this.local.camera, this.local.microphone, this.local.screen]) {
      track.stop();
      track.removeCreatedElements();
    }
  }

  async #moderate(operation: string, parameters: object): Promise<void> {
    await this.rpc(`starling/${operation}`, parameters);
  }

  #session(): Session {
    if (!this.session) {
      throw notConnected();
    }
    return this.session;
  }
}
