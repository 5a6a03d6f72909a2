// How the user looks at other participants' tiles: pinned, in full screen, and zoomed into a shared screen.

import { iconButton } from './icons.js';
import { t } from './shared/words.js';

/** Each is the `key` of a tile, which outlasts a reconnection of its participant. */
const chosen = { pinned: undefined, full: undefined, zoomed: undefined };
let redraw = () => {};

function choose(way, key) {
  chosen[way] = key;
  redraw();
}

/** The tile covers the page by CSS, so that notices stay visible, and iPhones, which have full screen only for a bare video, get nearly the same. */
function setFull(key) {
  choose('full', key);
  if (key) {
    document.documentElement.requestFullscreen?.().catch(() => {});
  } else if (document.fullscreenElement) {
    document.exitFullscreen().catch(() => {});
  }
}

export function onChange(listener) {
  redraw = listener;
}

/** Returns the tiles with the user's choices. A pinned tile is the only large one. */
export function apply(all) {
  const has = (way) => chosen[way] !== undefined && all.some(({ key }) => key === chosen[way]);
  if (chosen.full !== undefined && !has('full')) {
    setFull(undefined);
  }
  const hasPin = has('pinned');
  document.body.toggleAttribute('data-full', chosen.full !== undefined);
  return all.map((tile) => {
    const is = (way) => tile.key !== undefined && tile.key === chosen[way];
    const large = hasPin ? is('pinned') : tile.large;
    return { ...tile, large, pinned: is('pinned'), full: is('full'), zoomed: is('zoomed') && (large || is('full')) };
  });
}

export function buttonsFor({ key, title: name, screen, large, pinned, full, zoomed }) {
  return key === undefined ? [] : [
    screen && (large || full) && iconButton('zoom', zoomed ? 'zoomOut' : 'zoomIn', zoomed ? t('Zoom out') : t('Zoom in'), () => choose('zoomed', zoomed ? undefined : key)),
    !full && iconButton('pin', pinned ? 'unpin' : 'pin', pinned ? t('Unpin {name}', { name }) : t('Pin {name}', { name }), () => choose('pinned', pinned ? undefined : key)),
    iconButton('full', full ? 'shrink' : 'expand', full ? t('Exit full screen') : t('Full screen: {name}', { name }), () => setFull(full ? undefined : key)),
  ].filter(Boolean);
}

document.addEventListener('fullscreenchange', () => document.fullscreenElement || choose('full', undefined));
document.addEventListener('keydown', ({ key }) => key === 'Escape' && chosen.full !== undefined && setFull(undefined));
