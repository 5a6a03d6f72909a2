import type { ConnectionBase } from 'sora-js-sdk';
import type { AttributeChanges } from './attributes.js';
import { notConnected, StarlingError } from './errors.js';
import { LocalParticipant } from './local.js';
import { RoomModel } from './model.js';
import { checkOptions } from './options.js';
import { DEFAULT_PERMISSIONS, NO_ATTRIBUTES, type Participant, type Permissions } from './participant.js';
import { Session } from './session.js';
import type { Kind } from './track.js';
import type { RoomOptions, SendOptions } from './types.js';
import { isSame, update } from './update.js';

type Client = Pick<Participant, 'clientId'>;

/** A call in one channel. Creating it has no side effects, and it can be joined again after it has ended. */
export class Room extends RoomModel {
  readonly local: LocalParticipant;
  /** @internal */
  session: Session | undefined;
  /** @internal How often `leave()` was called. */
  leaves = 0;
  #options: RoomOptions;
  /** Tells this room's connections from those of the same user's other devices and tabs. */
  #randomId: string | undefined;
  /** The latest for each channel. They outlast every end of a call, because a guest's mute, ban and place in a locked channel depend on them. */
  #tickets = new Map<string, string>();
  /** Other nodes' URLs. A later join needs them if the node of the option `url` has failed. */
  #discovered: string[] = [];

  constructor(options: RoomOptions) {
    super();
    this.#options = options;
    this.local = new LocalParticipant(this, options);
    update<RoomModel>(this, { channel: options.channel });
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
    return this.local.startDevices();
  }

  /** Resolves when the client is connected, so not while it is `waiting`. A device that fails does not prevent that. */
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
      checkOptions(this.#options);
    } catch (error) {
      this.set({ error: error as StarlingError });
      throw error;
    }
    this.#randomId ??= crypto.getRandomValues(new BigUint64Array(2)).reduce((id, part) => id + part.toString(36), '');
    const { channel, ticket } = this.#options;
    this.session = new Session(this, { ...this.#options, instance: this.#randomId, discovered: this.#discovered, ticket: this.#tickets.get(channel) ?? ticket });
    this.set({ state: 'joining', error: undefined, channel });
    await this.session.joined;
  }

  /** Leaves and releases all devices. A pending `join()` rejects with `aborted`. The room can be joined again at once. */
  leave(): Promise<void> {
    this.leaves++;
    return this.end(undefined);
  }

  /** Sends a message reliably and in order. Resolves when the node has accepted it. */
  async send(content: string | Uint8Array, options: SendOptions = {}): Promise<void> {
    await this.#admitted().send(content, options, false);
  }

  /** For data that the next message outdates, such as a pointer's position. It is never repeated or confirmed, and can overtake others. */
  async sendLossy(content: string | Uint8Array, options: SendOptions = {}): Promise<void> {
    await this.#admitted().send(content, options, true);
  }

  /** Changes the local participant's attributes until it leaves. `null` removes one. Resolves when the node has them. */
  async setAttributes(changes: AttributeChanges): Promise<void> {
    await this.#session().setAttributes(changes);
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

  /** Turning it off admits all guests. */
  setWaitingRoom(enabled: boolean): Promise<void> {
    return this.#moderate('SetWaitingRoom', { enabled });
  }

  /** Returns the client ids that this call has admitted: none if another moderator has decided first, or the guest has left. */
  admit(guest: Client | 'all'): Promise<string[]> {
    return this.#decide('AdmitGuests', guest);
  }

  /** Returns the client ids that this call has refused. */
  refuse(guest: Client | 'all'): Promise<string[]> {
    return this.#decide('RefuseGuests', guest);
  }

  /** Sends a participant to `MAIN/breakout/NAME`, or from there to `MAIN`. */
  transfer({ clientId }: Client, channel: string): Promise<void> {
    return this.#moderate('TransferClient', { client_id: clientId, target_channel_id: channel });
  }

  setRecording(recording: boolean): Promise<void> {
    return this.#moderate(recording ? 'StartRecording' : 'StopRecording', {});
  }

  /** Calls any RPC method. A refusal has the server's text. */
  async rpc(method: string, parameters: object = {}): Promise<unknown> {
    return this.#admitted().link.rpc(method, parameters);
  }

  /** @internal Only `join()` may change those that make a new room in `useRoom`. */
  setOptions(changes: Partial<RoomOptions>): void {
    if (changes.ticket && changes.ticket !== this.#options.ticket) {
      this.#tickets.delete(changes.channel ?? this.#options.channel);
    }
    if (changes.url && !isSame(changes.url, this.#options.url)) {
      this.#discovered = [];
    }
    this.#options = { ...this.#options, ...changes };
    this.local.setOptions(this.#options);
    this.session?.setOptions(changes);
  }

  /** @internal Continues with the user's devices and identity from the room that this one replaces. */
  takeOver(previous: Room | undefined): void {
    if (previous && previous !== this) {
      this.#randomId = previous.#randomId;
      this.#tickets = new Map(previous.#tickets);
      this.#discovered = isSame(previous.#options.url, this.#options.url) ? previous.#discovered : [];
      this.local.microphone.takeOver(previous.local.microphone);
      this.local.camera.takeOver(previous.local.camera);
      this.set({ speaker: previous.speaker });
      this.setOptions({});
    }
  }

  /** @internal */
  setTicket(channel: string, ticket: string): void {
    this.#tickets.set(channel, ticket);
    // Applications store one ticket, and pass it with the option `channel` after a reload.
    if (channel === this.#options.channel) {
      this.emit('ticket', ticket);
    }
  }

  /** @internal */
  onTransfer(channel: string, ticket: string | undefined): void {
    // An application may answer the event by joining that channel itself.
    if (ticket && channel !== this.#options.channel) {
      this.#tickets.set(channel, ticket);
    }
    this.set({ channel });
    this.emit('transferred', channel);
  }

  /** @internal */
  async end(error: StarlingError | undefined): Promise<void> {
    const { session, local, state } = this;
    this.session = undefined;
    const closed = session?.close(error ?? new StarlingError('aborted', 'leave() was called during join()'));
    local.stopDevices();
    update(local, { speaking: false, focused: false, quality: 'unknown', permissions: DEFAULT_PERMISSIONS, attributes: NO_ATTRIBUTES });
    this.set({ state: 'idle', error: error ?? this.error, channelState: {}, locked: false, recording: false, canSend: false, audioBlocked: false });
    if (this.set({ waiting: false })) {
      this.emit('waitingChanged', false);
    }
    if (error && state !== 'joining') {
      this.emit('ended', error);
    }
    await closed;
  }

  async #moderate(operation: string, parameters: object): Promise<void> {
    await this.rpc(`starling/${operation}`, parameters);
  }

  async #decide(operation: string, guest: Client | 'all'): Promise<string[]> {
    const result = await this.rpc(`starling/${operation}`, guest === 'all' ? { all: true } : { client_id: guest.clientId });
    return (result as { client_ids: string[] }).client_ids;
  }

  /** A request of a waiting client could only time out. */
  #admitted(): Session {
    if (this.waiting) {
      throw notConnected();
    }
    return this.#session();
  }

  #session(): Session {
    if (!this.session) {
      throw notConnected();
    }
    return this.session;
  }
}
