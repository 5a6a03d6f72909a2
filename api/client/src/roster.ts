import { nameOf } from '../../src/main/pages/shared/names.js';
import type { RoomModel } from './model.js';
import { type Attributes, Participant } from './participant.js';
import type { Peer } from './peers.js';
import type { Track } from './track.js';
import { update } from './update.js';

/** Packets of an old connection can still be in the jitter buffer when its successor appears. */
const OVERLAP_MS = 1000;
/** Longer than the interval of silent audio packets, plus that of our polling. */
const SILENT_MS = 700;

/**
 * Omits connections that their client has replaced; the server notices their end only later. Anyone can claim to be that client unless the server
 * assigns the client id, so a connection that still delivers packets stays, and its supposed successor waits until the overlap is over.
 */
function withoutReplaced(all: Peer[], nowMs: number): Peer[] {
  const peers = all.filter((peer, i) => peer.person === undefined || nowMs > peer.announcedMs + OVERLAP_MS + SILENT_MS
    || all.slice(0, i).every((earlier) => nowMs > earlier.lastPacketMs + SILENT_MS));
  return peers.filter((peer, i) => {
    const next = peers[i + 1];
    return !next || peer.person === undefined || peer.lastPacketMs > next.announcedMs + OVERLAP_MS;
  });
}

export function displayName({ description, person }: Peer, attributes: Attributes): string {
  // A random client id is no name, nor is a guest's first connection id, which a ticket keeps as its client id.
  const id = description?.client_id ?? '';
  // The node refuses this attribute if it has assigned a name.
  return nameOf({ metadata: { name: attributes.name } }) || nameOf({ ...description, client_id: person && (id === person || /^[0-9A-Z]{26}$/.test(id)) ? '' : id });
}

/** Groups connections into participants, and emits the differences. */
export class Roster {
  readonly #room: Pick<RoomModel, 'emit' | 'set'>;
  readonly #encrypts: boolean;
  #participants = new Map<string, Participant>();

  constructor(room: Pick<RoomModel, 'emit' | 'set'>, encrypts: boolean) {
    this.#room = room;
    this.#encrypts = encrypts;
  }

  /** @param peers oldest first */
  update(peers: Peer[], nowMs: number): void {
    const clients = new Map<string, Peer[]>();
    for (const peer of peers) {
      peer.videoTrack = undefined;
      const key = peer.clientKey;
      clients.set(key, [...clients.get(key) ?? [], peer]);
    }
    const before = this.#participants;
    let changed = false;
    this.#participants = new Map();
    for (const [key, connections] of clients) {
      const mains = withoutReplaced(connections.filter((peer) => !peer.isScreen), nowMs);
      const screens = withoutReplaced(connections.filter((peer) => peer.isScreen), nowMs);
      const kept = new Set([...mains, ...screens]);
      for (const peer of connections) {
        peer.replacedMs = kept.has(peer) ? undefined : peer.replacedMs ?? nowMs;
      }
      for (const [i, peer] of [...mains, ...screens.slice(mains.length)].entries()) {
        const id = i === 0 ? key : `${key}/${peer.id}`;
        const participant = before.get(id) ?? new Participant(id);
        const isNew = !before.delete(id);
        this.#participants.set(id, participant);
        if (isNew) {
          this.#room.emit('participantJoined', participant);
        }
        const connectionCount = (mains[i] && screens[i] ? 2 : 1) + (i === 0 ? connections.length - kept.size : 0);
        if ([this.#describe(participant, peer, connectionCount, nowMs), this.#assignTracks(participant, mains[i], screens[i])].includes(true)) {
          changed = true;
          this.#room.emit('participantChanged', participant);
        }
      }
    }
    for (const participant of before.values()) {
      this.#assignTracks(participant, undefined, undefined);
      participant.tracks.forEach((track) => track.detach());
      this.#room.emit('participantLeft', participant);
    }
    if (changed || before.size > 0) {
      this.#room.set({ participants: [...this.#participants.values()] });
    }
  }

  #describe(participant: Participant, peer: Peer, connectionCount: number, nowMs: number): boolean {
    const { audio, video, message } = peer.undecryptable;
    const status = peer.status(nowMs);
    const attributes = peer.attributesAfter(participant.attributes, nowMs);
    return update(participant, {
      ...status,
      speakingChangedMs: status.speaking === participant.speaking ? participant.speakingChangedMs : nowMs,
      clientId: peer.description?.client_id ?? '',
      connectionId: peer.id,
      connectionCount,
      role: peer.description?.role ?? 'sendrecv',
      name: participant.connectionId === peer.id && participant.attributes === attributes ? participant.name : displayName(peer, attributes),
      attributes,
      metadata: peer.description?.metadata,
      // Media that decrypts proves the key, whatever one message says.
      keyMismatch: this.#encrypts ? video ?? audio ?? message ?? false : peer.isEncrypted && !peer.hasMedia,
    });
  }

  #assignTracks(participant: Participant, main: Peer | undefined, screen: Peer | undefined): boolean {
    return participant.tracks.map((track) => this.#assign(participant, track, track.source.startsWith('screen') ? screen : main)).includes(true);
  }

  #assign(participant: Participant, track: Track, peer: Peer | undefined): boolean {
    const { kind } = track;
    const unsupported = !!peer?.unsupported[kind];
    // It stays available while a new connection's media is on its way.
    const available = !!peer && (track.available || !!peer.media[kind] || unsupported);
    if (available !== track.available) {
      this.#room.emit(available ? 'trackAdded' : 'trackRemoved', { track, participant });
      if (!available) {
        track.removeCreatedElements();
      }
    }
    if (peer && kind === 'video') {
      peer.videoTrack = track;
    }
    track.setMedia(peer?.media[kind]);
    return update(track, { available, unsupported, muted: !available || peer.isMuted(kind), paused: kind === 'video' && !!peer?.isPaused });
  }
}
