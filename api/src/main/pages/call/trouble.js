// What has gone wrong, for people: what it is, and what they can do.

import { problemOf } from './devices.js';
import { t } from './shared/words.js';

const LATER = [t('The server takes no calls right now'), t('Try again in a minute. If it stays so, tell whoever has invited you.')];
const ASK = t('Ask whoever has invited you for a new link.');

/** By the server's own words. */
const ENDINGS = {
  'MEDIA-NOT-REACHED': [t('Sound and picture do not get through'), t('A firewall or a VPN may be in the way. Try another network, such as that of your phone.')],
  'CONNECTION-LIMIT': [t('The call is full'), t('Try again when somebody has left.')],
  'CHANNEL-LOCKED': [t('The call is locked'), t('Ask the host to open it, and try again.')],
  'REMOVED': [t('You were removed from the call'), t('A host has done that.')],
  'DISCONNECTED-API': [t('The call has ended for you'), t('The host or the operator of the server has ended it.')],
  'LIFETIME-EXPIRED': [t('The time is over'), t('The call was allowed to last only so long.')],
  'INVITATION-MISSING': [t('This call needs an invitation'), t('Open the whole link that you were sent, or ask the host for one.')],
  'INVITATION-EXPIRED': [t('The invitation has run out'), ASK],
  'INVITATION-NOT-YET-VALID': [t('It is too early'), t('The invitation is for a later time. Try again then.')],
  'INVITATION-BUSY': LATER,
  'INVALID-CONNECT': [t('This link does not work'), ASK],
  'UNANSWERED': [t('The server does not answer'), t('Check that you are online, and try again.')],
  'APPLICATION': [t('You were not let in'), ASK],
};

/** Its head and text. @param ending as shared/endings.js tells it */
export function ofEnding({ word, normal }) {
  if (word === 'APPLICATION' && normal) {
    return ENDINGS['DISCONNECTED-API'];
  }
  if (word in ENDINGS) {
    return ENDINGS[word];
  }
  if (word?.startsWith('INVITATION-')) {
    return [t('The invitation is not valid'), t('Perhaps a part of the link is missing. Copy all of it, or ask for a new one.')];
  }
  return word === undefined || word === 'SIGNALING-TIMEOUT' ? ENDINGS['MEDIA-NOT-REACHED'] : LATER;
}

function ofDevice(problem, device) {
  switch (problem) {
    case 'InsecureContext':
      return t('Browsers give camera and microphone only to pages whose address begins with https. You can still watch and listen.');
    case 'NotAllowedError':
      return t('The browser may not use your {device}. Allow it beside the address of this page, then press the red button below.', { device });
    case 'Ended':
      return t('Your camera is gone. To go on with another one, press the red button below.');
    case 'NotFoundError':
    case 'OverconstrainedError':
      return t('No {device} was found. You can take part without.', { device });
    default:
      return t('Your {device} does not start. Close other programs that use it, then press the red button below.', { device });
  }
}

/** Undefined if there is nothing to say. */
export function ofDevices() {
  const [video, audio] = [problemOf('video'), problemOf('audio')];
  if (video && video === audio) {
    return ofDevice(video, t('camera or microphone'));
  }
  return [video && ofDevice(video, t('camera')), audio && ofDevice(audio, t('microphone'))].filter(Boolean).join(' ') || undefined;
}
