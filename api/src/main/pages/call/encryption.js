// End-to-end encryption of the meeting. In a meeting without it, everything passes unchanged.

import { toast } from './notices.js';
import * as people from './people.js';
import { room } from './room.js';
import { Encryption, isSupported } from './shared/e2ee.js';
import { t } from './shared/words.js';

let encryption = null;

function onStatus({ connectionId, kind, sending, error }) {
  if (!sending) {
    people.get(connectionId).undecryptable[kind] = error !== null;
  } else if (error) {
    toast(t('This browser cannot encrypt your audio or video, so it is not sent. Update the browser.'), 30_000);
  }
}

/** Returns the heading and text of the reason why the page must not join, if there is one. */
export async function prepare() {
  if (!room.encrypted || encryption) {
    return undefined;
  }
  if (!isSupported) {
    return [t('This browser cannot join encrypted calls'), t('Open the link in a current Chrome, Edge or Firefox. Its address must begin with https.')];
  }
  if (!/^[0-9a-f]{32}$/.test(room.secret)) {
    return [t('The encryption key is missing or incomplete'), t('Part of the link may be missing. Copy the whole link, or ask for a new one.')];
  }
  try {
    encryption = await Encryption.create(room.secret, { onStatus });
    return undefined;
  } catch {
    return [t('Encryption could not be started'), t('Check that you are online, and try again.')];
  }
}

export const protect = (connection) => (room.encrypted ? encryption.protect(connection) : connection);
export const encrypt = async (from, data) => (room.encrypted ? encryption.encryptMessage(from, data) : data);
export const decrypt = async (from, data) => (room.encrypted ? encryption.decryptMessage(from, data) : data);

/** Why this page and another participant cannot understand each other; undefined if they can. */
export function problemWith({ id, encrypted, stream, undecryptable: { audio, video, message } }) {
  const name = people.nameFor(id);
  if (!room.encrypted) {
    return encrypted && !stream ? t('{name} is in an encrypted call, and your link has no key. Ask for the whole link.', { name }) : undefined;
  }
  // Media that decrypts proves the key, whatever one message says.
  return (video ?? audio ?? message) ? t('{name} does not have the same encryption key as you. Make sure you both use the same link.', { name }) : undefined;
}
