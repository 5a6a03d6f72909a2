// The count and the list of all participants. Viewers have no tile, so this is where others see them.

import { client, nameOf } from './client.js';
import { icon } from './icons.js';
import { byId, h, render } from './shared/dom.js';
import { t } from './shared/words.js';

const dialog = byId('people');

/** Whether it is another participant's screen share that has its own client id, and cannot listen. */
export const isShare = ({ id, role, metadata, camera, microphone }) => role === 'sendonly' && metadata?.screen === true && !camera.available && !microphone.available
  && client.participants.some((other) => other.id !== id && other.metadata?.screen !== true && other.metadata?.person === metadata.person);

function entry(title, { role, connectionCount: count }) {
  const notes = [role === 'recvonly' && t('Watching and listening'), count > 1 && t('{count} connections', { count })];
  return h('li', {}, h('b', {}, title), notes.filter(Boolean).map((note) => h('small', {}, note)));
}

function show() {
  const { local, participants } = client;
  render(byId('count'), [icon('people', t('People')), new Text(participants.filter((each) => !isShare(each) || each.screen.muted).length + 1)]);
  if (dialog.open) {
    const titleOf = (participant) => (participant.screen.available && isShare(participant) ? t('Screen of {name}', { name: nameOf(participant) }) : nameOf(participant));
    render(byId('people-list'), [entry(t('You'), local), ...participants.map((participant) => entry(titleOf(participant), participant))]);
  }
}

byId('count').addEventListener('click', () => {
  dialog.showModal();
  show();
});
client.on('change', show);
show();
