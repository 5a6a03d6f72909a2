// The pictures: shared screens and who has the focus large, everybody else beside them.

import { keepingFocus } from './focus.js';
import { icon } from './icons.js';
import * as layout from './layout.js';
import { byId, h, render } from './shared/dom.js';
import { t } from './shared/words.js';
import { buttonsFor } from './viewing.js';

const MARKS = { hand: t('hand raised'), speaking: t('speaking'), muted: t('muted'), noCamera: t('no camera'), badLine: t('poor connection') };
const COLOURS = 5;
const CROWD = 12;
const areas = [byId('large'), byId('small')];

/** By id: `figure`, `video`, and as what it was last `drawn`. */
const tiles = new Map();

function make(id) {
  // Without `inert`, Firefox's tab key stops at each video.
  const video = Object.assign(h('video', { 'aria-hidden': 'true', inert: '' }), { disablePictureInPicture: true });
  video.addEventListener('resize', () => video.toggleAttribute('data-upright', video.videoHeight > video.videoWidth));
  const [view, over, buttons, caption] = [h('div', { class: 'view' }, video), h('div'), h('div', { class: 'buttons' }), h('figcaption')];
  return { figure: h('figure', { class: 'tile', 'data-id': id }, view, over, buttons, caption), view, video, over, buttons, caption };
}

function draw({ figure, view, over, buttons, caption }, seen, picture) {
  const { name, title, screen, mirrored, pinned, full, zoomed, problem, marks } = seen;
  for (const [flag, on] of Object.entries({ screen, mirrored, picture, pinned, full, zoomed, speaking: marks.speaking })) {
    figure.toggleAttribute(`data-${flag}`, Boolean(on));
  }
  // The arrow keys scroll a zoomed screen.
  for (const [attribute, value] of Object.entries({ tabindex: 0, role: 'img', 'aria-label': title })) {
    zoomed ? view.setAttribute(attribute, value) : view.removeAttribute(attribute);
  }
  render(buttons, buttonsFor(seen));
  const letters = [...name];
  const colour = letters.reduce((sum, letter) => sum + letter.codePointAt(0), 0) % COLOURS;
  const words = Boolean(problem) && h('p', { class: 'problem', role: 'alert' }, problem);
  const initial = h('span', { class: 'initial', 'data-colour': colour, 'aria-hidden': 'true' }, letters[0].toUpperCase());
  render(over, [picture ? words : h('div', { class: 'instead' }, initial, words)].filter(Boolean));
  render(caption, [h('b', {}, title), ...Object.keys(MARKS).filter((mark) => marks[mark]).map((mark) => icon(mark, MARKS[mark]))]);
}

function update({ track, ...seen }) {
  if (!tiles.has(seen.id)) {
    tiles.set(seen.id, make(seen.id));
  }
  const tile = tiles.get(seen.id);
  if (tile.track !== track) {
    tile.track?.detach(tile.video);
    tile.track = track;
    track?.attach(tile.video);
  }
  const picture = Boolean(track) && !seen.marks.noCamera && tile.video.videoWidth > 0;
  const drawn = JSON.stringify([seen, picture]);
  if (tile.drawn !== drawn) {
    tile.drawn = drawn;
    draw(tile, seen, picture);
  }
  return tile;
}

function arrange(all) {
  const ids = new Set(all.map(({ id }) => id));
  let moved = false;
  for (const [id, { figure, video, track }] of [...tiles].filter(([each]) => !ids.has(each))) {
    track?.detach(video);
    figure.remove();
    tiles.delete(id);
    moved = true;
  }
  for (const seen of all) {
    const [{ figure }, area] = [update(seen), areas[seen.large ? 0 : 1]];
    if (figure.parentElement !== area) {
      area.append(figure);
      moved = true;
    }
  }
  if (moved) {
    areas[0].hidden = areas[0].childElementCount === 0;
    areas[1].hidden = areas[1].childElementCount === 0;
    byId('stage').toggleAttribute('data-crowd', all.length > CROWD);
    areas.forEach(layout.fit);
  }
}

/** @param all each with `id`, `name`, `title`, `track`, `marks`, and perhaps `large`, `screen`, `mirrored`, a `problem` in words, and what viewing.js adds */
export const show = (all) => keepingFocus(byId('stage'), () => arrange(all));

areas.forEach(layout.follow);
