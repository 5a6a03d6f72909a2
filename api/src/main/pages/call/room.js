// What the page's address says: /call/?channel=NAME, or /call/#token=INVITATION. With neither it makes up a channel that nobody can guess.
// A host's link can add &guest=INVITATION, which the page passes on in place of the host's own.
// An encrypted meeting is at /call/encrypted/, with #key=SECRET in the fragment, which browsers never send to a server.

import { randomSecret } from './shared/starling-client.js';
import './shared/words.js'; // it reads the address before that is written anew here

/** Without the letters that people take for others. */
const LETTERS = 'abcdefghjkmnpqrstuvwxyz23456789';
/** Claims that tell nothing of a person. */
const OF_GUESTS = ['channel_id', 'exp', 'nbf', 'iat', 'role', 'rights', 'connection_lifetime'];
/** Those that `starling invite --meeting` can add to them. */
const OF_SERVERS = ['iss', 'aud', 'starling_regions'];

const random = (length) => [...crypto.getRandomValues(new Uint32Array(length))].map((number) => LETTERS[number % LETTERS.length]).join('');

/** Only to show and to ask for the right thing: the server checks. */
function claimsOf(token) {
  try {
    const bytes = Uint8Array.from(atob(token.split('.')[1].replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
    return JSON.parse(new TextDecoder().decode(bytes)) ?? {};
  } catch {
    return {}; // none, or one that only the auth webhook understands
  }
}

/** Whether a token has no other claims than these, and gives no more than any guest has. */
function isForGuests(claims, allowed) {
  const { moderate, hidden, waiting_room: waits } = claims.rights ?? {};
  return claims.channel_id !== undefined && Object.keys(claims).every((claim) => allowed.includes(claim)) && !moderate && !hidden && waits !== false;
}

/** What this tab keeps over a reload, if it may. @param value to be kept; undefined: what was kept */
export function ofTab(name, value) {
  try {
    if (value !== undefined) {
      sessionStorage.setItem(`starling_${name}`, value);
    }
    return sessionStorage.getItem(`starling_${name}`) ?? undefined;
  } catch {
    return value;
  }
}

const address = new URL(location);
const hasEncryptedPath = new URL('.', address).pathname.endsWith('/encrypted/');
/** /call/, also below a proxy's prefix. */
export const HOME = new URL(hasEncryptedPath ? '..' : '.', address);
const pageFor = (encrypted) => new URL(encrypted ? 'encrypted/' : '.', HOME);
const behind = new URLSearchParams(address.hash.slice(1));
const asked = address.searchParams.get('channel');
/** A host's address bar shows the guests' token, which must not make the host a guest after a reload. */
const isOwnAddress = !behind.get('token') || behind.get('token') === ofTab(`guest ${asked}`);
const token = isOwnAddress ? ofTab(`token ${asked}`) : behind.get('token');
const claims = claimsOf(token);
const named = asked || claims.channel_id;
const roles = claims.rights?.hidden ? ['recvonly'] : [claims.role ?? ['sendrecv', 'sendonly']].flat();
const isGuests = isForGuests(claims, OF_GUESTS);
const attached = isOwnAddress ? ofTab(`guest ${asked}`) : behind.get('guest');
const fitsGuests = claimsOf(attached).channel_id === claims.channel_id && isForGuests(claimsOf(attached), [...OF_GUESTS, ...OF_SERVERS]);
/** The only token that the page ever passes on. */
const guestToken = isGuests ? token : fitsGuests ? attached : undefined;

export const room = {
  channel: String(named ?? (token ? 'invitation' : [4, 4, 4].map(random).join('-'))),
  /** Nobody else has its link yet. */
  isNew: !named && !token,
  spotlight: (address.searchParams.get('spotlight') ?? behind.get('spotlight')) === '1',
  /** The path says so too, so that a link which has lost its fragment does not join in the clear. */
  encrypted: behind.has('key') || hasEncryptedPath,
  secret: behind.get('key') ?? (named || token ? null : randomSecret()),
  token,
  /** As the invitation has it; then it cannot be changed. */
  name: typeof claims.name === 'string' ? claims.name : undefined,
  role: ['sendrecv', 'sendonly'].find((role) => roles.includes(role)) ?? 'recvonly',
  /** It outlasts a reload, so that a mute and a place in a locked channel do. */
  person: ofTab('person') ?? ofTab('person', random(20)),
  /** A token that says who one is, or gives more than a guest has, is not for passing on. */
  isPersonal: token !== undefined && !isGuests,
  /** Whether `link()` has all that others need. */
  canInvite: token === undefined || guestToken !== undefined,
};

/** The address is the link for somebody else, too: people copy it from there, and a shared screen shows it. */
export function link() {
  const shared = pageFor(room.encrypted);
  shared.search = new URLSearchParams({ channel: room.channel, ...(room.spotlight && { spotlight: 1 }) });
  shared.hash = new URLSearchParams({ ...(guestToken && { token: guestToken }), ...(room.encrypted && room.secret && { key: room.secret }) });
  return shared.href;
}

let latestTicket;

/** Returns the session ticket, and stores a new one if given. A reloaded page uses it too. */
export function ticket(renewed) {
  latestTicket = ofTab(`ticket ${room.channel}`, renewed) ?? latestTicket;
  return latestTicket;
}

export function setSpotlight(on) {
  room.spotlight = on;
  history.replaceState(null, '', link());
}

/** Opens a new meeting of the other kind. */
export function setEncrypted(on) {
  location.replace(pageFor(on) + (room.spotlight ? '?spotlight=1' : ''));
}

if (room.isPersonal) {
  ofTab(`token ${room.channel}`, token);
  ofTab(`guest ${room.channel}`, guestToken ?? '');
}
history.replaceState(null, '', link());
if (room.encrypted && !hasEncryptedPath) {
  location.reload(); // from the address that was just written
}
// Another invitation in the same tab may differ only there.
addEventListener('hashchange', () => location.reload());
