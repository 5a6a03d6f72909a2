// What waits for the user's click, in rows above the videos.

import { client, devices, nameOf } from './client.js';
import { invite } from './controls.js';
import { keepingFocus } from './focus.js';
import { admitButton } from './host.js';
import { iconButton } from './icons.js';
import { knowsParticipants } from './meeting.js';
import * as panels from './panels.js';
import { room } from './room.js';
import { byId, h, render } from './shared/dom.js';
import { t } from './shared/words.js';

const button = (key, text, onclick, isPrimary = true) => h('button', { type: 'button', 'data-key': key, class: isPrimary && 'primary', onclick }, text);
const banner = (key, role, text, ...buttons) => h('div', { class: 'banner', 'data-key': key }, h('p', { role }, text), buttons);

/** The devices that were still interrupted when they were opened again. */
const stuck = new Set();
let offersInvitation = true;

async function reopen(device) {
  await device.setEnabled(true).catch(() => {}); // the user's own tile shows a failure
  if (device.interrupted) {
    stuck.add(device);
  }
}

function ofInterruption() {
  const interrupted = Object.values(devices).filter((device) => device.interrupted);
  [...stuck].filter((device) => !device.interrupted).forEach((device) => stuck.delete(device));
  if (interrupted.length === 0) {
    return undefined;
  }
  const device = interrupted.length > 1 ? t('camera or microphone') : { audio: t('microphone'), video: t('camera') }[interrupted[0].kind];
  return stuck.size > 0
    ? banner('interrupted', 'alert', t('Your {device} is still not available. Reload the page and join again.', { device }), button('reload', t('Reload'), () => location.reload()))
    : banner('interrupted', 'alert', t('A phone call or another app has interrupted your {device}.', { device }), button('reopen', t('Resume'), () => interrupted.forEach(reopen)));
}

/** host.js announces each guest to screen readers, also while the list is open. */
function ofGuests() {
  const { guests } = client;
  if (guests.length === 0 || !byId('people').hidden) {
    return undefined;
  }
  const list = button('list', t('Show list'), () => panels.open('people'), guests.length > 1);
  // The key changes with the guest, so that a click never admits another one than the user has read.
  return guests.length === 1
    ? banner(`guest ${guests[0].connectionId}`, undefined, t('{name} is waiting to join.', { name: nameOf(guests[0]) }), list, admitButton(guests[0]))
    : banner('guests', undefined, t('{count} people are waiting to join.', { count: guests.length }), list);
}

function ofBeingAlone() {
  const isAlone = knowsParticipants() && client.participants.length === 0 && client.guests.length === 0;
  if (!offersInvitation || !isAlone || client.channel !== room.channel || room.role === 'recvonly') {
    return undefined;
  }
  const dismiss = iconButton('dismiss', 'close', t('Dismiss'), () => {
    offersInvitation = false;
  });
  return room.canInvite
    ? banner('alone', 'status', t('You are the only one here.'), button('invite', t('Invite others'), invite), dismiss)
    : banner('alone', 'status', t('You are the only one here. Your link is personal, so others need their own invitation.'), dismiss);
}

export function show() {
  const blocked = client.audioBlocked && banner('blocked', 'alert', t('Your browser has paused audio or video.'), button('play', t('Play'), () => client.startAudio()));
  keepingFocus(byId('stage'), () => render(byId('banners'), [blocked, ofInterruption(), ofGuests(), ofBeingAlone()].filter(Boolean)));
}
