// One tile per participant whose media arrives, keyed by connection id (the stream id the server gives).

import * as choice from './choice.js';
import * as focus from './focus.js';
import { t } from './shared/words.js';

const container = document.getElementById('tiles');
const template = document.getElementById('tile');
const nobody = document.getElementById('nobody');
const names = new Map();
/** Which simulcast encodings arrive, as far as the server has told; of all others the one that was asked for. */
const rids = new Map();
let asked = '';

function nameOf(connectionId) {
  return names.get(connectionId) ?? t('Guest');
}

function find(connectionId) {
  return container.querySelector(`figure[data-connection-id="${CSS.escape(connectionId)}"]`);
}

function refresh(tile) {
  const video = tile.querySelector('video');
  const stream = video.srcObject;
  // A video element is silent until its first picture, and of some senders none comes.
  const audio = tile.querySelector('audio');
  if (audio.srcObject?.getTracks()[0] !== stream.getAudioTracks()[0]) {
    audio.srcObject = new MediaStream(stream.getAudioTracks());
  }
  tile.dataset.video = stream.getVideoTracks().length > 0 ? 'yes' : 'none';
  tile.dataset.audio = stream.getAudioTracks().length > 0 ? 'yes' : 'none';
  tile.querySelector('meter').hidden = tile.dataset.audio === 'none';
  tile.querySelector('select').hidden = tile.dataset.video === 'none';
}

// Pages without a click may not play sound: offer a button.
async function play(tile) {
  const audio = tile.querySelector('audio');
  const button = tile.querySelector('.unmute');
  if (tile.dataset.audio === 'none') {
    button.hidden = true;
    return;
  }
  try {
    await audio.play();
    button.hidden = true;
  } catch (e) {
    button.hidden = e.name !== 'NotAllowedError';
    button.onclick = () => play(tile);
  }
}

/** Remembers the name of a member, and shows it; without one it keeps the one it has. */
export function setName(connectionId, name) {
  if (name === '') {
    return;
  }
  names.set(connectionId, name);
  const tile = find(connectionId);
  if (tile) {
    tile.querySelector('figcaption b').textContent = name;
  }
}

/** Which simulcast encoding was asked for, of everybody. */
export function setAsked(rid) {
  asked = rid;
}

/** Which one of somebody arrives. */
export function setRid(connectionId, rid) {
  rids.set(connectionId, rid);
}

/** Which one arrives, as far as that is known. */
export function ridOf(connectionId) {
  return rids.get(connectionId) ?? asked;
}

/** Shows a remote stream, or refreshes its tile when a track was added or taken away. */
export function showStream(stream) {
  let tile = find(stream.id);
  if (!tile) {
    tile = template.content.firstElementChild.cloneNode(true);
    tile.dataset.connectionId = stream.id;
    tile.querySelector('figcaption b').textContent = nameOf(stream.id);
    tile.querySelector('figcaption code').textContent = stream.id;
    tile.querySelector('select').value = asked;
    focus.mark(tile);
    choice.mark(tile);
    container.append(tile);
  }
  const video = tile.querySelector('video');
  if (video.srcObject !== stream) {
    video.muted = true; // its sound comes by the audio element
    video.srcObject = stream;
  }
  refresh(tile);
  play(tile);
  nobody.hidden = true;
}

/** A track left this stream: without tracks the participant is gone. */
export function trackRemoved(stream) {
  const tile = find(stream.id);
  if (!tile) {
    return;
  }
  if (stream.getTracks().length === 0) {
    remove(stream.id);
    return;
  }
  refresh(tile);
}

export function remove(connectionId) {
  const tile = find(connectionId);
  if (tile) {
    tile.querySelector('video').srcObject = null;
    tile.querySelector('audio').srcObject = null;
    tile.remove();
  }
  nobody.hidden = container.querySelector('figure[data-connection-id]') !== null;
}

export function removeAll() {
  container.querySelectorAll('figure[data-connection-id]').forEach((tile) => remove(tile.dataset.connectionId));
  names.clear();
  rids.clear();
  choice.clear();
}

/** A short line of figures on a tile, and how loud it is (0..1). */
export function setFacts(connectionId, text, level) {
  const tile = find(connectionId);
  if (tile) {
    tile.querySelector('.facts').textContent = text;
    tile.querySelector('meter').value = Math.sqrt(level ?? 0);
  }
}

export function nameFor(connectionId) {
  return names.get(connectionId) ?? connectionId.slice(0, 6);
}
