// What a host can do: decide about waiting guests, mute and remove participants, and switch the waiting room and the lock.

import { client, may, nameOf } from './client.js';
import { iconButton } from './icons.js';
import { speak, toast } from './notices.js';
import { byId, h, render } from './shared/dom.js';
import { confirmed } from './shared/question.js';
import { t } from './shared/words.js';

const request = (call) => call.catch(() => toast(t('The request failed. Try again.')));
const button = (key, text, label, onclick) => h('button', { type: 'button', 'data-key': key, class: key === 'admit' && 'primary', 'aria-label': label, onclick }, text);

let known = new Set();

export const admitButton = (guest) => button('admit', t('Admit'), t('Admit {name}', { name: nameOf(guest) }), () => request(client.admit(guest)));

async function remove(participant) {
  const question = t('Remove {name} from the call?', { name: nameOf(participant) });
  if (await confirmed(question, t('Their link stays valid. With the waiting room on, you decide whether they come back.'), t('Remove'))) {
    await request(client.remove(participant));
  }
}

/** The buttons beside another participant. */
export function actionsFor(participant) {
  const name = nameOf(participant);
  return may('RemoveClient') ? [
    !participant.microphone.muted && iconButton('mute', 'microphone', t('Mute {name}', { name }), () => request(client.mute(participant))),
    iconButton('remove', 'remove', t('Remove {name}', { name }), () => remove(participant)),
  ] : [];
}

export function show() {
  const { guests } = client;
  byId('switches').hidden = !may('LockChannel');
  byId('waiting-room').parentElement.hidden = !may('SetWaitingRoom');
  byId('waiting-room').checked = client.waitingRoomEnabled;
  byId('lock').checked = client.locked;
  byId('guests').hidden = guests.length === 0;
  byId('all-guests').hidden = guests.length < 2;
  render(byId('guests-head'), [new Text(t('Waiting ({count})', { count: guests.length }))]);
  render(byId('guest-list'), guests.map((guest) => h('li', { 'data-key': guest.connectionId }, h('b', {}, nameOf(guest)),
    button('refuse', t('Refuse'), t('Refuse {name}', { name: nameOf(guest) }), () => request(client.refuse(guest))), admitButton(guest))));
}

/** The box shows the server's state, so a click only asks for a change. */
function wireSwitch(id, set, questionFor) {
  byId(id).addEventListener('click', async (event) => {
    const wanted = event.target.checked;
    const question = client.guests.length > 0 && questionFor(wanted);
    event.preventDefault();
    if (!question || await confirmed(...question)) {
      await request(set(wanted));
    }
  });
}

wireSwitch('waiting-room', (on) => client.setWaitingRoom(on), (on) => !on && [t('Turn off the waiting room?'), t('Everybody who is waiting joins the call.'), t('Turn off')]);
wireSwitch('lock', (on) => client.setLocked(on), (on) => on && [t('Lock the call?'), t('Everybody who is waiting is turned away.'), t('Lock')]);
byId('admit-all').addEventListener('click', () => request(client.admit('all')));
byId('refuse-all').addEventListener('click', () => request(client.refuse('all')));
client.on('guestsChanged', (guests) => {
  const arrived = guests.findLast(({ connectionId }) => !known.has(connectionId));
  known = new Set(guests.map(({ connectionId }) => connectionId));
  speak(arrived ? t('{name} is waiting to join.', { name: nameOf(arrived) }) : '');
});
