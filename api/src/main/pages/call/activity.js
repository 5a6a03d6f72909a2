// Who speaks, and whose picture has stopped coming: from what the browser has last received.

/** About -40 dB: quiet speech is above it, a room behind noise suppression below. */
const SPEECH = 0.01;
/** From one word to the next. */
const HOLD = 700;
const STALLED = 3000;

/** By track: `since` when it is known or last had something new, and its `last` packet. */
const news = new WeakMap();
/** By person: when last. */
const loud = new WeakMap();

/** Whether who has this level now counts as speaking. */
export function speaks(who, level, now) {
  if (level > SPEECH) {
    loud.set(who, now);
  }
  return now - (loud.get(who) ?? -Infinity) < HOLD;
}

function look(receiver, now) {
  const [source] = receiver.getSynchronizationSources();
  const before = news.get(receiver.track);
  const fresh = source !== undefined && source.rtpTimestamp !== before?.last;
  if (fresh || !before) {
    news.set(receiver.track, { since: now, last: source?.rtpTimestamp });
  }
  return { level: fresh ? source.audioLevel ?? 0 : 0, quiet: now - news.get(receiver.track).since };
}

/** Notes it in each of these members. */
export function observe(pc, members, now) {
  const receivers = new Map(pc.getReceivers().map((receiver) => [receiver.track, receiver]));
  for (const member of members) {
    const [audio, video] = [member.stream?.getAudioTracks()[0], member.stream?.getVideoTracks()[0]]
      .map((track) => receivers.has(track) && look(receivers.get(track), now));
    member.speaking = speaks(member, audio ? audio.level : 0, now);
    member.stalled = video && video.quiet > STALLED;
    member.silent = !audio || audio.quiet > STALLED;
  }
}
