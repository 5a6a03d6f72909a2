// From the lobby, where one sees oneself, into the call and out of it.

import * as banners from './banners.js';
import { client } from './client.js';
import * as controls from './controls.js';
import * as encryption from './encryption.js';
import './meeting.js';
import { clearNotice, notice, toast } from './notices.js';
import { room, setEncrypted, setSpotlight, ticket } from './room.js';
import { byId } from './shared/dom.js';
import { keep, kept } from './shared/kept.js';
import { canEncrypt } from './shared/starling-client.js';
import { offerOther, t } from './shared/words.js';
import * as stage from './stage.js';
import { ofError } from './trouble.js';
import { videoOffer } from './video.js';
import * as viewing from './viewing.js';

/** Between two looks at who speaks, in ms. */
const TICK = 200;
const watches = room.role === 'recvonly';

const name = () => room.name ?? byId('name').value.trim();
/** Of the call: 'connecting', 'waiting', 'connected', 'moving' or 'lost'; undefined outside it. */
const setState = (state) => (state ? document.body.setAttribute('data-state', state) : document.body.removeAttribute('data-state'));

/** A host whose tab is in the background sees there that guests wait. */
function showTitle() {
  const title = `${client.guests.length > 0 ? `(${client.guests.length}) ` : ''}${client.channel} · Starling`;
  if (document.title !== title) {
    document.title = title;
    byId('room').textContent = client.channel;
  }
}

function show() {
  const others = stage.show(name());
  controls.show();
  banners.show();
  showTitle();
  if (watches && document.body.dataset.state === 'connected') {
    if (others > 0) {
      clearNotice();
    } else {
      notice(t('Nobody is here yet'), t('Video will appear when someone joins.'));
    }
  }
}

function end(head, text, more) {
  client.leave();
  toast('');
  setState();
  document.body.dataset.view = 'over';
  document.querySelectorAll('dialog').forEach((dialog) => dialog.close());
  notice(head, text, more);
  byId('again').focus();
}

function up() {
  const before = document.body.dataset.state;
  setState('connected');
  // The first participant has decided on spotlight, whatever this page's link said.
  setSpotlight(client.connection?.spotlight ?? room.spotlight);
  clearNotice();
  if (before === 'waiting' && [byId('waiting-head'), document.body].includes(document.activeElement)) {
    byId('stage').focus();
  }
  if (before === 'moving') {
    toast(t('You are now in {channel}.', { channel: client.channel }), 10_000);
  } else if (!byId('toast').hasChildNodes() || byId('toast').textContent === t('Joining…')) {
    toast(before !== 'lost' ? t('You are in the call.') : t('You are back in the call.'), 2500);
  }
}

function wait() {
  setState('waiting');
  clearNotice();
  toast('');
  byId('waiting-head').focus();
}

function move(channel) {
  setState('moving');
  notice(t('Moving to {channel}…', { channel }), t('A host has sent you to another room.'));
}

function lost() {
  if (document.body.dataset.state === 'moving') {
    return;
  }
  setState('lost');
  notice(t('Reconnecting…'), t('The connection was lost. You will rejoin automatically when the network is back.'));
}

function fail(error) {
  if (error.code !== 'aborted') {
    const { head, text, detail } = ofError(error);
    end(head, text, { detail, again: error.code === 'offline' ? t('Join again') : t('Try again') });
  }
}

function join() {
  keep('name', byId('name').value.trim());
  document.body.dataset.view = 'call';
  setState('connecting');
  clearNotice();
  toast(t('Joining…'), 30_000);
  byId(watches ? 'chat-button' : 'small').focus();
  const obstacle = encryption.obstacle();
  if (obstacle) {
    end(...obstacle, { again: t('Try again') });
  } else {
    client.join({ name: name(), spotlight: room.spotlight, ticket: ticket() }).catch(fail);
  }
}

function leave() {
  end(t('You have left the call'), t('Camera and microphone are off.'), { again: t('Join again') });
}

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
byId('again').addEventListener('click', join);
byId('leave').addEventListener('click', leave);
addEventListener('pagehide', () => document.body.dataset.state && leave());
offerOther(byId('language'));
controls.wire();
byId('top').append(videoOffer(client));
client.on('change', show);
client.on('stateChanged', (state) => ({ connected: up, reconnecting: lost })[state]?.());
client.on('waitingChanged', (isWaiting) => isWaiting && wait());
client.on('transferred', move);
client.on('ended', fail);
viewing.onChange(show);
setInterval(show, TICK);
if (!('RTCPeerConnection' in window)) {
  end(t('This browser cannot make calls'), t('Open the link in Chrome, Edge, Firefox or Safari.'));
} else if (watches) {
  notice(t('You are invited to watch'), t('Nobody sees or hears you.'));
} else {
  client.startDevices();
}
show();
