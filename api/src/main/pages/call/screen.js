// A shared screen: a second connection of the same person, which only sends.

import { Link } from './link.js';
import { toast } from './notices.js';
import * as people from './people.js';
import { room } from './room.js';
import { t } from './shared/words.js';
import { ofEnding } from './trouble.js';

/** Phones cannot. */
export const canShare = navigator.mediaDevices?.getDisplayMedia !== undefined && room.role !== 'recvonly';

/** `stream` and `link` while it is shared; while the browser asks which, neither. */
let shared = null;

export const track = () => shared?.stream?.getVideoTracks()[0];

export function stop() {
  shared?.stream?.getTracks().forEach((each) => each.stop());
  shared?.link?.close();
  shared = null;
}

export async function start(name) {
  stop();
  const mine = {};
  shared = mine;
  try {
    mine.stream = await navigator.mediaDevices.getDisplayMedia({
      video: { width: { max: 1920 }, height: { max: 1200 }, frameRate: { max: 15 } }, audio: true, systemAudio: 'exclude', selfBrowserSurface: 'exclude',
    });
  } catch (e) {
    // To say no is no fault; the browser does not tell it from a system that forbids it.
    toast(e.name === 'NotAllowedError' ? t('No screen is shared.') : t('The screen cannot be shared: {why}', { why: e.message }));
    return;
  }
  if (shared !== mine) {
    mine.stream.getTracks().forEach((each) => each.stop()); // the call has ended meanwhile
    return;
  }
  track().contentHint = 'detail';
  track().addEventListener('ended', stop);
  mine.link = new Link({
    role: room.roles.includes('sendonly') ? 'sendonly' : 'sendrecv',
    name,
    screen: true,
    tracks: () => mine.stream.getTracks(),
    people: people.count,
    on: { signaling: (event) => event.type === 'onmessage-offer' && people.addOwn(event.data.connection_id) },
    up: () => {},
    lost: () => {},
    over: (ending) => {
      stop();
      toast(t('The screen cannot be shared: {why}', { why: ofEnding(ending)[0] }));
    },
  });
}
