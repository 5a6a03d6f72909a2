// Explains why end-to-end encryption does not work.

import { nameOf } from './client.js';
import { room } from './room.js';
import { canEncrypt } from './shared/starling-client.js';
import { t } from './shared/words.js';

/** Returns the heading and text of the reason why the page must not join, if there is one. */
export function obstacle() {
  if (!room.encrypted) {
    return undefined;
  }
  if (!canEncrypt) {
    return [t('This browser cannot join encrypted calls'), t('Open the link in a current Chrome, Edge or Firefox. Its address must begin with https.')];
  }
  if (!/^[0-9a-f]{32}$/.test(room.secret)) {
    return [t('The encryption key is missing or incomplete'), t('Part of the link may be missing. Copy the whole link, or ask for a new one.')];
  }
  return undefined;
}

/** Why this page and another participant cannot understand each other; undefined if they can. */
export function problemWith(participant) {
  if (!participant.keyMismatch) {
    return undefined;
  }
  const name = nameOf(participant);
  return room.encrypted
    ? t('{name} does not have the same encryption key as you. Make sure you both use the same link.', { name })
    : t('{name} is in an encrypted call, and your link has no key. Ask for the whole link.', { name });
}
