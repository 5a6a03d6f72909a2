// The buttons, as things are now.

import * as devices from './devices.js';
import { icon, label } from './icons.js';
import * as meeting from './meeting.js';
import * as moderation from './moderation.js';
import { toast } from './notices.js';
import * as people from './people.js';
import { link, room } from './room.js';
import * as screen from './screen.js';
import * as settings from './settings.js';
import { byId, render } from './shared/dom.js';
import { t } from './shared/words.js';

/** Icon and text while it is on, and while it is off. */
const SWITCHES = {
  audio: [['microphone', t('Mute')], ['muted', t('Unmute')]],
  video: [['camera', t('Stop video')], ['noCamera', t('Start video')]],
};

export function show() {
  for (const [kind, [on, off]] of Object.entries(SWITCHES)) {
    label(byId(kind), ...(devices.isWanted(kind) ? on : off));
    byId(kind).toggleAttribute('data-off', !devices.isWanted(kind));
  }
  label(byId('screen'), 'screen', screen.track() ? t('Stop sharing') : t('Share screen'));
  byId('screen').toggleAttribute('data-on', screen.track() !== undefined);
  label(byId('record'), ...(moderation.isRecorded() ? ['stop', t('Stop recording')] : ['record', t('Record')]));
  byId('record').hidden = room.encrypted || !moderation.mayRecord(meeting.connection());
  byId('encrypted').hidden = !room.encrypted;
  byId('recording').hidden = !moderation.isRecorded();
  render(byId('count'), [icon('people', t('People')), new Text(people.count())]);
}

async function invite() {
  const url = link();
  try {
    if (navigator.share && matchMedia('(pointer: coarse)').matches) {
      await navigator.share({ url });
    } else {
      await navigator.clipboard.writeText(url);
      toast(room.isPersonal
        ? t('Link copied without your personal invitation. Others may need their own.')
        : t('Link copied. Send it to the people you want to invite.'));
    }
  } catch (e) {
    if (e.name !== 'AbortError') {
      toast(t('Send this link to the people you want to invite: {url}', { url }), 30_000);
    }
  }
}

async function toggleDevice(kind) {
  if (devices.isWanted(kind)) {
    devices.turn(kind, false);
  } else if (await moderation.permits(kind, meeting.connection())) {
    devices.turn(kind, true);
  }
}

async function toggleScreen(name) {
  if (screen.track()) {
    screen.stop();
  } else if (await moderation.permits('video', meeting.connection())) {
    screen.start(name);
  }
}

/** @param name what one is called now */
export function wire(name) {
  for (const kind of Object.keys(SWITCHES)) {
    byId(kind).hidden = room.role === 'recvonly';
    byId(kind).addEventListener('click', () => toggleDevice(kind));
  }
  byId('screen').hidden = !screen.canShare;
  byId('screen').addEventListener('click', () => toggleScreen(name()));
  byId('record').addEventListener('click', () => moderation.toggleRecording(meeting.connection()));
  label(byId('invite'), 'invite', t('Invite'));
  byId('invite').addEventListener('click', invite);
  label(byId('settings-button'), 'settings', t('Devices'));
  byId('settings-button').addEventListener('click', settings.open);
  label(byId('leave'), 'leave', t('Leave'));
}
