// A card for each node: how it is, what it carries.

import { drainButton } from './actions.js';
import { linkTo } from './channel.js';
import { h } from './shared/dom.js';
import { locale, t } from './shared/words.js';

const SHARES = 8;
/** Of max_connections. */
const FULL = 0.9;
/** On a busy machine the first answer of a healthy node may be late. */
const SILENT_LOOKS = 3;
const STATES = {
  ready: [t('ready'), 'good'],
  starting: [t('starting'), 'warn'],
  joining: [t('joining'), 'warn'],
  not_initialized: [t('in no cluster'), 'warn'],
  stopping: [t('stopping'), 'warn'],
  no_majority: [t('no majority'), 'bad'],
  not_connected: [t('not connected'), 'bad'],
  unknown: [t('does not answer'), 'bad'],
};
const MODES = { block_new_session: t('no new sessions'), block_new_connection: t('no new connections') };
const LEVELS = { busy: [t('busy'), 'warn'], overloaded: [t('overloaded'), 'bad'] };
const ROLES = { leader: t('leader'), follower: t('follower'), candidate: t('candidate'), listener: t('listener') };

/** By node: how many looks in a row it has not answered. */
let silent = new Map();

function stateOf(node) {
  if (node.state === 'unknown' && silent.get(node.node_name) < SILENT_LOOKS) {
    return [t('asking…'), 'soft'];
  }
  if (node.state === 'ready' && node.draining) {
    return [node.connections ? t('draining') : t('drained'), 'warn'];
  }
  if (node.state === 'ready' && node.mode in MODES) {
    return [MODES[node.mode], 'warn'];
  }
  if (node.state === 'ready' && node.cpu?.level in LEVELS) {
    return LEVELS[node.cpu.level];
  }
  return STATES[node.state] ?? [node.state.replace(/_/g, ' '), 'bad'];
}

function load({ connections, max_connections: most, channels, load: part }) {
  return [
    h('p', { class: 'load' }, h('b', {}, connections.toLocaleString(locale)), ' ',
      h('span', { class: 'soft' }, t('of {most} connections; channels: {channels}', { most: most.toLocaleString(locale), channels }))),
    h('svg', { class: part < FULL ? 'bar' : 'bar full', 'aria-hidden': 'true' }, h('rect', { width: `${Math.ceil(100 * part)}%`, height: '100%' })),
  ];
}

function facts(node, self) {
  const { ledger, cpu } = node;
  return [
    [node.version, node.node_name === self && t('serves this page'), node.temporary_node && t('temporary')].filter(Boolean).join(', '),
    cpu && t('Media loops: {mean} % busy, the busiest {most} %, {late} ms late', { mean: cpu.busy_percent, most: cpu.busiest_percent, late: cpu.late_ms }),
    ledger?.role in ROLES && t('Ledger: {role}, term {term}, index {index}', { role: ROLES[ledger.role], term: ledger.term, index: ledger.commit_index }),
    node.member_since && t('Member since {time}', { time: new Date(node.member_since).toLocaleString(locale) }),
  ].filter(Boolean).map((line) => h('div', {}, line));
}

function card(node, self, advice) {
  const [word, kind] = stateOf(node);
  const settings = Object.entries(node.different_settings ?? {}).map(([key, value]) => `${key} = ${value}`).join(', ');
  const told = node.max_connections !== undefined;
  return h('li', { class: kind === 'bad' ? 'card broken' : 'card', 'data-key': node.node_name },
    h('div', { class: 'row' }, h('h3', {}, node.node_name),
      node.region && h('span', { class: 'badge soft', title: t('Region') }, node.region), h('span', { class: `badge ${kind}` }, word)),
    told && load(node),
    node.node_name === self ? advice && h('p', {}, advice) : !node.connected && h('p', {},
      t('Restart it. If it is gone for good or has lost its data_dir, purge it, then register it or a replacement: starling cluster purge {node}', { node: node.node_name })),
    told && h('div', { class: 'shares', 'data-key': 'shares' }, node.largest_channels.slice(0, SHARES)
      .map(({ channel_id: id, connections }) => h('a', { href: linkTo(id), 'data-key': id }, id, ' ', h('b', {}, connections)))),
    settings !== '' && h('p', { class: 'bad' }, t('Settings that differ from this node: {settings}', { settings })),
    h('div', { class: 'row foot', 'data-key': 'foot' }, h('small', {}, facts(node, self)), told && drainButton(node)));
}

export function cards({ nodes, node_name: self, advice }) {
  silent = new Map(nodes.map(({ node_name: name, state }) => [name, state === 'unknown' ? (silent.get(name) ?? 0) + 1 : 0]));
  return [...nodes].sort((a, b) => (a.region ?? '').localeCompare(b.region ?? '')).map((node) => card(node, self, advice));
}
