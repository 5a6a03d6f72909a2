// From the lobby, where one sees oneself, into the call and out of it.

import * as controls from './controls.js';
import * as devices from './devices.js';
import * as encryption from './encryption.js';
import * as meeting from './meeting.js';
import { clearNotice, notice, toast } from './notices.js';
import { room, setEncrypted, setSpotlight } from './room.js';
import * as screen from './screen.js';
import { byId } from './shared/dom.js';
import { isSupported as canEncrypt } from './shared/e2ee.js';
import { keep, kept } from './shared/kept.js';
import { offerOther, t } from './shared/words.js';
import * as stage from './stage.js';
import { ofEnding } from './trouble.js';

/** Between two looks at who speaks, in ms. */
const TICK = 200;
const watches = room.role === 'recvonly';
/** Counts joins and leaves, so that a join which is still preparing notices that it is outdated. */
let attempt = 0;

const name = () => room.name ?? byId('name').value.trim();
/** Of the call: 'connecting', 'connected' or 'lost'; undefined outside it. */
const setState = (state) => (state ? document.body.setAttribute('data-state', state) : document.body.removeAttribute('data-state'));

function show() {
  const others = stage.show({ name: name(), marks: meeting.marks(), screen: screen.track() });
  controls.show();
  if (watches && document.body.dataset.state === 'connected') {
    if (others > 0) {
      clearNotice();
    } else {
      notice(t('Nobody is here yet'), t('Video will appear when someone joins.'));
    }
  }
}

function openDevices() {
  const kinds = watches ? [] : ['audio', 'video'].filter((kind) => devices.isWanted(kind) && !devices.trackOf(kind));
  if (kinds.length > 0) {
    devices.open(kinds);
  }
}

function end(head, text, more) {
  devices.close();
  setState();
  document.body.dataset.view = 'over';
  document.querySelectorAll('dialog').forEach((dialog) => dialog.close());
  notice(head, text, more);
  byId('again').focus();
}

function up() {
  const first = document.body.dataset.state === 'connecting';
  setState('connected');
  clearNotice();
  if (!byId('toast').hasChildNodes() || byId('toast').textContent === t('Joining…')) {
    toast(first ? t('You are in the call.') : t('You are back in the call.'), 2500);
  }
}

async function join() {
  keep('name', byId('name').value.trim());
  document.body.dataset.view = 'call';
  setState('connecting');
  clearNotice();
  toast(t('Joining…'), 30_000);
  byId(watches ? 'chat-button' : 'small').focus();
  const mine = ++attempt;
  const obstacle = await encryption.prepare();
  if (mine !== attempt) {
    return;
  }
  if (obstacle) {
    toast('');
    end(...obstacle, { again: t('Try again') });
    return;
  }
  meeting.join(name(), {
    up,
    lost: () => {
      setState('lost');
      notice(t('Reconnecting…'), t('The connection was lost. You will rejoin automatically when the network is back.'));
    },
    over: (ending) => {
      toast('');
      end(...ofEnding(ending), { detail: ending.text, again: ending.word === 'OFFLINE' ? t('Join again') : t('Try again') });
    },
  });
}

function leave() {
  attempt++;
  meeting.leave();
  toast('');
  end(t('You have left the call'), t('Camera and microphone are off.'), { again: t('Join again') });
}

byId('room').textContent = room.channel;
document.title = `${room.channel} · Starling`;
Object.assign(byId('name'), { value: room.name ?? kept('name') ?? '', hidden: room.name !== undefined });
byId('large-meeting').hidden = !room.isNew;
byId('spotlight').checked = room.spotlight;
byId('spotlight').addEventListener('change', () => setSpotlight(byId('spotlight').checked));
byId('encrypted-meeting').hidden = !room.isNew || !canEncrypt;
byId('encrypt').checked = room.encrypted;
byId('encrypt').addEventListener('change', () => {
  keep('name', byId('name').value.trim());
  byId('join').disabled = true; // until the other page has loaded
  setEncrypted(byId('encrypt').checked);
});
byId('lobby').addEventListener('submit', (event) => {
  event.preventDefault();
  join();
});
byId('again').addEventListener('click', () => {
  openDevices();
  join();
});
byId('leave').addEventListener('click', leave);
addEventListener('pagehide', () => document.body.dataset.state && leave());
offerOther(byId('language'));
controls.wire(name);
devices.onChange(show);
setInterval(show, TICK);
if (!('RTCPeerConnection' in window)) {
  end(t('This browser cannot make calls'), t('Open the link in Chrome, Edge, Firefox or Safari.'));
} else if (watches) {
  notice(t('You are invited to watch'), t('Nobody sees or hears you.'));
} else {
  openDevices();
}
show();
