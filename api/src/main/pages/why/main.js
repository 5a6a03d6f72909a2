// The diagnosis of one channel, now or at a time of the last day.

import { call } from './shared/ask.js';
import { clock, examine, people, verdict } from './shared/diagnosis.js';
import { byId } from './shared/dom.js';
import { status } from './shared/frame.js';
import { locale, t } from './shared/words.js';

const SUGGESTED = 200;

/** The last time that clocks here showed it. */
function past(text) {
  const [hours, minutes] = text.split(':').map(Number);
  const at = new Date();
  at.setHours(hours, minutes, 0, 0);
  if (at > new Date()) {
    at.setDate(at.getDate() - 1);
  }
  return at.toISOString();
}

async function show(channel, time) {
  const answer = await examine(channel, time ? past(time) : undefined);
  status(time
    ? t('{channel}, as it was at {time}', { channel, time: new Date(answer.timestamp).toLocaleString(locale) })
    : t('{channel} at {time}; connections: {count}', { channel, count: answer.members, time: clock(answer.timestamp) }));
  byId('answer').replaceChildren(verdict(answer), ...people(answer));
  byId('answer').hidden = false;
}

let asking = false;

async function update() {
  const channels = await call('Sora_20201013.ListChannels').catch(() => []);
  byId('channels').replaceChildren(...channels.slice(0, SUGGESTED).map((one) => new Option('', one.channel_id)));
  const channel = byId('channel').value;
  if (!channel || asking) {
    return;
  }
  const address = new URL(location);
  address.searchParams.set('channel', channel);
  history.replaceState(null, '', address);
  status(t('Collecting statistics from nodes and clients (two seconds)…'));
  asking = true;
  await show(channel, byId('at').value).catch((e) => status(e.message, true));
  asking = false;
}

byId('which').addEventListener('submit', (event) => {
  event.preventDefault();
  update();
});
byId('channel').value = new URLSearchParams(location.search).get('channel') ?? '';
update();
