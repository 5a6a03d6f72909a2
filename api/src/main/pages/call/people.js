// The count and the list of all participants. Viewers have no tile, so this is where others see them.

import { client, nameOf } from './client.js';
import { keepingFocus } from './focus.js';
import * as hands from './hands.js';
import * as host from './host.js';
import { icon } from './icons.js';
import * as panels from './panels.js';
import { byId, h, render } from './shared/dom.js';
import { t } from './shared/words.js';

const panel = byId('people');

/** Whether it is another participant's screen share that has its own client id, and cannot listen. */
export const isShare = ({ id, role, metadata, camera, microphone }) => role === 'sendonly' && metadata?.screen === true && !camera.available && !microphone.available
  && client.participants.some((other) => other.id !== id && other.metadata?.screen !== true && other.metadata?.person === metadata.person);

function titleOf(participant) {
  if (participant === client.local) {
    return participant.name ? t('{name} (you)', { name: participant.name }) : t('You');
  }
  return participant.screen.available && isShare(participant) ? t('Screen of {name}', { name: nameOf(participant) }) : nameOf(participant);
}

/** @param place among the raised hands, from 1; 0 if the hand is down */
function entry(participant, place) {
  const { id, role, permissions, microphone, connectionCount: count } = participant;
  const notes = [permissions.moderate && t('Host'), role === 'recvonly' && t('Watching and listening'), count > 1 && t('{count} connections', { count })];
  return h('li', { 'data-key': id },
    h('div', {}, h('b', {}, titleOf(participant)), notes.filter(Boolean).map((note) => h('small', {}, note))),
    place > 0 && h('span', { class: 'hand', 'data-key': 'hand' }, icon('hand', t('hand raised')), place),
    role !== 'recvonly' && microphone.muted && icon('muted', t('muted')),
    participant !== client.local && host.actionsFor(participant));
}

function show() {
  const { local, participants } = client;
  const raised = hands.raised();
  render(byId('count'), [
    raised.length > 0 && icon('hand', t('hand raised')),
    icon('people', t('People')),
    new Text(participants.filter((each) => !isShare(each) || each.screen.muted).length + 1),
  ].filter(Boolean));
  if (!panel.hidden) {
    keepingFocus(byId('people-head'), () => {
      host.show();
      render(byId('people-list'), [...new Set([...raised, local, ...participants])].map((participant, i) => entry(participant, i < raised.length ? i + 1 : 0)));
    });
  }
}

panels.add('people', byId('count'), (isOpen) => {
  if (isOpen) {
    show();
    byId('people-head').focus();
  }
});
client.on('change', show);
show();
