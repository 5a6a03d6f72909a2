// What has gone wrong, for people: what it is, and what they can do.

import { client, devices } from './client.js';
import { room } from './room.js';
import * as endings from './shared/endings.js';
import { t } from './shared/words.js';

const LATER = [t('The server is not accepting calls right now'), t('Try again in a minute. If the problem continues, contact the person who invited you.')];
const ASK = t('Ask the person who invited you for a new link.');

/** By the server's own words. */
const ENDINGS = {
  'MEDIA-NOT-REACHED': [t('Audio and video cannot connect'), t('A firewall or VPN may be blocking them. Try another network, such as mobile data.')],
  'CONNECTION-LIMIT': [t('The call is full'), t('Try again when somebody has left.')],
  'CHANNEL-LOCKED': [t('The call is locked'), t('Ask the host to unlock it, and try again.')],
  'WAITING-ROOM-REFUSED': [t('The host did not let you in'), t('If that is a mistake, contact the person who invited you.')],
  'WAITING-ROOM-TIMEOUT': [t('Nobody has let you in yet'), t('The host may be late. Try again to go on waiting.')],
  'WAITING-ROOM-FULL': [t('The waiting room is full'), t('Try again in a few minutes.')],
  'REMOVED': [t('You were removed from the call'), t('A host removed you.')],
  'DISCONNECTED-API': [t('The call has ended for you'), t('The host or the operator of the server has ended it.')],
  'LIFETIME-EXPIRED': [t('Time is up'), t('The call has reached its time limit.')],
  'INVITATION-MISSING': [t('This call needs an invitation'), t('Open the whole link that you were sent, or ask the host for one.')],
  'INVITATION-EXPIRED': [t('The invitation has expired'), ASK],
  'INVITATION-NOT-YET-VALID': [t('It is too early'), t('The invitation is for a later time. Try again then.')],
  'INVITATION-BUSY': LATER,
  'INVALID-CONNECT': [t('This link does not work'), ASK],
  'ENCRYPTION': [t('Encryption could not be started'), t('Check that you are online, and try again.')],
  'OFFLINE': [t('You were offline for a while'), t('Camera and microphone are off.')],
  'UNANSWERED': [t('The server is not responding'), t('Check that you are online, and try again.')],
  'APPLICATION': [t('You were not allowed to join'), ASK],
};

/** Its head and text. @param ending as shared/endings.js tells it */
function ofEnding({ word, normal, text }) {
  if (word === 'INVALID-CONNECT' && text.includes('starling_e2ee')) {
    return [t('Encrypted calls are disabled on this server'), t('The operator can enable them with the setting e2ee_allowed.')];
  }
  if (word === 'APPLICATION' && normal) {
    return ENDINGS['DISCONNECTED-API'];
  }
  if (word === 'INVITATION-OTHER-CHANNEL' && client.channel !== room.channel) {
    return [t('This room has closed'), t('Try again to return to the main call.')];
  }
  if (word in ENDINGS) {
    return ENDINGS[word];
  }
  if (word?.startsWith('INVITATION-')) {
    return [t('The invitation is not valid'), t('Part of the link may be missing. Copy the whole link, or ask for a new one.')];
  }
  return word === undefined || word === 'SIGNALING-TIMEOUT' ? ENDINGS['MEDIA-NOT-REACHED'] : LATER;
}

/** Returns `head`, `text` and `detail` for an error that has ended a connection. */
export function ofError({ code, cause = {} }) {
  let ending = { word: code.toUpperCase(), text: '' };
  if (code !== 'offline' && cause.urls) {
    ending = cause.error ? endings.ofError(cause.error, cause.urls) : endings.ofEvent(cause.event ?? {});
  }
  const [head, text] = ofEnding(ending);
  return { head, text, detail: ending.text };
}

function ofDevice(problem, device) {
  switch (problem) {
    case 'unsupported':
      return t('The camera and microphone work only on https pages. You can still watch and listen.');
    case 'device-denied':
      return t('Access to your {device} is blocked. Allow it in the address bar, then press the red button below.', { device });
    case 'device-lost':
      return t('Your camera was disconnected. To use another one, press the red button below.');
    case 'device-missing':
      return t('No {device} was found. You can still join.', { device });
    default:
      return t('Your {device} could not be started. Close other programs that use it, then press the red button below.', { device });
  }
}

/** Undefined if there is nothing to say. */
export function ofDevices() {
  const [video, audio] = [devices.video.error?.code, devices.audio.error?.code];
  if (video && video === audio) {
    return ofDevice(video, t('camera or microphone'));
  }
  return [video && ofDevice(video, t('camera')), audio && ofDevice(audio, t('microphone'))].filter(Boolean).join(' ') || undefined;
}
