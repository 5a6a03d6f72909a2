// Being in the call: one's own connection, and where its events go.

import * as activity from './activity.js';
import { black, silence } from './blanks.js';
import * as chat from './chat.js';
import * as devices from './devices.js';
import { LABEL, Link } from './link.js';
import * as moderation from './moderation.js';
import { toast } from './notices.js';
import * as people from './people.js';
import { room } from './room.js';
import * as screen from './screen.js';
import { t } from './shared/words.js';
import * as sound from './sound.js';
import * as talk from './talk.js';

/** Of `network.status`, from 0 to 3. */
const BAD_LINE = 2;
/** In a larger call nobody wants to hear of each who comes and goes. */
const ANNOUNCED = 12;

let link = null;
let unstable = 0;

export const connection = () => (link?.isUp ? link.connection : null);

const tracks = () => (room.role === 'recvonly' ? [] : [devices.trackOf('audio') ?? silence(), devices.trackOf('video') ?? black()]);

/** Of oneself, as of now; the others are told when they change. */
export function marks() {
  const now = performance.now();
  const own = { muted: !devices.isOn('audio'), noCamera: !devices.isOn('video'), badLine: unstable >= BAD_LINE };
  talk.setMarks(own);
  if (connection()) {
    activity.observe(connection().pc, people.all(), now);
  }
  return { ...own, speaking: activity.speaks(room, sound.levelOf(devices.trackOf('audio')), now) && !own.muted };
}

function announce({ connection_id: id }, text) {
  if (!people.isOwn(id) && people.present().some((one) => one.id === id && people.isPerson(one)) && people.count() <= ANNOUNCED) {
    toast(text({ name: people.nameFor(id) }));
  }
}

function onNotify(event, { connectionId }) {
  const type = event.event_type;
  if (type === 'connection.destroyed') {
    announce(event, (values) => t('{name} has left.', values));
  }
  people.onNotify(event);
  moderation.onNotify(event, connectionId);
  if (type === 'connection.created') {
    announce(event, (values) => t('{name} has joined.', values));
  } else if (type === 'network.status') {
    unstable = event.unstable_level;
  } else if (type === 'rights.changed' && event.connection_id === connectionId) {
    talk.tell(); // what was said without the right to has reached nobody
  }
  if (type === 'connection.created' || type === 'connection.destroyed') {
    link.refresh();
  }
}

async function onMessage(event) {
  const { from, chat: text, marks: said, undecryptable } = await talk.read(event, people.count());
  if (from) {
    people.get(from).undecryptable.message = undecryptable;
  }
  if (text) {
    chat.add(people.nameFor(from), text);
  }
  if (said) {
    people.hear(from, said);
  }
}

function onSignaling({ type, data }) {
  if (type === 'onmessage-offer') {
    people.addOwn(data.connection_id);
    chat.offer(data.data_channels?.some(({ label }) => label === LABEL) ?? false);
  }
}

/** What came by a connection goes with it. */
function forget() {
  talk.end();
  people.clear();
  moderation.clear();
  unstable = 0;
}

/** @param told `up()`, `lost()` and `over(ending)`, as a link tells them */
export function join(name, told) {
  link = new Link({
    role: room.role,
    name,
    tracks,
    people: people.count,
    on: {
      signaling: onSignaling,
      notify: onNotify,
      message: onMessage,
      datachannel: ({ datachannel }, own) => datachannel.label === LABEL && talk.begin(own),
      track: ({ streams: [stream] }) => Object.assign(people.get(stream.id), { stream }),
    },
    up: told.up,
    lost: () => {
      forget();
      told.lost();
    },
    over: (ending) => {
      leave();
      told.over(ending);
    },
  });
}

export function leave() {
  screen.stop();
  link?.close();
  link = null;
  forget();
}

devices.onChange(() => link?.refresh());
