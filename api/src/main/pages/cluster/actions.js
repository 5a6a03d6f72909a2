// What the command line can do, each with a question before it.

import { call } from './shared/ask.js';
import { nameOf } from './shared/diagnosis.js';
import { h } from './shared/dom.js';
import { button, say } from './shared/frame.js';
import { confirmed } from './shared/question.js';
import { t } from './shared/words.js';

/** There the node passes on what is another one's to answer. */
export const PATH = 'call';
const CLOSE_SECONDS = 60;

const on = (node) => `${PATH}?${new URLSearchParams({ node })}`;
const reasonsOf = ({ reasons }) => (reasons ?? []).map(({ reason, connections }) => ` ${connections}: ${reason}.`).join('');

async function drain(node) {
  const ways = [
    [t('Move its calls to the other nodes'), { move: true }],
    [t('Wait until people leave'), {}],
    [t('Close its connections within a minute'), { close_seconds: CLOSE_SECONDS }],
  ];
  const way = h('select', { id: 'way' }, ways.map(([text]) => h('option', {}, text)));
  if (await confirmed(t('Drain {node}?', { node }), t('The node accepts no new connections until the drain is cancelled. Clients that cannot move are asked to reconnect.'),
    t('Drain'), h('label', {}, t('Its calls'), way))) {
    const { obstacle } = await call('Starling_20261123.StartDrain', ways[way.selectedIndex][1], on(node));
    say(obstacle ? t('{node} takes no new connections, but its calls cannot move: {obstacle}', { node, obstacle }) : t('{node} is being drained.', { node }),
      obstacle ? 'warn' : 'info');
  }
}

async function cancel(node) {
  await call('Starling_20261123.CancelDrain', undefined, on(node));
  say(t('{node} is no longer drained.', { node }), 'info');
}

export function drainButton({ node_name: node, draining }) {
  const text = draining ? t('Cancel drain') : t('Drain');
  return button(text, () => (draining ? cancel(node) : drain(node)), { 'aria-label': `${text}: ${node}` });
}

/** @param parts where it is now: other nodes are offered first */
export function moveButton(channel, nodes, parts, done) {
  return button(t('Move'), async () => {
    const has = (name) => Number(parts.some(([holder]) => holder === name));
    const names = nodes.filter(({ state, mode }) => state === 'ready' && mode === 'normal').map((node) => node.node_name).sort((a, b) => has(a) - has(b));
    if (names.length === 0) {
      throw new Error(t('No node takes connections at the moment.'));
    }
    const to = h('select', { id: 'to' }, names.map((name) => h('option', {}, name)));
    if (await confirmed(t('Move {channel}?', { channel }), t('The call continues after a pause of less than a second. A client that cannot move stays where it is.'),
      t('Move'), h('label', {}, t('To the node'), to))) {
      say(t('Moving…'), 'info');
      const answer = await call('Starling_20261225.MoveChannel', { channel_id: channel, node_name: to.value }, PATH);
      say(t('Moved to {node_name}: {moved}; there already: {already_there}; stayed: {stayed}.', answer) + reasonsOf(answer), answer.stayed ? 'warn' : 'info');
      done();
    }
  });
}

export function disconnectButton(channel, person, done) {
  const who = nameOf(person);
  return button(t('Disconnect'), async () => {
    if (await confirmed(t('Disconnect {who}?', { who }), t('This connection ends at once. Its client may connect again.'), t('Disconnect'))) {
      await call('Sora_20151104.DisconnectConnection', { channel_id: channel, connection_id: person.connection_id }, PATH);
      say(t('{who} is disconnected.', { who }), 'info');
      done();
    }
  }, { 'aria-label': `${t('Disconnect')}: ${who}` });
}

export function endButton(channel, done) {
  return button(t('Disconnect everybody'), async () => {
    if (await confirmed(t('Disconnect everybody in {channel}?', { channel }), t('The call ends at once. Clients may connect again.'), t('Disconnect everybody'))) {
      await call('Sora_20151104.DisconnectChannel', { channel_id: channel }, PATH);
      say(t('Everybody in {channel} is disconnected.', { channel }), 'info');
      done();
    }
  }, { 'data-key': 'end' });
}
