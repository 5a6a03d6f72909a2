// Words where the pictures are: for a moment above them, or in their place.

import { byId } from './shared/dom.js';

let timer;

export function toast(text, milliseconds = 5000) {
  clearTimeout(timer);
  byId('toast').textContent = text;
  timer = setTimeout(() => byId('toast').replaceChildren(), milliseconds);
}

/** For screen readers only. */
export function speak(text) {
  byId('spoken').textContent = text;
}

/** @param more `detail` for whoever is asked for help, and the text of the button that joins `again` */
export function notice(head, text, { detail = '', again } = {}) {
  byId('notice').hidden = false;
  if (byId('notice-head').textContent !== head) {
    byId('notice-head').textContent = head;
    byId('notice-text').textContent = text;
  }
  byId('notice-detail').textContent = detail;
  Object.assign(byId('again'), { hidden: !again, textContent: again ?? '' });
}

export function clearNotice() {
  byId('notice').hidden = true;
  byId('notice-head').textContent = '';
}
