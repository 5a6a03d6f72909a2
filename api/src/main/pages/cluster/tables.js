// The channels of all nodes, and what nodes send each other.

import { linkTo } from './channel.js';
import { h } from './shared/dom.js';
import { table } from './shared/frame.js';
import { locale, t } from './shared/words.js';

const LISTED = 50;

/** By id: `connections`, `recorded`, and `parts` on the nodes that count it among their largest. */
export function channelsOf(nodes) {
  const all = new Map();
  for (const node of nodes) {
    for (const { channel_id: id, connections, recorded } of node.largest_channels ?? []) {
      const known = all.get(id) ?? { connections: 0, recorded: false, parts: [] };
      all.set(id, { connections: known.connections + connections, recorded: known.recorded || recorded, parts: [...known.parts, [node.node_name, connections]] });
    }
  }
  return all;
}

export function channels(all) {
  const rows = [...all].sort(([, a], [, b]) => b.connections - a.connections).slice(0, LISTED).map(([id, { connections, recorded, parts }]) => ({
    key: id,
    cells: [h('span', {}, h('a', { href: linkTo(id) }, id), recorded && h('span', { class: 'badge bad' }, t('recording'))), connections,
      h('div', {}, parts.map(([name, count]) => h('div', {}, parts.length > 1 ? `${name}: ${count}` : name)))],
  }));
  return table([t('Channel'), t('Connections'), t('On')], rows, t('Nobody is in a call.'));
}

/** By edge: when it had sent how many bytes. */
let before = new Map();

export function relay(nodes, now) {
  const edges = nodes.flatMap((node) => (node.relay ?? []).filter((edge) => edge.sent_packets || edge.streams_sent)
    .map((edge) => ({ ...edge, from: node.node_name, key: `${node.node_name} ${edge.node_name}` })));
  const regions = new Map(nodes.map((node) => [node.node_name, node.region]));
  const named = (name) => (regions.get(name) ? `${name} (${regions.get(name)})` : name);
  const rows = edges.map(({ key, from, node_name: to, streams_sent: streams, sent_packets: packets, sent_bytes: bytes }) => {
    const [then, sent] = before.get(key) ?? [now];
    const rate = now > then ? `${Math.max(0, (8 * (bytes - sent)) / (now - then)).toFixed(0)} kbit/s` : '';
    const lost = nodes.find((other) => other.node_name === to)?.relay?.find((back) => back.node_name === from)?.lost;
    return {
      key,
      cells: [named(from), named(to), streams, rate, packets.toLocaleString(locale), `${(bytes / 1e6).toFixed(1)} MB`, h('span', { class: lost > 0 && 'warn' }, lost)],
    };
  });
  before = new Map(edges.map((edge) => [edge.key, [now, edge.sent_bytes]]));
  return table([t('From'), t('To'), t('Streams now'), t('Bit rate'), t('Packets'), t('Sent'), t('Lost')], rows, t('Nothing is relayed.'));
}
