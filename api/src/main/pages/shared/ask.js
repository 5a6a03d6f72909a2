// Questions of the pages for operators to their node, which may want to see its api_token.

import { byId, h } from './dom.js';
import { status } from './frame.js';
import { t } from './words.js';

/** Kept by this tab, and gone with it. */
const TOKEN = 'starling_api_token';
/** More than the slowest operation takes: a move is answered after 35 s at the latest. */
const PATIENCE = 40_000;
/** Of a look that is answered at once by a node that is well. */
const LOOK_PATIENCE = 10_000;

const field = h('input', { id: 'token', type: 'password', required: '', autocomplete: 'off', size: 30 });
const form = h('form', { id: 'ask', class: 'row card', hidden: '' }, h('label', {}, 'api_token', field), h('button', { class: 'primary' }, t('Show')));
byId('when').after(form);

/** Who waits for the token. */
const waiting = [];

function wantToken(refused) {
  sessionStorage.removeItem(TOKEN);
  status(refused ? t('This is not the api_token of this node.') : t('Enter the api_token of this node.'), refused);
  byId('content').hidden = true;
  form.hidden = false;
  field.focus();
}

form.addEventListener('submit', (event) => {
  event.preventDefault();
  const token = field.value.trim();
  field.value = '';
  if (!/^[\x21-\x7e]+$/.test(token)) {
    wantToken(true);
    return;
  }
  sessionStorage.setItem(TOKEN, token);
  form.hidden = true;
  byId('content').hidden = false;
  status('');
  waiting.splice(0).forEach((resume) => resume());
});

/** What the node answers, once it has been told the token. Its refusals are errors. */
export async function ask(path, options = {}) {
  for (;;) {
    const token = sessionStorage.getItem(TOKEN);
    const headers = { ...options.headers, ...(token && { authorization: `Bearer ${token}` }) };
    const signal = AbortSignal.timeout(options.method === 'POST' ? PATIENCE : LOOK_PATIENCE);
    const answer = await fetch(path, { cache: 'no-store', signal, ...options, headers });
    if (answer.status !== 401) {
      const json = await answer.json().catch(() => ({}));
      if (!answer.ok) {
        throw new Error(json.error_reason?.message ?? `HTTP ${answer.status}`);
      }
      return json;
    }
    wantToken(token !== null);
    await new Promise((resolve) => waiting.push(resolve));
  }
}

/** An operation of the API. @param path where it is called */
export const call = (target, body, path = '../') => ask(path, { method: 'POST', headers: { 'x-sora-target': target }, body: JSON.stringify(body) });

/** Looks now and again and again while the page is seen; tells when the node stops answering. */
export function watch(look, milliseconds) {
  let answered = 0;
  const again = async () => {
    try {
      if (!document.hidden || !answered) {
        await look();
        answered = Date.now();
      }
    } catch (e) {
      const values = { seconds: Math.round((Date.now() - answered) / 1000), why: e.message };
      status(answered ? t('No answer from this node for {seconds} s: the data below is out of date. ({why})', values) : t('No answer from this node. ({why})', values), true);
    }
    setTimeout(again, milliseconds);
  };
  again();
}
