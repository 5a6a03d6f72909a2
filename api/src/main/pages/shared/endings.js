// Why a connection is over, or was not let in, in words for engineers: { word, text, again, normal, unreached }. `word`: the server's, or
// APPLICATION, or UNANSWERED; `again`: another attempt, or another node, may fare better; `unreached`: the server has heard no media.

import { t } from './words.js';

/** After a longer sleep or outage the user may have forgotten the call, so a page rejoins only on a click. */
export const MAX_OFFLINE_MS = 120_000;

/** By the server's own words (docs/signaling.md, "How a connection ends"). */
const SERVER = {
  'SERVER-SHUTDOWN': [t('The node is shutting down.'), true],
  'CLUSTER-NO-MAJORITY': [t('The node has not joined a cluster or cannot reach a majority. Check starling cluster list.'), true],
  'CHANNEL-UNAVAILABLE': [t("The channel's node does not answer. If it has died, others take its channels over in about 10 s."), true],
  'BLOCKED-NEW-SESSION': [t('No node accepts new sessions. To allow them, run starling cluster mode normal.'), true],
  'BLOCKED-NEW-CONNECTION': [t('No node accepts new connections. To allow them, run starling cluster mode normal.'), true],
  'NODE-OVERLOADED': [t('The node has no CPU left for another client: try again in a moment, or add a node.'), true],
  'REGION-UNAVAILABLE': [t('No node of the regions that this connection may use takes it. Compare them with starling cluster list'), true],
  'MEDIA-NOT-REACHED': [t('No packets from this browser reached these ports of the server'), true],
  'SIGNALING-TIMEOUT': [t('The server timed out waiting for an answer or media from this browser.'), true],
  'ICE-CONNECTION-STATE-FAILED': [t('The server stopped receiving packets from this browser.'), true],
  'DATA-CHANNEL-FAILED': [t('The data channels between browser and server have failed.'), true],
  'DATA-CHANNEL-UNREAD': [t('Messages arrived faster than this browser could receive them on the data channel'), true],
  'CONNECTION-LIMIT': [t('The connection limit is reached: max_connections of the node, or the limit that your application set for the session.'), false],
  'CHANNEL-LOCKED': [t('A moderator or your application has locked the channel. Ask them to unlock it.'), false],
  'WAITING-ROOM': [t('This client was not admitted from the waiting room'), false],
  'LICENSE-EXPIRED': [t('The node accepts no new connections: license_expired_at in its sora.conf has passed.'), false],
  'AUTH-WEBHOOK-ERROR': [t('Your application gave no usable answer at auth_webhook_url. See auth_webhook_error.jsonl on the node.'), false],
  'SESSION-WEBHOOK-ERROR': [t('Your application gave no usable answer at session_webhook_url. See session_webhook_error.jsonl on the node.'), false],
  'SPOTLIGHT-CONFLICT': [t('All clients in a channel must use the same spotlight setting.'), false],
  'SPOTLIGHT-NUMBER-CONFLICT': [t('The channel uses a different spotlight number. Leave the field empty to accept it.'), false],
  'INVALID-CONNECT': [t('The server rejected a connection option'), false],
  'INVALID-JSON': [t('The server does not understand this browser'), false],
  'MESSAGE-TOO-LARGE': [t('The browser sent a message that is too large. Check the size of the metadata.'), false],
  'LIFETIME-EXPIRED': [t('The connection reached the lifetime that your application set.'), false],
  'DISCONNECTED-API': [t('Your application, or its operator, has ended the connection.'), false],
  'REMOVED': [t('A moderator, or your application, has removed you from the channel'), false],
  'DATA-CHANNEL-CLOSED': [t('This browser has closed its data channels.'), false],
};

function ofClose(code, reason) {
  const normal = code === 1000;
  const [word, ...detail] = reason.split(' ');
  if (word.startsWith('WAITING-ROOM-')) {
    return { word, text: `${SERVER['WAITING-ROOM'][0]}: ${reason}`, again: false, normal };
  }
  if (Object.hasOwn(SERVER, word)) {
    const [text, again] = SERVER[word];
    return { word, text: detail.length === 0 ? text : `${text}: ${detail.join(' ')}`, again, normal, unreached: word === 'MEDIA-NOT-REACHED' };
  }
  const text = normal ? t('Ended by your application: {reason}', { reason }) : t('Refused by your application: {reason}', { reason });
  return { word: word.startsWith('INVITATION-') ? word : 'APPLICATION', text, again: word === 'INVITATION-BUSY', normal };
}

/**
 * Of a connection that did not come up.
 *
 * @param error of the SDK, which keeps code and reason in nothing but the text once there was a redirect
 */
export function ofError(error, urls) {
  const [, code, reason] = /CloseEventCode:(\d+) CloseEventReason:'(.*)'/s.exec(error.message) ?? [];
  if (reason) {
    return ofClose(Number(code), reason);
  }
  const unanswered = code !== undefined || error.message.includes('candidates failed');
  return unanswered
    ? { word: 'UNANSWERED', text: t('No signaling server answered at {urls}.', { urls: urls.join(', ') }), again: true, normal: false }
    : { text: error.message, again: true, normal: false };
}

/** Of one that was up: the SDK's event. Codes from 4999 on are its own, and so are titles. */
export function ofEvent({ code, reason, title }) {
  if (reason && code < 4999) {
    return ofClose(code, reason);
  }
  return { text: t('The connection broke off ({why}).', { why: [title, code].filter(Boolean).join(' ') }), again: true, normal: false };
}
