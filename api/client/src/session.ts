import type { ConnectionBase } from 'sora-js-sdk';
import { Encryption, type Status } from '../../src/main/pages/shared/e2ee.js';
import { type AttributeChanges, OwnAttributes } from './attributes.js';
import { Blanks } from './blanks.js';
import { Channel } from './channel.js';
import { Declarations } from './declarations.js';
import { ignore, notConnected, StarlingError, wrap } from './errors.js';
import type { Uplink } from './host.js';
import { Link, type LinkOptions, type Offer } from './link.js';
import type { LocalParticipant } from './local.js';
import { Messages } from './messages.js';
import type { RoomModel } from './model.js';
import type { Notify } from './notify.js';
import { JOIN_OPTIONS, LIVE_OPTIONS } from './options.js';
import type { Attributes } from './participant.js';
import { ANNOUNCE_MS, Peer, Peers } from './peers.js';
import { Playback } from './playback.js';
import { Rights } from './rights.js';
import { displayName, Roster } from './roster.js';
import { subscriptionOf } from './subscription.js';
import type { Kind } from './track.js';
import type { Message, RoomOptions, ScreenOptions, SendOptions } from './types.js';
import { update } from './update.js';

/** This also keeps subscription changes to half of the ten RPC calls that a client has each second. */
const TICK_MS = 200;
/** Browsers offer more ICE candidates once a device is open, but an unanswered prompt must not block the join. */
const DEVICE_WAIT_MS = 3000;

/** What a session needs of its room. */
interface Host extends RoomModel {
  readonly local: LocalParticipant;
  readonly session: Uplink | undefined;
  setTicket(channel: string, ticket: string): void;
  onTransfer(channel: string, ticket: string | undefined): void;
  end(error: StarlingError): Promise<void>;
}

/** Owns everything that exists from one `join()` to its end, and applies the connection's events to the room. */
export class Session implements Uplink {
  readonly joined: Promise<void>;
  readonly link: Link;
  readonly playback: Playback;
  readonly rights = new Rights(() => this.#self, (method, parameters) => this.link.rpc(method, parameters));
  readonly #room: Host;
  readonly #options: LinkOptions;
  readonly #firstChannel: string;
  readonly #peers = new Peers();
  readonly #blanks = new Blanks();
  readonly #audience = { participants: 1, camerasInFull: 0 };
  readonly #channel: Channel;
  readonly #roster: Roster;
  readonly #messages: Messages;
  readonly #declarations: Declarations;
  readonly #attributes = new OwnAttributes((attributes) => this.link.rpc('starling/SetAttributes', { attributes }), (attributes) => this.#describeSelf(attributes));
  readonly #encryption: Promise<Encryption> | undefined;
  readonly #devicesReady: Promise<void>;
  readonly #ticker = setInterval(() => this.#tick(), TICK_MS);
  readonly #refusedOptions = new Set<string>();
  #cameraWidth: number | undefined;
  #isLimited = false;
  #deviceTimer: number | undefined;
  #trackTimer: number | undefined;
  #join = { resolve: ignore, reject: ignore as (error: StarlingError) => void };
  #self = new Peer('');
  /** The participants stay as they are until a new connection has its list. */
  #frozenUntilMs = Infinity;

  constructor(room: Host, options: LinkOptions) {
    this.#room = room;
    this.#options = options;
    this.#firstChannel = options.channel;
    this.joined = new Promise((resolve, reject) => {
      this.#join = { resolve, reject };
    });
    this.#devicesReady = new Promise((resolve) => {
      this.#deviceTimer = setTimeout(resolve, DEVICE_WAIT_MS);
      void (options.role === 'recvonly' ? Promise.resolve() : room.local.startDevices()).then(resolve);
    });
    this.#encryption = options.encryption ? Encryption.create(options.encryption.secret, {
      onStatus: (status) => this.#onEncryption(status),
      workerSource: async () => (await import('./e2ee-source.js')).default,
    }) : undefined;
    this.#encryption?.catch(ignore);
    this.#channel = new Channel(room);
    this.#roster = new Roster(room, !!options.encryption);
    this.#messages = new Messages(() => this.link, (connectionId, message) => this.#onMessage(connectionId, message), options.label);
    this.playback = new Playback(room, options.role === 'sendonly' ? undefined : () => this.#blanks.audio());
    const { microphone, camera } = room.local;
    this.link = new Link(options, {
      ...this.#commonToLinks(),
      sdkOptions: { dataChannels: this.#messages.labels },
      tracks: () => (options.role === 'recvonly' ? [] : [microphone.media ?? this.#blanks.audio(), camera.media ?? this.#blanks.video()]),
      on: {
        notify: (event: Notify) => this.#onNotify(event),
        track: ({ track, streams }: RTCTrackEvent) => this.#onTrack(streams[0] as MediaStream, track, true),
        removetrack: ({ track, target }: MediaStreamTrackEvent) => this.#onTrack(target as MediaStream, track, false),
        message: ({ label, data }: { label: string; data: ArrayBuffer }) => this.#messages.receive(label, data),
      },
      onOffer: (offer) => this.#onOffer(offer),
      onWaiting: (waiting) => this.#onWaiting(waiting),
      onTransfer: (channel, ticket) => this.#onTransfer(channel, ticket),
      onConnected: () => this.#onConnected(),
      onLost: () => this.#onLost(),
      onEnded: (error) => void room.end(error),
    });
    this.#declarations = new Declarations(this.link, () => this.#peers.clearActivity());
  }

  get screenOptions(): ScreenOptions {
    return this.#options.screen ?? {};
  }

  /** @param error rejects a pending join */
  async close(error: StarlingError): Promise<void> {
    this.#join.reject(error);
    clearInterval(this.#ticker);
    clearTimeout(this.#deviceTimer);
    clearTimeout(this.#trackTimer);
    this.#messages.close();
    this.#attributes.reject(notConnected());
    this.#forgetChannel();
    this.playback.close();
    this.#blanks.close();
    await this.link.close();
    this.#encryption?.then((encryption) => encryption.close(), ignore);
  }

  setOptions(changes: Partial<RoomOptions>): void {
    for (const [name, value] of Object.entries(changes)) {
      if (LIVE_OPTIONS.includes(name)) {
        Object.assign(this.#options, { [name]: value });
      } else if (JOIN_OPTIONS.includes(name) && !this.#refusedOptions.has(name)) {
        // Once, because the error may cause another render.
        this.#refusedOptions.add(name);
        const error = new StarlingError('invalid-call', `the option ${name} cannot change during a call: leave and join again to apply it`);
        console.warn(`starling-client: ${error.message}`);
        this.#room.emit('error', error);
      }
    }
  }

  onDeviceChanged(): void {
    this.link.refresh();
    // WebKit lets a page play while it captures, and the end of an interruption shows at the microphone.
    this.playback.resume();
  }

  share(stream: MediaStream, onEnded: (error: StarlingError) => void): Link {
    return new Link(this.#options, {
      ...this.#commonToLinks(),
      screen: this.screenOptions,
      sdkOptions: { audio: stream.getAudioTracks().length > 0 },
      tracks: () => stream.getTracks(),
      onOffer: (offer) => this.#peers.addOwn(offer.connection_id),
      onEnded,
    });
  }

  async send(content: string | Uint8Array, options: SendOptions, isLossy: boolean): Promise<void> {
    if (!this.#self.permissions.send_messages) {
      throw new StarlingError('not-permitted', 'this client lacks the permission send_messages: ask a moderator');
    }
    await this.#messages.send(content, options, isLossy);
  }

  setAttributes(changes: AttributeChanges): Promise<void> {
    return this.#attributes.set(changes);
  }

  setSecrets(secrets: string[]): void {
    const { encryption } = this.#messages;
    if (!encryption) {
      throw new StarlingError('invalid-call', 'setSecrets() without encryption (expected: a room that has joined with the option encryption)');
    }
    try {
      encryption.setSecrets(...secrets);
    } catch (cause) {
      throw wrap('encryption', 'setSecrets()', cause);
    }
  }

  #commonToLinks() {
    return {
      audience: this.#audience,
      prepare: async (connection: ConnectionBase) => {
        this.#messages.encryption = await this.#encryption?.catch((cause) => {
          throw wrap('encryption', 'encryption did not start', cause);
        });
        this.#messages.encryption?.protect(connection);
        await this.#devicesReady;
      },
      onTicket: (ticket: string) => {
        this.#options.ticket = ticket;
        this.#room.setTicket(this.#options.channel, ticket);
      },
    };
  }

  #onOffer(offer: Offer): void {
    const { connection_id: connectionId, client_id: clientId } = offer;
    const { role, camera, microphone } = this.#room.local;
    this.rights.offer = offer;
    this.#turnOff([camera, microphone].filter(({ kind }) => role !== 'recvonly' && !this.rights.isOffered(kind)));
    this.#self = this.#peers.addOwn(connectionId);
    update(this.#room.local, { connectionId, clientId });
    this.#channel.reset();
    this.#messages.onOffer(offer);
    this.#room.set({ canSend: this.#messages.canSend });
  }

  #onWaiting(waiting: boolean): void {
    if (waiting) {
      this.#forgetChannel();
    }
    if (this.#room.set({ waiting })) {
      this.#room.emit('waitingChanged', waiting);
    }
  }

  /** The link connects again by itself, with these options. */
  #onTransfer(channel: string, ticket: string | undefined): void {
    Object.assign(this.#options, { channel, ticket, transferredToken: ticket && this.link.token });
    this.#forgetChannel();
    this.#room.onTransfer(channel, ticket);
  }

  /** A mere reconnection keeps all this until the new connection has its own. */
  #forgetChannel(): void {
    // The user has chosen to show it to the participants who were there.
    this.#room.local.screen.stop();
    this.#self = new Peer('');
    this.#roster.update([], 0);
    this.#channel.reset();
  }

  #onConnected(): void {
    this.#frozenUntilMs = Math.min(this.#frozenUntilMs, performance.now() + ANNOUNCE_MS);
    if (this.#options.channel === this.#firstChannel) {
      this.#options.transferredToken = undefined;
    }
    this.#room.set({ state: 'connected' });
    this.#join.resolve();
    this.#tick();
  }

  #onLost(): void {
    this.#frozenUntilMs = Infinity;
    this.#peers.clear();
    this.#declarations.forget();
    this.#messages.close();
    if (this.#room.state === 'connected') {
      this.#room.set({ state: 'reconnecting' });
    }
  }

  #onNotify(event: Notify): void {
    const room = this.#room;
    const allowed = [room.local.screen, room.local.camera, room.local.microphone].filter(({ kind }) => !this.rights.isRestricted(kind));
    this.#peers.onNotify(event);
    this.#channel.onNotify(event);
    this.#turnOff(allowed.filter(({ kind }) => this.rights.isRestricted(kind)));
    switch (event.event_type) {
      case 'connection.created':
        if (event.connection_id === this.#self.id) {
          update(room.local, { metadata: event.metadata });
          this.#describeSelf(room.local.attributes);
          this.#frozenUntilMs = 0;
        }
        break;
      case 'activity.changed':
        if (event.initial) {
          this.#declarations.forget(['SetMuted', 'SetAttributes', 'LimitSubscription']);
        }
        break;
      case 'rights.changed':
        if (event.connection_id === this.#self.id && !this.#self.permissions.moderate) {
          this.#channel.setGuests(false, []);
        }
        break;
      case 'network.status':
        this.#self.activity.unstable_level = event.unstable_level;
        break;
    }
    this.#sync();
    room.emit('notify', { ...event });
  }

  /** The server already drops this media, but users rely on the device being off too. */
  #turnOff(tracks: LocalParticipant['camera' | 'screen'][]): void {
    for (const track of tracks) {
      if (track.enabled) {
        this.#room.emit('moderated', track);
      }
      void track.setEnabled(false);
    }
  }

  #onTrack({ id }: MediaStream, track: MediaStreamTrack, isAdded: boolean): void {
    const [{ media }, kind] = [this.#peers.get(id), track.kind as Kind];
    // A track's removal can follow the arrival of its successor.
    if (isAdded || media[kind] === track) {
      media[kind] = isAdded ? track : undefined;
      // One offer can bring hundreds of tracks. A microtask would run after each of them.
      clearTimeout(this.#trackTimer);
      this.#trackTimer = setTimeout(() => this.#sync());
    }
  }

  #describeSelf(attributes: Attributes): void {
    update(this.#room.local, { attributes, name: displayName(this.#self, attributes) });
    this.#room.changed();
  }

  #onMessage(connectionId: string, message: Pick<Message, 'data' | 'topic' | 'isPrivate'> | undefined): void {
    const room = this.#room;
    this.#peers.get(connectionId).undecryptable.message = !message;
    if (!message || room.session !== this) {
      return;
    }
    if (message.topic.startsWith('starling:')) {
      room.emit('reserved', { ...message, connectionId });
    } else {
      const from = room.participants.find((participant) => participant.connectionId === connectionId);
      room.emit('message', { ...message, from, connectionId, text: new TextDecoder().decode(message.data) });
    }
  }

  #onEncryption({ connectionId, kind, sending, error }: Status): void {
    if (!sending) {
      this.#peers.get(connectionId).undecryptable[kind] = error !== null;
    } else if (error) {
      this.#room.emit('error', wrap('encryption', `${kind} cannot be encrypted and is not sent`, error));
    }
  }

  #tick(): void {
    const pc = this.link.connection?.pc;
    if (!pc) {
      return;
    }
    const nowMs = performance.now();
    const { microphone, camera } = this.#room.local;
    const { role, adaptive = true } = this.#options;
    this.#peers.poll(pc, nowMs);
    this.#sync();
    // A processor's track has a size only after its first frame, and a canvas can be resized.
    const width = camera.media?.getSettings().width;
    if (width !== this.#cameraWidth) {
      this.#cameraWidth = width;
      this.link.refresh();
    }
    this.#declarations.declare('Observe', {}, nowMs);
    this.#attributes.tick(this.#declarations, nowMs);
    if (role !== 'recvonly') {
      this.#declarations.declare('SetMuted', { audio: microphone.muted, video: camera.muted }, nowMs);
    }
    this.#isLimited ||= role !== 'sendonly' && adaptive;
    if (this.#isLimited) {
      this.#declarations.declare('LimitSubscription', adaptive ? subscriptionOf(this.#peers.all(), nowMs) : {}, nowMs);
    }
  }

  #sync(): void {
    const nowMs = performance.now();
    if (nowMs < this.#frozenUntilMs) {
      return;
    }
    const peers = this.#peers.present(nowMs);
    this.#roster.update(peers, nowMs);
    this.#messages.release();
    const cameras = peers.filter(({ media, isScreen }) => media.video && !isScreen);
    const camerasInFull = cameras.some((peer) => peer.isOnOlderNode(nowMs)) ? cameras.length + 1 : 0;
    if (update(this.#audience, { participants: this.#room.participants.length + 1, camerasInFull })) {
      this.link.refresh();
    }
    this.playback.refresh();
    if (update(this.#room.local, this.#self.status(nowMs))) {
      this.#room.changed();
    }
  }
}
