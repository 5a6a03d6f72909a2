// The parts of the page that everybody writes to.

import { byId } from './shared/dom.js';

export { byId };

export function setText(id, text) {
  byId(id).textContent = text ?? '–';
}

/** @param name 'idle', 'connecting', 'connected', 'disconnecting' or 'failed' */
export function setState(name, text) {
  const state = byId('state');
  state.dataset.state = name;
  state.querySelector('b').textContent = text ?? name;
  const open = name !== 'idle' && name !== 'failed';
  const [gone, there] = (open ? ['connect', 'disconnect'] : ['disconnect', 'connect']).map(byId);
  const hadFocus = byId('form').contains(document.activeElement);
  if (open !== byId('fields').disabled) {
    byId('asked').open = !open;
  }
  byId('fields').disabled = open;
  document.body.toggleAttribute('data-open', open);
  there.hidden = false;
  if (hadFocus && !gone.hidden) {
    there.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  gone.hidden = true;
}

/** @param kind 'error' or 'info' */
export function say(text, kind = 'error') {
  const message = byId('message');
  message.hidden = text === '';
  message.dataset.kind = kind;
  message.textContent = text;
  if (kind === 'error' && text !== '') {
    message.scrollIntoView({ block: 'nearest' });
  }
}
