// Who is in the channel, and what is known of each connection. A shared screen is a connection of its own.

import { nameOf } from './shared/names.js';
import { t } from './shared/words.js';

/**
 * By connection id: `name`, `person` (the same for all connections of one page of ours), `screen`, `stream`; what its page has `said`, and what
 * moderators have `muted`; `focused`, `unplayable`; whether it says it is `encrypted`, and which kinds are `undecryptable`;
 * and from activity.js `speaking`, `stalled` and `silent`.
 */
const members = new Map();
/** This page's connections, also those from before a change of network, which the server misses only later. */
const own = new Set();

export const isOwn = (id) => own.has(id);
export const addOwn = (id) => own.add(id);
export const all = () => [...members.values()].filter(({ id, order, stream }) => !own.has(id) && (order !== undefined || stream));
export const nameFor = (id) => members.get(id)?.name || t('Guest');
export const clear = () => members.clear();

export function get(id) {
  if (!members.has(id)) {
    members.set(id, { id, name: '', said: {}, muted: {}, undecryptable: {} });
  }
  return members.get(id);
}

/** What its page says of itself; that may come before the server has told of it, or after it has left. */
export function hear(id, said) {
  get(id).said = said;
}

/** Its person has come back by another one. Anybody can claim to be that person, so one from which anything comes is never that. */
const isLeftOver = (one, others) => one.person !== undefined && one.stalled && one.silent && !one.muted.video
  && others.some((other) => other.stream && other.person === one.person && other.screen === one.screen && other.order > one.order);

export function present() {
  const others = all();
  return others.filter((one) => !isLeftOver(one, others));
}

/** Who says that he is a screen and shows none must not listen uncounted. */
export const isPerson = ({ screen, stream, muted }) => !screen || !stream?.getVideoTracks().length || muted.video;

/** People, oneself among them. */
export const count = () => present().filter(isPerson).length + 1;

let arrivals = 0;

function describe(told) {
  const { person, screen } = told.metadata ?? {};
  // A page without a name gives its id as client_id, which is no name. Nor is a guest's first connection id, which a ticket keeps.
  const name = nameOf(told.client_id === person || (person && /^[0-9A-Z]{26}$/.test(told.client_id)) ? { ...told, client_id: '' } : told);
  Object.assign(get(told.connection_id), { name, person, screen: screen === true, encrypted: [true, 'sframe'].includes((told.authn_metadata ?? told.metadata)?.starling_e2ee), order: arrivals++ });
}

export function onNotify(event) {
  const id = event.connection_id;
  switch (event.event_type) {
    case 'connection.created':
      [...event.data ?? [], event].forEach(describe);
      break;
    case 'connection.destroyed':
      members.delete(id);
      break;
    case 'mute.changed':
      get(id).muted[event.kind] = event.muted;
      break;
    case 'spotlight.focused':
    case 'spotlight.unfocused':
      get(id).focused = event.event_type === 'spotlight.focused';
      break;
    case 'rights.changed':
      if (event.rights.send_messages === false) {
        get(id).said = {}; // it could not be taken back
      }
      break;
    case 'track.refused':
      get(event.source_connection_id).unplayable ||= event.kind === 'video';
      break;
    default:
  }
}
