// Elements, made of values that are never markup.

export const byId = (id) => document.getElementById(id);

const DRAWN = ['svg', 'path', 'rect', 'title'];

/** @param attributes those that are false or undefined are left out; `onclick` is a function */
export function h(tag, attributes = {}, ...children) {
  const made = DRAWN.includes(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name === 'onclick') {
      made.onclick = value;
    } else if (value !== false && value !== undefined) {
      made.setAttribute(name, value);
    }
  }
  made.append(...children.flat().filter((child) => child !== false && child !== undefined));
  return made;
}

const keyOf = (node) => node.getAttribute?.('data-key') ?? null;

/**
 * Makes the children of an element as these are, changing only what differs: the keyboard's focus and a screen reader's place stay, and no button
 * vanishes under a finger. An element with `data-key` never becomes one with another key.
 */
export function render(parent, wanted) {
  const keys = new Set(wanted.map(keyOf));
  [...parent.childNodes].filter((child) => keyOf(child) !== null && !keys.has(keyOf(child))).forEach((child) => child.remove());
  wanted.forEach((node, i) => {
    const there = [...parent.childNodes].slice(i).find((child) => child.nodeName === node.nodeName && keyOf(child) === keyOf(node));
    if ((there ?? node) !== parent.childNodes[i]) {
      parent.insertBefore(there ?? node, parent.childNodes[i] ?? null);
    }
    if (there) {
      adapt(there, node);
    }
  });
  [...parent.childNodes].slice(wanted.length).forEach((child) => child.remove());
}

function adapt(there, node) {
  if (there.nodeType === Node.TEXT_NODE) {
    if (there.data !== node.data) {
      there.data = node.data;
    }
    return;
  }
  // What the reader has unfolded stays so.
  there.getAttributeNames().filter((name) => !node.hasAttribute(name) && name !== 'open').forEach((name) => there.removeAttribute(name));
  node.getAttributeNames().filter((name) => there.getAttribute(name) !== node.getAttribute(name))
    .forEach((name) => there.setAttribute(name, node.getAttribute(name)));
  there.onclick = node.onclick;
  render(there, [...node.childNodes]);
}
