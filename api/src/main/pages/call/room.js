// What the page's address says: /call/?channel=NAME, or /call/#token=INVITATION. With neither it makes up a channel that nobody can guess.

/** Without the letters that people take for others. */
const LETTERS = 'abcdefghjkmnpqrstuvwxyz23456789';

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

/** It outlasts a reload, so that a mute and a place in a locked channel do. */
function personId() {
  const made = random(20);
  try {
    sessionStorage.starling_person ??= made;
    return sessionStorage.starling_person;
  } catch {
    return made;
  }
}

const address = new URL(location);
const token = new URLSearchParams(address.hash.slice(1)).get('token') || undefined;
const claims = claimsOf(token);
const named = address.searchParams.get('channel') || claims.channel_id;
const roles = claims.rights?.hidden ? ['recvonly'] : [claims.role ?? ['sendrecv', 'sendonly']].flat();

export const room = {
  channel: String(named ?? (token ? 'invitation' : [4, 4, 4].map(random).join('-'))),
  /** Nobody else has its link yet. */
  isNew: !named && !token,
  spotlight: address.searchParams.get('spotlight') === '1',
  token,
  /** As the invitation has it; then it cannot be changed. */
  name: typeof claims.name === 'string' ? claims.name : undefined,
  role: ['sendrecv', 'sendonly'].find((role) => roles.includes(role)) ?? 'recvonly',
  roles,
  person: personId(),
  /** An invitation that says who one is, or gives more than a guest has, is not for passing on. */
  isPersonal: token !== undefined && (claims.channel_id === undefined || Boolean(claims.sub || claims.name || claims.rights?.moderate || claims.rights?.hidden)),
};

export function setSpotlight(on) {
  room.spotlight = on;
  address.searchParams.delete('spotlight');
  if (on) {
    address.searchParams.set('spotlight', '1');
  }
  history.replaceState(null, '', address);
}

/** For somebody else. */
export function link() {
  const shared = new URL(address);
  shared.searchParams.delete('lang');
  if (room.isPersonal) {
    shared.hash = '';
    shared.searchParams.set('channel', room.channel);
  }
  return shared.href;
}

if (room.isNew) {
  address.searchParams.set('channel', room.channel);
  history.replaceState(null, '', address);
}
// Another invitation in the same tab differs only there.
addEventListener('hashchange', () => location.reload());
