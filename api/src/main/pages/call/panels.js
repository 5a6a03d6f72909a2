// The chat and the participant list, of which one at a time is open beside the videos.

import { byId } from './shared/dom.js';

const panels = new Map();

function set(id, isOpen) {
  const { button, onToggled } = panels.get(id);
  byId(id).hidden = !isOpen;
  button.setAttribute('aria-expanded', isOpen);
  onToggled(isOpen);
}

export function open(id) {
  [...panels.keys()].filter((other) => other !== id && !byId(other).hidden).forEach((other) => set(other, false));
  set(id, true);
}

/** @param onToggled moves the focus into the panel when it opens */
export function add(id, button, onToggled) {
  const close = () => {
    set(id, false);
    button.focus();
  };
  panels.set(id, { button, onToggled });
  button.addEventListener('click', () => (byId(id).hidden ? open(id) : close()));
  byId(id).addEventListener('keydown', (event) => event.key === 'Escape' && !event.isComposing && close());
}
