import type { Peer } from './peers.js';

const MAX_SENDERS = 500;
/** Of r0 from a 720p camera. It applies until the server reports the real sizes. */
const DEFAULT_HEIGHT = 180;
/** Enlarging video by a fifth is hardly visible. */
const MAX_ENLARGEMENT = 1.2;
/** By level. */
const LIMITS = [{ video: false }, { rid: 'r0' }, { rid: 'r1' }, { rid: 'r2' }];
/** A new sender starts at this level, so that its first frame does not wait for a request. */
const SMALL = 1;
/** Each switch costs a key frame, so scrolling and resizing must not cause many. */
const LOWER_AFTER_MS = 1000;

function neededLevel(peer: Peer, nowMs: number): number {
  if (!peer.videoTrack) {
    // The packets of a connection that seems replaced show whether it is alive.
    return peer.isOwn ? 0 : SMALL;
  }
  const needed = peer.videoTrack.neededHeight(nowMs) / MAX_ENLARGEMENT;
  const heightOf = (rid: string) => peer.activity.encodings?.find((encoding) => encoding.rid === rid)?.height;
  const smallest = heightOf('r0') ?? DEFAULT_HEIGHT;
  return [0, smallest, heightOf('r1') ?? 2 * smallest, Infinity].findIndex((height) => needed <= height);
}

/** Returns the parameters of `LimitSubscription` that fit each video to its elements. */
export function subscriptionOf(peers: Peer[], nowMs: number): object {
  const senders = peers.filter(({ media }) => media.video).map((peer) => {
    // Only a frame that decrypts clears keyMismatch, and pages hide the video until then.
    const level = Math.max(neededLevel(peer, nowMs), peer.undecryptable.video ? SMALL : 0);
    peer.subscribed ??= { level: SMALL, neededMs: nowMs };
    if (level >= peer.subscribed.level || nowMs - peer.subscribed.neededMs >= LOWER_AFTER_MS) {
      peer.subscribed = { level, neededMs: nowMs };
    }
    return { peer, level: peer.subscribed.level };
  });
  return {
    others: LIMITS[SMALL],
    senders: senders.filter(({ level }) => level !== SMALL).sort((a, b) => b.level - a.level).slice(0, MAX_SENDERS)
      .map(({ peer, level }) => ({ connection_id: peer.id, ...LIMITS[level], ...(peer.isOwn && { audio: false }) })),
  };
}
