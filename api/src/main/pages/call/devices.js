// One's own camera and microphone: whether they are on, which ones they are, and why there is none.

import { keep, kept } from './shared/kept.js';

const WISHES = {
  audio: { echoCancellation: true, noiseSuppression: true, autoGainControl: true },
  video: { width: { ideal: 1280 }, height: { ideal: 720 }, frameRate: { ideal: 30 }, facingMode: { ideal: 'user' } },
};

/** `track` is null while there is none; `problem` is the name of the browser's error; `asked` counts, so that only the last answer is taken. */
const state = {
  audio: { wanted: true, track: null, problem: undefined, asked: 0 },
  video: { wanted: true, track: null, problem: undefined, asked: 0 },
};
const listeners = [];

export const onChange = (listener) => listeners.push(listener);
export const trackOf = (kind) => state[kind].track;
export const problemOf = (kind) => state[kind].problem;
export const isWanted = (kind) => state[kind].wanted;
export const isOn = (kind) => state[kind].wanted && state[kind].track !== null;

const changed = () => listeners.forEach((listener) => listener());

function release(kind) {
  state[kind].asked++;
  state[kind].track?.stop();
  state[kind].track = null;
}

function take(track) {
  const own = state[track.kind];
  Object.assign(own, { track, problem: undefined });
  track.enabled = own.wanted;
  track.addEventListener('ended', () => own.track === track && lost(track.kind));
}

/** It was pulled out. A headset's place is taken by the next microphone, but another camera would show what nobody has chosen to show. */
function lost(kind) {
  if (kind === 'audio') {
    open([kind]);
    return;
  }
  release(kind);
  Object.assign(state.video, { wanted: false, problem: 'Ended' });
  changed();
}

/**
 * Asks for all of them in one question. Never fails.
 *
 * @param exact false if the chosen device is gone. Browsers may ignore a device id that is not exact
 */
export async function open(kinds, exact = true) {
  kinds.forEach(release); // phones open one camera at a time
  const turns = new Map(kinds.map((kind) => [kind, state[kind].asked]));
  const current = () => kinds.filter((kind) => state[kind].asked === turns.get(kind));
  const wish = (kind) => ({ ...WISHES[kind], deviceId: exact && kept(kind) ? { exact: kept(kind) } : kept(kind) });
  changed();
  try {
    const stream = await navigator.mediaDevices.getUserMedia(Object.fromEntries(kinds.map((kind) => [kind, wish(kind)])));
    stream.getTracks().forEach((track) => (current().includes(track.kind) ? take(track) : track.stop()));
  } catch (e) {
    if (exact && kinds.length === 1 && current().some(kept) && ['OverconstrainedError', 'NotFoundError'].includes(e.name)) {
      await open(kinds, false);
      return;
    }
    // One of two may be to be had. Who has said no is asked once more, for less.
    const again = kinds.length === 1 || !isSecureContext ? [] : current().filter((kind) => kind === 'audio' || e.name !== 'NotAllowedError');
    for (const kind of current().filter((each) => !again.includes(each))) {
      Object.assign(state[kind], { wanted: false, problem: isSecureContext ? e.name : 'InsecureContext' });
    }
    again.forEach((kind) => open([kind]));
  }
  changed();
}

/** A camera that is off is given back, so that its light goes out; a microphone stays open, so that no word is lost when it is on again. */
export function turn(kind, on) {
  Object.assign(state[kind], { wanted: on, problem: undefined });
  if (!on && kind === 'video') {
    release(kind);
  } else if (state[kind].track) {
    state[kind].track.enabled = on;
  } else if (on) {
    open([kind]);
  }
  changed();
}

export function choose(kind, deviceId) {
  keep(kind, deviceId);
  if (kind === 'audio' || state.video.wanted) {
    open([kind]);
  }
}

/** Gives both back. What is wanted stays, for who comes again. */
export function close() {
  Object.keys(state).forEach(release);
  changed();
}
