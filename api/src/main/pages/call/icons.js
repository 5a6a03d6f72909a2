// Small drawings, as lines in a square of 24.

import { h, render } from './shared/dom.js';

const MICROPHONE = 'M9 6a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0zM5.5 11a6.5 6.5 0 0 0 13 0M12 17.5V21';
const CAMERA = 'M5 6h8a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2zM15 10.5l6-3v9l-6-3';
const STRUCK = 'M3 3l18 18';
const PIN = 'M8 3h8M9.5 3v6L6 15h12l-3.5-6V3M12 15v6';
const LENS = 'M4 11a7 7 0 1 0 14 0 7 7 0 1 0-14 0M16 16l5 5M8 11h6';
const LINES = {
  microphone: MICROPHONE,
  muted: MICROPHONE + STRUCK,
  camera: CAMERA,
  noCamera: CAMERA + STRUCK,
  speaking: 'M4 10v4M9.3 5v14M14.7 8v8M20 11v2',
  badLine: 'M4 20v-3M9 20v-7M14 20h.01M19 20h.01M19 4v11',
  screen: 'M3 4h18v13H3zM8 21h8M12 13.5v-6M9 10l3-3 3 3',
  chat: 'M4 4h16v12h-9l-5 4v-4H4z',
  settings: 'M3 7h9M18 7h3M3 17h3M12 17h9M12 7a3 3 0 1 0 6 0 3 3 0 1 0-6 0M6 17a3 3 0 1 0 6 0 3 3 0 1 0-6 0',
  leave: 'M2.5 13c5-5.5 14-5.5 19 0l-2.5 3-3.5-1.5v-2.5q-3.5-1-7 0v2.5L5 16z',
  invite: 'M6 8a3.5 3.5 0 1 0 7 0 3.5 3.5 0 1 0-7 0M3 20a6.5 5 0 0 1 13 0M19 7v6M16 10h6',
  people: 'M6 8a3.5 3.5 0 1 0 7 0 3.5 3.5 0 1 0-7 0M3 20a6.5 5 0 0 1 13 0M17 5a3.5 3.5 0 0 1 0 6M19 15.5q2.5 1.5 2.5 4.5',
  record: 'M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M9 12a3 3 0 1 0 6 0 3 3 0 1 0-6 0M11 12h2',
  stop: 'M6 6h12v12H6z',
  hand: 'M8 14V5.5a1.5 1.5 0 0 1 3 0V11V4a1.5 1.5 0 0 1 3 0v7V5.5a1.5 1.5 0 0 1 3 0V12V8.5a1.5 1.5 0 0 1 3 0V15a6.5 6.5 0 0 1-12 3.5L4 13q1.5-2.5 4 1',
  remove: 'M6 8a3.5 3.5 0 1 0 7 0 3.5 3.5 0 1 0-7 0M3 20a6.5 5 0 0 1 13 0M17 8l5 5M22 8l-5 5',
  lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
  close: 'M6 6l12 12M18 6L6 18',
  pin: PIN,
  unpin: PIN + STRUCK,
  expand: 'M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5',
  shrink: 'M9 4v5H4M20 9h-5V4M15 20v-5h5M4 15h5v5',
  zoomIn: `${LENS}M11 8v6`,
  zoomOut: LENS,
};

/** @param meaning in words, if none stand beside it */
export function icon(name, meaning) {
  const told = meaning ? { role: 'img', 'aria-label': meaning, 'data-mark': name, 'data-key': name } : { 'aria-hidden': 'true' };
  return h('svg', { class: 'icon', viewBox: '0 0 24 24', ...told }, meaning && h('title', {}, meaning), h('path', { d: LINES[name] }));
}

/** @param key keeps it the same element, with the focus, while its icon and meaning change */
export function iconButton(key, name, meaning, onclick) {
  return h('button', { type: 'button', class: 'icon-button', 'data-key': key, 'aria-label': meaning, title: meaning, onclick }, icon(name));
}

export function label(button, name, text, ...more) {
  render(button, [icon(name), h('span', {}, text), ...more]);
}
