// The panel with what people write. Nothing of it is kept anywhere: who comes later reads what is written from then on.

import { client } from './client.js';
import { label } from './icons.js';
import { withLinks } from './links.js';
import { toast } from './notices.js';
import * as panels from './panels.js';
import { byId, h } from './shared/dom.js';
import { locale, t } from './shared/words.js';

const KEPT = 500;
const [panel, list, button, field] = ['chat', 'said', 'chat-button', 'say-text'].map(byId);

let unread = 0;

function mark() {
  label(button, 'chat', t('Chat'), ...(unread > 0 ? [h('span', { class: 'unread' }, Math.min(unread, 99))] : []));
}

function onToggled(isOpen) {
  if (unread > 0) {
    toast('');
  }
  unread = 0;
  mark();
  list.scrollTop = list.scrollHeight;
  if (isOpen) {
    (byId('say').hidden ? list : field).focus();
  }
}

export function add(who, text, own = false) {
  const atEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 40;
  list.append(h('p', {}, h('small', {}, h('b', {}, who), ' ', new Date().toLocaleTimeString(locale, { timeStyle: 'short' })), withLinks(text)));
  if (list.childElementCount > KEPT) {
    list.firstElementChild.remove();
  }
  if (atEnd || own) {
    list.scrollTop = list.scrollHeight;
  }
  if (panel.hidden) {
    unread++;
    mark();
    toast(`${who}: ${text}`);
  }
}

/** Whether the server carries messages between clients. */
function offer(offered) {
  byId('no-chat').hidden = offered;
  byId('say').hidden = !offered;
}

client.on('stateChanged', (state) => state === 'connected' && offer(client.canSend));
panels.add('chat', button, onToggled);
byId('say').addEventListener('submit', async (event) => {
  event.preventDefault();
  const text = field.value.trim();
  if (!client.local.permissions.send_messages) {
    toast(t('Only a host can allow that.'));
    return;
  }
  // At once, because the user may type on, or press Enter again, before the node has confirmed it.
  field.value = '';
  try {
    if (text !== '') {
      await client.send(JSON.stringify({ chat: text }));
      add(t('You'), text, true);
    }
  } catch {
    field.value = `${text} ${field.value}`.trim();
    toast(t('Your message may not have arrived. Try again in a moment.'));
  }
});
mark();
