// What `starling why` says of a channel, and what flows between its people.

import { call } from './ask.js';
import { h } from './dom.js';
import { knows, locale, t } from './words.js';

/** Of a larger channel the others would show the same. */
const DRAWN = 12;
/** The worst come first. */
const TOLD = 20;
/** Of what one person gets; first what loses most. */
const TRACKS = 6;
const FULL_KBPS = 4000;
const KINDS = { audio: t('audio'), video: t('video') };

export const clock = (time) => new Date(time).toLocaleTimeString(locale);
export const nameOf = (person) => person.name || person.connection_id;

/** The diagnosis, with `histories` by connection id. @param at undefined: now */
export async function examine(channel, at) {
  const answer = await call('Starling_20261222.GetDiagnosis', { channel_id: channel, at });
  const histories = await Promise.all(answer.connections.slice(0, DRAWN).map(async ({ connection_id: id }) =>
    [id, await call('Starling_20261222.GetHistory', { connection_id: id }).catch(() => undefined)])); // he has left
  return { ...answer, at, histories: new Map(histories.filter(([, history]) => history)) };
}

/** The node speaks English, and its clock is UTC. */
function sentence(finding) {
  const key = `finding.${finding.kind}`;
  if (!knows(key)) {
    return finding.text.replace(`${finding.since.slice(11, 19)}Z`, clock(finding.since));
  }
  const who = finding.connection_id ? nameOf(finding) : finding.node_name;
  const affected = finding.affected.slice(0, DRAWN).map(nameOf).join(', ') + (finding.affected.length > DRAWN ? ', …' : '');
  return t(key, { who, since: clock(finding.since), ...finding.figures }) + (affected && t('finding.affected', { affected }));
}

/** Of a time that is over nobody knows who was there without trouble. */
function fine({ at, members }) {
  if (at) {
    return t('No problems were recorded at that time.');
  }
  return members ? t('Nothing is wrong here.') : t('Nobody is in this channel.');
}

export function verdict(answer) {
  const { findings, silent_nodes: silent } = answer;
  const line = (text, kind) => h('li', { class: 'note', 'data-kind': kind }, text);
  return h('ul', { class: 'sentences', id: 'sentences' },
    findings.every((finding) => finding.usual) && line(fine(answer), silent.length ? 'warn' : 'info'),
    findings.slice(0, TOLD).map((finding) => line(sentence(finding), finding.usual ? 'info' : 'error')),
    findings.length > TOLD && line(t('And {count} more.', { count: findings.length - TOLD }), 'warn'),
    silent.map((node) => line(t('{node} did not answer, so its connections are not shown.', { node }), 'warn')));
}

/** Stretches of seconds that were alike, from the right to the left. */
function graph(stretches, now, span) {
  return h('svg', { viewBox: `0 0 ${span} 100`, preserveAspectRatio: 'none', 'aria-hidden': 'true' }, stretches.map((one) => {
    const from = span - (now - Date.parse(one.since)) / 1000;
    const height = one.kbps ? Math.min(100, 8 + (92 * Math.log(one.kbps)) / Math.log(FULL_KBPS)) : 0;
    const place = { x: Math.max(0, from), width: Math.max(1, one.seconds + Math.min(0, from)), y: 100 - height, height };
    const more = [one.reason?.replace(/_/g, ' '), one.pictures_per_second && `${one.pictures_per_second} fps`].filter(Boolean);
    return h('rect', { ...place, class: one.lost_percent > 3 ? 'lossy' : 'flows' },
      h('title', {}, [`${clock(one.since)}, ${one.seconds} s: ${figures(one)}`, ...more].join(', ')));
  }));
}

const figures = ({ kbps, lost_percent: lost }) => (lost ? t('{kbps} kbit/s, {lost} % lost', { kbps, lost }) : `${kbps} kbit/s`);

function flows(history, direction, names, span) {
  const tracks = history.tracks.filter((track) => track.direction === direction && track.stretches.length);
  const lost = (track) => track.stretches[0].lost_percent ?? 0;
  const drawn = (tracks.length > TRACKS ? tracks.sort((a, b) => lost(b) - lost(a)) : tracks).map(({ kind, sender_connection_id: sender, stretches }) => {
    const values = { kind: KINDS[kind], sender: names.get(sender) ?? `${sender?.slice(0, 6)}…`, figures: figures(stretches[0]) };
    return h('div', {}, h('small', {}, direction === 'sent' ? t('sends {kind}: {figures}', values) : t('receives {kind} from {sender}: {figures}', values)),
      graph(stretches, Date.parse(history.timestamp), span));
  });
  const more = drawn.splice(TRACKS);
  return h('div', { class: 'tracks' }, drawn,
    more.length > 0 && h('details', {}, h('summary', {}, t('And {count} more.', { count: more.length })), h('div', { class: 'tracks' }, more)));
}

/** @param actions what can be done with a person */
export function people({ connections, histories, members }, actions = () => []) {
  if (connections.length === 0) {
    return [];
  }
  const names = new Map(connections.map((one) => [one.connection_id, nameOf(one)]));
  const ages = [...histories.values()].flatMap(({ line, timestamp }) => line.map((one) => Date.parse(timestamp) - Date.parse(one.since)));
  const minutes = Math.max(1, Math.ceil(Math.max(0, ...ages) / 60_000));
  const rows = connections.map((person) => {
    const history = histories.get(person.connection_id);
    return h('li', { 'data-key': person.connection_id },
      h('div', {}, h('b', { title: person.connection_id }, nameOf(person)), h('small', {}, `${person.role}, ${person.node_name}`), actions(person)),
      history && ['sent', 'received'].map((direction) => flows(history, direction, names, minutes * 60)));
  });
  const legend = [
    members > connections.length && t('{count} more connections are not shown.', { count: members - connections.length }),
    histories.size > 0 && t('The bars show the last {minutes} min, newest on the right. Height: kbit/s; red: packet loss.', { minutes }),
  ];
  return [h('ul', { class: 'people', id: 'people' }, rows), h('small', {}, legend.filter(Boolean).join(' '))];
}
