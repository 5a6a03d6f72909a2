// The tables below the pictures, and a few words on each picture, from the statistics of the last second.

import * as line from './line.js';
import { t } from './shared/words.js';
import { byId } from './show.js';
import { summaries } from './stats.js';
import * as tiles from './tiles.js';

const digits = (value, places = 0) => (value === undefined ? '' : value.toFixed(places));
const milliseconds = (value) => (value === undefined ? '' : `${(value * 1000).toFixed(1)} ms`);
const percent = (value) => (value === undefined ? '' : `${(value * 100).toFixed(1)} %`);
const rate = (value) => (value === undefined ? '–' : `${value.toFixed(0)} kbit/s`);

export function showTransport(transport, pc) {
  const facts = [[t('state'), `${pc.connectionState}, ICE ${pc.iceConnectionState}`]];
  if (transport) {
    facts.push(
      [t('transport'), transport.way],
      [t('round-trip time'), milliseconds(transport.rtt) || '–'],
      [t('sending'), rate(transport.sent)],
      [t('receiving'), rate(transport.received)],
      [t('uplink estimate'), rate(transport.available)],
      [t('TURN server'), transport.server || '–'],
      [t('from'), transport.local],
      [t('to'), transport.remote],
      ['DTLS', transport.dtls || '–'],
      ['SRTP', transport.srtp?.replace('SRTP_', '') || '–'],
    );
  }
  byId('transport').replaceChildren(...facts.map(([name, value]) => {
    const part = document.createElement('div');
    const [dt, dd] = [document.createElement('dt'), document.createElement('dd')];
    dt.textContent = name;
    dd.textContent = value;
    part.append(dt, dd);
    return part;
  }));
}

/** @param pictures what the node says of them, as far as it does */
export function showStreams(streams, pictures) {
  byId('streams').replaceChildren(...streams.map((s) => {
    const row = document.createElement('tr');
    row.dataset.direction = s.direction;
    row.dataset.participant = s.participant;
    row.dataset.kind = s.kind;
    row.title = s.detail;
    const cells = [
      s.direction === 'out' ? '▶' : '◀', s.direction === 'out' ? t('you') : tiles.nameFor(s.participant), [s.kind, s.rid].filter(Boolean).join(' '), s.codec,
      digits(s.kbps), digits(s.fps), s.picture, digits(s.packets), digits(s.lost), percent(s.loss), milliseconds(s.jitter),
      milliseconds(s.rtt), digits(s.nack), digits(s.pli), digits(s.freezes),
    ];
    row.append(...cells.map((text) => {
      const cell = document.createElement('td');
      cell.textContent = text;
      return cell;
    }));
    row.children[9].classList.toggle('bad', s.loss > 0.02);
    return row;
  }));
  for (const picture of pictures.filter((p) => p.current_rid)) {
    tiles.setRid(picture.sender_connection_id, picture.current_rid);
  }
  const sent = streams.filter((s) => s.direction === 'out');
  byId('own').querySelector('.facts').textContent = summaries(sent).join(sent.some((s) => s.rid) ? '\n' : ' · ');
  for (const id of new Set(streams.filter((s) => s.direction === 'in').map((s) => s.participant))) {
    const theirs = streams.filter((s) => s.direction === 'in' && s.participant === id);
    const why = line.wordsFor(pictures.find((p) => p.sender_connection_id === id)?.reason);
    tiles.setFacts(id, [tiles.ridOf(id), ...summaries(theirs), why].filter(Boolean).join(' · '), theirs.find((s) => s.kind === 'audio')?.level);
  }
}

export function clear() {
  byId('streams').replaceChildren();
  byId('transport').replaceChildren();
  byId('own').querySelector('.facts').textContent = '';
  line.clear();
}
