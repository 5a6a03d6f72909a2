// Who has the focus in a channel with spotlight, as the server said it last.

import { t } from './shared/words.js';

/** By connection id: the word for it. */
const focused = new Map();

/** Marks the picture of somebody who has it: one's own, too. */
export function mark(tile) {
  const word = focused.get(tile.querySelector('code').textContent);
  const badge = tile.querySelector('.focus');
  badge.hidden = word === undefined;
  badge.textContent = word ?? '';
}

function markAll() {
  document.querySelectorAll('#tiles figure').forEach(mark);
}

export function onNotify(event) {
  if (event.event_type === 'spotlight.focused') {
    focused.set(event.connection_id, event.fixed ? t('focus, fixed') : t('focus'));
  } else {
    focused.delete(event.connection_id);
  }
  markAll();
}

/** Somebody has left. */
export function remove(connectionId) {
  focused.delete(connectionId);
}

/** Connection ids, the latest last. */
export const all = () => [...focused.keys()];

export function clear() {
  focused.clear();
  markAll();
}
