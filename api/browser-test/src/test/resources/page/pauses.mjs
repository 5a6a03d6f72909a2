// How long somebody has heard and seen nothing of the others, at the receiver: by when the browser last played a packet of each track.

const TICK = 10;
// By track: its latest packet, when that was noticed, and the longest wait for one.
const tracks = new Map();

/** Looks from now on at all that the connection receives. */
export function watchPauses(connection) {
  setInterval(() => {
    for (const receiver of connection()?.getReceivers() ?? []) {
      const [source] = receiver.getSynchronizationSources();
      if (source && receiver.track.readyState === 'live') {
        note(receiver.track, source.rtpTimestamp);
      }
    }
  }, TICK);
}

function note({ id, kind }, timestamp) {
  const now = performance.now();
  const known = tracks.get(id) ?? { kind, timestamp, since: now, longest: 0 };
  known.longest = Math.max(known.longest, now - known.since);
  tracks.set(id, known.timestamp === timestamp ? known : { ...known, timestamp, since: now });
}

/** The longest since the last call, milliseconds; one that has not ended counts, too. */
export function takePauses() {
  const longest = { audio: 0, video: 0 };
  for (const known of tracks.values()) {
    longest[known.kind] = Math.max(longest[known.kind], Math.round(known.longest));
    known.longest = 0;
  }
  return longest;
}
