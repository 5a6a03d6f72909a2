// Makes the tiles of an area as large as they can be.

const GAP = 8;
const WIDEST = 16 / 9;
/** A camera's picture is cut to fit, but not narrower than this. */
const NARROWEST = 3 / 4;
/** Below this the area scrolls instead. */
const LEAST_WIDTH = 104;

function best(count, width, height) {
  let found = { width: 0, height: 0 };
  for (let columns = 1; columns <= count; columns++) {
    const rows = Math.ceil(count / columns);
    const [w, h] = [(width + GAP) / columns - GAP, (height + GAP) / rows - GAP];
    const size = { width: Math.min(w, h * WIDEST), height: Math.min(h, w / NARROWEST) };
    found = size.width > 0 && size.width * size.height > found.width * found.height ? size : found;
  }
  if (found.width >= LEAST_WIDTH) {
    return found;
  }
  const least = (width + GAP) / Math.max(1, Math.floor((width + GAP) / (LEAST_WIDTH + GAP))) - GAP;
  return { width: least, height: least / WIDEST };
}

export function fit(area) {
  const alone = area.childElementCount === 1 && area.firstElementChild.hasAttribute('data-screen');
  const room = { width: area.clientWidth - 1, height: area.clientHeight - 1 }; // both are rounded
  const { width, height } = alone ? room : best(area.childElementCount, room.width, room.height);
  area.style.setProperty('--width', `${Math.floor(width)}px`);
  area.style.setProperty('--height', `${Math.floor(height)}px`);
}

export function follow(area) {
  // Not at once: a scroll bar that comes of it is a change of size, too.
  new ResizeObserver(() => requestAnimationFrame(() => fit(area))).observe(area);
}
