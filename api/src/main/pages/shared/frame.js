// What stands around each page for operators: the way to the others, whether the node answers, and what came of a button.

import { byId, h } from './dom.js';
import { offerOther, t } from './words.js';

const PAGES = { cluster: t('Cluster'), why: t('No picture?'), recordings: t('Recordings') };

const { page } = document.body.dataset;
const up = page in PAGES ? '../' : './';
const language = h('button', { type: 'button', class: 'quiet' });
const header = document.querySelector('header');
header.prepend(h('a', { href: up }, h('img', { src: 'shared/icon.svg', alt: t('All pages'), width: 32, height: 32 })));
header.append(h('nav', { 'aria-label': t('Pages') },
  Object.entries(PAGES).map(([name, text]) => h('a', { href: `${up}${name}/`, 'aria-current': name === page && 'page' }, text))), language);
offerOther(language);

const message = h('p', { id: 'message', class: 'note', role: 'alert', onclick: () => say('') });
document.querySelector('main').prepend(message);

/** @param kind 'error', 'warn' or 'info' */
export function say(text, kind = 'error') {
  message.dataset.kind = kind;
  message.textContent = text;
}

/** The line at the top: of when and of which node the page tells. */
export function status(text, stale = false) {
  Object.assign(byId('when'), { textContent: text, className: stale ? 'stale' : '' });
}

let busy = false;

/** A button for something that takes a while and may fail; one such thing at a time. */
export function button(text, action, attributes = {}) {
  const onclick = async () => {
    if (busy) {
      return;
    }
    busy = true;
    say('');
    try {
      await action();
    } catch (e) {
      say(e.message);
    }
    busy = false;
  };
  return h('button', { type: 'button', ...attributes, onclick }, text);
}

/** @param rows each with `key` and `cells` */
export function table(heads, rows, none) {
  if (rows.length === 0) {
    return h('p', { class: 'soft' }, none);
  }
  return h('table', {}, h('thead', {}, h('tr', {}, heads.map((head) => h('th', {}, head || h('span', { class: 'unseen' }, t('Action')))))),
    h('tbody', {}, rows.map(({ key, cells }) => h('tr', { 'data-key': key }, cells.map((cell, i) => h('td', { 'data-head': heads[i] }, cell))))));
}
