// What clients say to each other by data channel.

import { clock } from './log.js';
import { t } from './shared/words.js';
import { byId, say } from './show.js';
import * as tiles from './tiles.js';

const LIMIT = 500;
const list = byId('said');
/** By label: what the server has offered of it. */
let channels = new Map();

function add(label, who, text) {
  const atEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 30;
  const item = document.createElement('li');
  const parts = [['time', clock()], ['code', label], ['b', who], ['span', text]];
  item.append(...parts.map(([element, content]) => Object.assign(document.createElement(element), { textContent: content })));
  list.append(item);
  while (list.childElementCount > LIMIT) {
    list.firstElementChild.remove();
  }
  if (atEnd) {
    list.scrollTop = list.scrollHeight;
  }
}

/** Applications may send anything. */
function readable(bytes) {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return t('{count} bytes of binary data', { count: bytes.byteLength });
  }
}

/**
 * @param offered `data_channels` of the offer, those of signaling among them
 * @param labels that were asked for
 */
export function open(offered, labels) {
  channels = new Map((offered ?? []).filter(({ label }) => label.startsWith('#')).map((channel) => [channel.label, channel]));
  byId('messages').hidden = channels.size === 0 && labels.length === 0;
  byId('no-messages').hidden = channels.size > 0;
  byId('say').hidden = channels.size === 0;
  const sending = [...channels.values()].filter(({ direction }) => direction !== 'recvonly');
  byId('say-label').replaceChildren(...sending.map(({ label }) => new Option(label)));
}

export function onMessage({ label, data }) {
  const header = channels.get(label)?.header?.[0].length ?? 0;
  const sender = readable(data.slice(0, header));
  add(label, header > 0 ? tiles.nameFor(sender) : t('somebody'), readable(data.slice(header)));
}

/** What stands in the panel. */
export async function send(connection) {
  const [label, text] = [byId('say-label').value, byId('say-text').value];
  try {
    await connection.sendMessage(label, new TextEncoder().encode(text));
  } catch (e) {
    say(t('Not sent on {label}: {why}', { label, why: e.message }));
    return;
  }
  add(label, t('you'), text);
  byId('say-text').value = '';
}

/** There is no connection any more; what was said stays to be read. */
export function close() {
  byId('say').hidden = true;
}

export function clear() {
  list.replaceChildren();
  byId('messages').hidden = true;
}
