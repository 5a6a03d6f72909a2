// Finds the links in a chat message.

import { h } from './shared/dom.js';

/** Only ASCII: Japanese has no space after a link, and other letters could disguise a host. */
const LINK = /(https?:\/\/[\w!#$%&'()*+,./:;=?@[\]~-]+)/i;

/** Without the punctuation of the sentence around it. */
function trimmed(link) {
  const isInBrackets = link.split(')').length > link.split('(').length;
  return (isInBrackets ? link.slice(0, link.lastIndexOf(')')) : link).replace(/[!',.:;?]+$/, '');
}

/** `https://bank.example@evil.example` stays text. */
function isPlain(link) {
  try {
    const { username, password } = new URL(link);
    return !username && !password;
  } catch {
    return false;
  }
}

/** Returns texts and `a` elements, each of which shows its own address. `dir` keeps a direction mark before it from reversing that. */
export function withLinks(text) {
  return text.split(LINK).flatMap((part, i) => {
    const link = i % 2 === 1 && trimmed(part);
    return link && isPlain(link) ? [h('a', { href: link, dir: 'ltr', target: '_blank', rel: 'noopener noreferrer' }, link), part.slice(link.length)] : part;
  });
}
