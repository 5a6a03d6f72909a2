// The tile with one's own picture.

import * as focus from './focus.js';
import { t } from './shared/words.js';
import { byId } from './show.js';

/** While it is on, and while it is off. */
const TEXTS = { audio: [t('mute'), t('unmute')], video: [t('stop video'), t('start video')] };
const tile = byId('own');
let stream = null;

export function show(source, wanted) {
  stream = source?.stream ?? null;
  tile.hidden = !wanted.sends;
  tile.querySelector('video').srcObject = stream;
  tile.querySelector('figcaption b').textContent = wanted.name === '' ? t('You') : t('You ({name})', wanted);
  tile.dataset.video = wanted.video ? 'yes' : 'none';
  for (const kind of Object.keys(TEXTS)) {
    mark(byId(`mute-${kind}`), kind, false);
    byId(`mute-${kind}`).hidden = !wanted[kind];
  }
}

function mark(button, kind, off) {
  button.toggleAttribute('data-off', off);
  button.textContent = TEXTS[kind][Number(off)];
}

export function setId(connectionId) {
  tile.querySelector('figcaption code').textContent = connectionId;
  focus.mark(tile);
}

export function hide() {
  stream = null;
  tile.hidden = true;
  tile.querySelector('video').srcObject = null;
}

/** Sends silence or a black picture, or no longer. */
export function toggle(button, kind) {
  const off = !button.hasAttribute('data-off');
  mark(button, kind, off);
  stream?.getTracks().filter((track) => track.kind === kind).forEach((track) => {
    track.enabled = !off;
  });
}
