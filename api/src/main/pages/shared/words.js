// The pages in English and Japanese. The English text is the key: ja.json beside a page, and the one here, have what it says in Japanese.

import { keep, kept } from './kept.js';

const NAMES = { en: 'English', ja: '日本語' };
const ATTRIBUTES = ['aria-label', 'placeholder', 'title'];

const inAddress = [location.search, location.hash].map((part) => new URLSearchParams(part.slice(1)).get('lang'));

export const language = [...inAddress, kept('language'), ...navigator.languages]
  .map((tag) => tag?.slice(0, 2)).find((tag) => Object.hasOwn(NAMES, tag)) ?? 'en';

/** For times and numbers: as the reader's country writes them. */
export const locale = navigator.languages.find((tag) => tag.startsWith(language)) ?? language;

/** Without its words a page is still of use. */
const load = (path) => fetch(new URL(path, import.meta.url)).then((answer) => answer.json()).then(Object.entries).catch(() => []);
const words = new Map(language === 'en' ? [] : (await Promise.all([`./${language}.json`, `../${language}.json`].map(load))).flat());

/** @param values for the names in curly brackets */
export function t(text, values = {}) {
  return (words.get(text) ?? text).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);
}

export const knows = (text) => words.has(text);

function translate(node) {
  if (node.nodeType === Node.TEXT_NODE) {
    node.data = node.data.replace(/\S.*\S/s, (text) => t(text));
    return;
  }
  for (const name of ATTRIBUTES.filter((each) => node.hasAttribute(each))) {
    node.setAttribute(name, t(node.getAttribute(name)));
  }
  [...(node instanceof HTMLTemplateElement ? node.content : node).childNodes].filter((child) => !(child instanceof Comment)).forEach(translate);
}

/** Lets a button load the page in the other language. */
export function offerOther(button) {
  const other = language === 'en' ? 'ja' : 'en';
  Object.assign(button, { lang: other, textContent: NAMES[other], hidden: false });
  button.addEventListener('click', () => {
    keep('language', other);
    const address = new URL(location);
    address.searchParams.delete('lang');
    address.hash = address.hash.replace(/(^#|&)lang=\w*/, '$1');
    history.replaceState(null, '', address);
    location.reload();
  });
}

if (inAddress.includes(language)) {
  keep('language', language); // for the next page, and for this one when it has written its address anew
}
document.documentElement.lang = language;
if (words.size > 0) {
  translate(document.documentElement);
}
