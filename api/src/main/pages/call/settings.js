// The dialog in which camera, microphone and loudspeaker are chosen, with what they show and hear.

import * as devices from './devices.js';
import { room } from './room.js';
import { byId } from './shared/dom.js';
import { kept } from './shared/kept.js';
import { t } from './shared/words.js';
import * as sound from './sound.js';

const dialog = byId('settings');
const inUse = (kind) => devices.trackOf(kind)?.getSettings().deviceId ?? kept(kind);
const LISTS = {
  videoinput: { chosen: () => inUse('video'), choose: (id) => devices.choose('video', id), offered: room.role !== 'recvonly' },
  audioinput: { chosen: () => inUse('audio'), choose: (id) => devices.choose('audio', id), offered: room.role !== 'recvonly' },
  audiooutput: { chosen: sound.chosen, choose: sound.choose, offered: sound.canChoose },
};

let meter;

async function fill() {
  if (!dialog.open) {
    return;
  }
  const camera = devices.trackOf('video');
  if (byId('preview').srcObject?.getTracks()[0] !== camera) {
    byId('preview').srcObject = camera && new MediaStream([camera]);
  }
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
  meter = setInterval(() => {
    byId('level').value = Math.sqrt(sound.levelOf(devices.trackOf('audio')));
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
  byId('preview').srcObject = null;
});
devices.onChange(fill);
navigator.mediaDevices?.addEventListener('devicechange', fill);
