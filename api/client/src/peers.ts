import { nameOf } from '../../src/main/pages/shared/names.js';
import type { Activity, Description, Notify } from './notify.js';
import { type Attributes, DEFAULT_PERMISSIONS, NO_ATTRIBUTES, type Participant } from './participant.js';
import type { Kind, Track } from './track.js';
import { isSame } from './update.js';

/** In a large audience the server omits some departures. */
const MAX_PEERS = 5000;
const MAX_OWN_IDS = 16;
/** Tracks and events can precede `connection.created`. With `signaling_notify = false` it never comes. */
export const ANNOUNCE_MS = 3000;
/** A current node has reported a new connection's quality by then. */
const REPORT_MS = 5000;
const FORGET_MS = 30_000;
const LOST_MS = 3000;
/** The server ends a connection that has been silent for this long. */
const SERVER_TIMEOUT_MS = 60_000;
/** About -40 dB: quiet speech is above it, and a room with noise suppression below. */
const SPEECH_LEVEL = 0.01;
const SPEECH_HOLD_MS = 700;
const QUALITIES = ['good', 'fair', 'poor', 'poor'] as const;

type ByKind<T> = Partial<Record<Kind, T>>;

/** What is known about one connection in the channel. */
export class Peer {
  readonly id: string;
  readonly media: ByKind<MediaStreamTrack> = {};
  readonly moderated: ByKind<boolean> = {};
  readonly unsupported: ByKind<boolean> = {};
  readonly undecryptable: ByKind<boolean> & { message?: boolean } = {};
  isOwn = false;
  description: Description | undefined;
  announcedMs = performance.now();
  activity: Activity = {};
  /** Undefined until the node reports any. */
  attributes: Attributes | undefined;
  permissions = DEFAULT_PERMISSIONS;
  isFocused = false;
  isSpeaker = false;
  isPaused = false;
  lastPacketMs = -Infinity;
  /** Since when a later connection of its client seems to have replaced it. */
  replacedMs: number | undefined;
  /** The participant's track that displays this connection. */
  videoTrack: Track | undefined;
  subscribed: { level: number; neededMs: number } | undefined;
  readonly #timestamps: ByKind<number> = {};
  #isLost = false;
  #videoMs = -Infinity;
  #lacksVideo = false;
  #outlivesReplacement = false;
  #loudMs = -Infinity;
  #excusedMs = performance.now();

  constructor(id: string) {
    this.id = id;
  }

  /** The client id that the `Room` asked for, which is random by default. Other SDKs have none. */
  get person(): string | undefined {
    const person = this.description?.metadata?.person;
    return typeof person === 'string' ? person : undefined;
  }

  /** Connections with the same key are one participant. A client can copy another's ids, but not the name that the server gave it. */
  get clientKey(): string {
    const { client_id: clientId = this.id, metadata, authz_metadata: authz } = this.description ?? {};
    const name = authz && typeof authz === 'object' ? nameOf({ authz_metadata: authz }) : '';
    const instance = typeof metadata?.starling_instance === 'string' ? [[metadata.starling_instance]] : [];
    const key = JSON.stringify([clientId, this.person, ...instance, ...(name ? [name] : [])]);
    return this.#outlivesReplacement || (metadata?.screen === true && !this.isScreen) ? `${key}#${this.id}` : key;
  }

  get isScreen(): boolean {
    const { metadata, role, video } = this.description ?? {};
    return metadata?.screen === true && role !== 'recvonly' && video !== false && !this.#lacksVideo;
  }

  get isEncrypted(): boolean {
    return !!(this.description?.authn_metadata ?? this.description?.metadata)?.starling_e2ee;
  }

  get hasMedia(): boolean {
    return !!(this.media.audio ?? this.media.video);
  }

  isRestricted(kind: Kind): boolean {
    return !!this.moderated[kind] || this.permissions[`send_${kind}`] === false;
  }

  isMuted(kind: Kind): boolean {
    return this.isRestricted(kind) || !!this.activity[`${kind}_muted`];
  }

  /** Whether its node seems to lack activity events, and therefore subscription limits too. */
  isOnOlderNode(nowMs: number): boolean {
    return !!this.person && this.activity.unstable_level === undefined && nowMs - this.announcedMs > REPORT_MS;
  }

  /** @param before those of its participant. They bridge a reconnection at either end, and stay the same object while they are equal */
  attributesAfter(before: Attributes, nowMs: number): Attributes {
    const attributes = this.attributes ?? (nowMs - this.announcedMs < REPORT_MS ? before : NO_ATTRIBUTES);
    return isSame(attributes, before) ? before : attributes;
  }

  status(nowMs: number): Pick<Participant, 'speaking' | 'quality' | 'focused' | 'permissions'> {
    // The server reports nothing about the clients of older nodes.
    const isLoud = this.activity.unstable_level === undefined && nowMs - this.#loudMs < SPEECH_HOLD_MS;
    return {
      speaking: (this.isSpeaker || isLoud) && !this.isMuted('audio'),
      quality: this.#isLost ? 'lost' : QUALITIES[this.activity.unstable_level ?? -1] ?? 'unknown',
      focused: this.isFocused,
      permissions: this.permissions,
    };
  }

  /** Stops a connection from listening unseen behind another participant, as its screen share or as its earlier connection. */
  checkClaims(nowMs: number): void {
    // A filter or encryption can keep a real share's video from this client, which is harmless if that connection cannot listen.
    if (!this.isMuted('video') && (this.media.video || this.unsupported.video || this.description?.role === 'sendonly')) {
      this.#videoMs = nowMs;
    }
    this.#lacksVideo = nowMs - Math.max(this.#videoMs, this.announcedMs) > ANNOUNCE_MS;
    this.#outlivesReplacement ||= nowMs - (this.replacedMs ?? nowMs) > SERVER_TIMEOUT_MS;
  }

  readPackets(receivers: Map<MediaStreamTrack | undefined, RTCRtpReceiver>, nowMs: number): void {
    for (const kind of ['audio', 'video'] as const) {
      const source = receivers.get(this.media[kind])?.getSynchronizationSources()[0];
      if (source && source.rtpTimestamp !== this.#timestamps[kind]) {
        this.#timestamps[kind] = source.rtpTimestamp;
        this.lastPacketMs = nowMs;
        this.#loudMs = (source.audioLevel ?? 0) > SPEECH_LEVEL ? nowMs : this.#loudMs;
      }
    }
    // Only this library's cameras are known to send frames all the time.
    if (!this.person || this.isScreen || !this.media.video || this.subscribed?.level === 0 || this.isPaused || this.isMuted('video')) {
      this.#excusedMs = nowMs;
    }
    this.#isLost = nowMs - Math.max(this.lastPacketMs, this.#excusedMs) > LOST_MS;
  }
}

/** The channel's connections, as the current connection has learned them. */
export class Peers {
  readonly #peers = new Map<string, Peer>();
  /** Includes earlier connections, which the server can list for a while. */
  #ownIds: string[] = [];

  all(): Peer[] {
    return [...this.#peers.values()];
  }

  /** The other clients' connections, oldest first. */
  present(nowMs: number): Peer[] {
    return this.all().filter((peer) => !peer.isOwn && (peer.description || (peer.hasMedia && nowMs - peer.announcedMs >= ANNOUNCE_MS)));
  }

  get(id: string): Peer {
    let peer = this.#peers.get(id);
    if (!peer) {
      if (this.#peers.size >= MAX_PEERS) {
        this.#peers.delete(this.all().find(({ hasMedia, isOwn }) => !hasMedia && !isOwn)?.id ?? '');
      }
      peer = Object.assign(new Peer(id), { isOwn: this.#ownIds.includes(id) });
      this.#peers.set(id, peer);
    }
    return peer;
  }

  addOwn(id: string): Peer {
    this.#ownIds = [id, ...this.#ownIds].slice(0, MAX_OWN_IDS);
    return Object.assign(this.get(id), { isOwn: true });
  }

  clear(): void {
    this.#peers.clear();
  }

  clearActivity(): void {
    this.#peers.forEach((peer) => Object.assign(peer, { activity: {}, isSpeaker: false, isPaused: false }));
  }

  poll(pc: RTCPeerConnection, nowMs: number): void {
    const receivers = new Map(pc.getReceivers().map((receiver) => [receiver.track, receiver]));
    for (const peer of this.#peers.values()) {
      peer.checkClaims(nowMs);
      peer.readPackets(receivers, nowMs);
      if (!peer.description && !peer.hasMedia && nowMs - peer.announcedMs > FORGET_MS) {
        this.#peers.delete(peer.id);
      }
    }
  }

  onNotify(event: Notify): void {
    switch (event.event_type) {
      case 'connection.created': {
        const { data = [], ...created } = event;
        for (const description of [...data, created]) {
          const peer = Object.assign(this.get(description.connection_id), { description, announcedMs: performance.now() });
          // The map keeps the order of the announcements, not that of the tracks.
          this.#peers.delete(peer.id);
          this.#peers.set(peer.id, peer);
        }
        break;
      }
      case 'connection.destroyed':
        this.#peers.delete(event.connection_id);
        break;
      case 'mute.changed':
        this.get(event.connection_id).moderated[event.kind] = event.muted;
        break;
      case 'rights.changed':
        this.get(event.connection_id).permissions = { ...DEFAULT_PERMISSIONS, ...event.rights };
        break;
      case 'spotlight.focused':
      case 'spotlight.unfocused':
        this.get(event.connection_id).isFocused = event.event_type === 'spotlight.focused';
        break;
      case 'track.refused':
        this.get(event.source_connection_id).unsupported[event.kind] = true;
        break;
      case 'activity.changed':
        for (const activity of event.connections ?? []) {
          this.get(activity.connection_id).activity = activity;
        }
        for (const { connection_id: id, attributes } of event.attributes ?? []) {
          this.get(id).attributes = attributes;
        }
        this.#markOnly('isSpeaker', event.speakers);
        this.#markOnly('isPaused', event.paused_video?.map((paused) => paused.connection_id));
        break;
    }
  }

  #markOnly(flag: 'isSpeaker' | 'isPaused', ids: string[] | undefined): void {
    if (ids) {
      const marked = new Set(ids.map((id) => this.get(id)));
      for (const peer of this.#peers.values()) {
        peer[flag] = marked.has(peer);
      }
    }
  }
}
