// The dialog in which camera, microphone and loudspeaker are chosen, with what they show and hear.

import { client, devices } from './client.js';
import { room } from './room.js';
import { byId } from './shared/dom.js';
import { keep, kept } from './shared/kept.js';
import { t } from './shared/words.js';
import * as sound from './sound.js';

const dialog = byId('settings');
const inUse = (kind) => devices[kind].mediaStreamTrack?.getSettings().deviceId ?? kept(kind);
const LISTS = {
  videoinput: { chosen: () => inUse('video'), choose: (id) => select('video', id), offered: room.role !== 'recvonly' },
  audioinput: { chosen: () => inUse('audio'), choose: (id) => select('audio', id), offered: room.role !== 'recvonly' },
  audiooutput: { chosen: () => client.speaker, choose: (id) => select('speaker', id), offered: sound.canChoose },
};

let meter;
/** The devices in use when the lists were filled. */
let filledFor;

function select(kind, id) {
  keep(kind, id);
  if (kind === 'speaker') {
    client.setSpeaker(id);
  } else {
    devices[kind].setDevice(id).catch(() => {}); // the user's own tile shows the failure
  }
}

const openTracks = () => Object.values(devices).map(({ mediaStreamTrack }) => mediaStreamTrack?.id).join();

async function fill() {
  if (!dialog.open) {
    return;
  }
  filledFor = openTracks();
  const all = await navigator.mediaDevices?.enumerateDevices() ?? [];
  for (const [kind, { chosen }] of Object.entries(LISTS)) {
    // Browsers name none before they may be used.
    const options = all.filter((device) => device.kind === kind && device.deviceId !== '')
      .map(({ label, deviceId }, i) => new Option(label || t('Device {number}', { number: i + 1 }), deviceId, false, deviceId === chosen()));
    byId(kind).replaceChildren(...(options.length > 0 ? options : [new Option(t('Browser default'))]));
    byId(kind).disabled = options.length === 0;
  }
}

export function open() {
  dialog.showModal();
  devices.video.attach(byId('preview'));
  meter = setInterval(() => {
    byId('level').value = Math.sqrt(sound.level());
  }, 100);
  fill();
}

for (const [kind, { choose, offered }] of Object.entries(LISTS)) {
  byId(kind).parentElement.hidden = !offered;
  byId(kind).addEventListener('change', () => choose(byId(kind).value));
}
byId('preview').hidden = room.role === 'recvonly';
byId('level').hidden = room.role === 'recvonly';
byId('test-sound').addEventListener('click', sound.test);
dialog.addEventListener('close', () => {
  clearInterval(meter);
  devices.video.detach(byId('preview'));
});
client.on('change', () => openTracks() !== filledFor && fill());
navigator.mediaDevices?.addEventListener('devicechange', fill);
