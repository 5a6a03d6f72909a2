// The buttons, as things are now.

import { client, devices, may } from './client.js';
import * as hands from './hands.js';
import { icon, label } from './icons.js';
import { toast } from './notices.js';
import { link, room } from './room.js';
import * as settings from './settings.js';
import { byId, render } from './shared/dom.js';
import { confirmed } from './shared/question.js';
import { t } from './shared/words.js';

const { screen } = client.local;

/** Icon and text while it is on, and while it is off. */
const SWITCHES = {
  audio: [['microphone', t('Mute')], ['muted', t('Unmute')]],
  video: [['camera', t('Stop video')], ['noCamera', t('Start video')]],
};

const mayRecord = () => may('StartRecording');

export function show() {
  for (const [kind, [on, off]] of Object.entries(SWITCHES)) {
    label(byId(kind), ...(devices[kind].enabled ? on : off));
    byId(kind).toggleAttribute('data-off', !devices[kind].enabled);
  }
  label(byId('screen'), 'screen', screen.enabled ? t('Stop sharing') : t('Share screen'));
  byId('screen').toggleAttribute('data-on', screen.enabled);
  label(byId('hand'), 'hand', hands.isRaised(client.local) ? t('Lower hand') : t('Raise hand'));
  byId('hand').toggleAttribute('data-on', hands.isRaised(client.local));
  label(byId('record'), ...(client.recording ? ['stop', t('Stop recording')] : ['record', t('Record')]));
  byId('record').hidden = room.encrypted || !mayRecord();
  byId('encrypted').hidden = !room.encrypted;
  byId('locked').hidden = !client.locked;
  byId('recording').hidden = !client.recording;
}

export async function invite() {
  const url = link();
  try {
    if (navigator.share && matchMedia('(pointer: coarse)').matches) {
      await navigator.share({ url });
    } else {
      await navigator.clipboard.writeText(url);
      toast(room.canInvite
        ? t('Link copied. Send it to the people you want to invite.')
        : t('Link copied without your personal invitation. Others may need their own.'));
    }
  } catch (e) {
    if (e.name !== 'AbortError') {
      toast(t('Send this link to the people you want to invite: {url}', { url }), 30_000);
    }
  }
}

/** A failure of the camera or microphone is shown on the user's own tile. */
function toggle(track) {
  track.setEnabled(!track.enabled).catch(({ code, message, cause }) => {
    if (code === 'not-permitted') {
      toast(t('Only a host can allow that.'));
    } else if (track === screen) {
      // To say no is no fault; the browser does not tell it from a system that forbids it.
      toast(code === 'device-denied' ? t('No screen is shared.') : t('The screen cannot be shared: {why}', { why: cause?.message ?? message }));
    }
  });
}

async function toggleRecording() {
  const starts = !client.recording;
  const question = starts
    ? [t('Record this call?'), t('Audio and video will be saved on the server. All participants will be notified.'), t('Record')]
    : [t('Stop the recording?'), t('What was recorded stays on the server.'), t('Stop recording')];
  if (await confirmed(...question)) {
    await client.setRecording(starts).catch(() => toast(t('The request failed. Try again.')));
  }
}

export function wire() {
  for (const kind of Object.keys(SWITCHES)) {
    byId(kind).hidden = room.role === 'recvonly';
    byId(kind).addEventListener('click', () => toggle(devices[kind]));
  }
  byId('screen').hidden = !navigator.mediaDevices?.getDisplayMedia || room.role === 'recvonly';
  byId('screen').addEventListener('click', () => toggle(screen));
  byId('hand').addEventListener('click', hands.toggle);
  render(byId('locked'), [icon('lock', t('The call is locked'))]);
  byId('record').addEventListener('click', toggleRecording);
  label(byId('invite'), 'invite', t('Invite'));
  byId('invite').addEventListener('click', invite);
  label(byId('settings-button'), 'settings', t('Devices'));
  byId('settings-button').addEventListener('click', settings.open);
  label(byId('leave'), 'leave', t('Leave'));
}
