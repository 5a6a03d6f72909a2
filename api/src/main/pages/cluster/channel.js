// The channel that is open: its people, what flows, what is wrong. Which one it is stands in the address, so that it can be sent to somebody.

import * as actions from './actions.js';
import { examine, people, verdict } from './shared/diagnosis.js';
import { byId, h, render } from './shared/dom.js';
import { recordButton } from './shared/recording.js';
import { t } from './shared/words.js';

/** Each time all clients are asked, too. */
const EVERY = 10_000;

let opened = null;
let timer;
/** Counts questions: only the answer to the last one is shown. */
let asked = 0;

export const linkTo = (channel) => `#${new URLSearchParams({ channel })}`;

async function refresh() {
  clearTimeout(timer);
  const [channel, mine] = [opened, ++asked];
  if (channel === null) {
    return;
  }
  if (!document.hidden) {
    const parts = await examine(channel).then(
      (answer) => [verdict(answer), ...people(answer, (person) => actions.disconnectButton(channel, person, refresh))],
      (e) => [h('p', { class: 'note' }, e.message)]);
    if (mine !== asked) {
      return;
    }
    render(byId('opened-people'), parts);
  }
  timer = setTimeout(refresh, EVERY);
}

/** With each look at the cluster. Of a channel that is not among the largest nobody has said whether it is recorded. */
export function update(nodes, channels) {
  if (opened === null) {
    return;
  }
  const recorded = channels.has(opened) ? [channels.get(opened).recorded] : [false, true];
  render(byId('opened-actions'), [
    ...recorded.map((is) => recordButton(opened, is, () => {}, actions.PATH)),
    nodes.length > 1 && actions.moveButton(opened, nodes, channels.get(opened)?.parts ?? [], refresh),
    actions.endButton(opened, refresh),
  ].filter(Boolean));
}

function follow() {
  const before = opened;
  opened = new URLSearchParams(location.hash.slice(1)).get('channel') || null;
  byId('opened').hidden = opened === null;
  byId('opened-actions').replaceChildren();
  if (opened !== null) {
    byId('opened-name').textContent = opened;
    byId('opened-people').replaceChildren(h('p', { class: 'soft' }, t('Collecting statistics from nodes and clients (two seconds)…')));
    byId('opened-name').focus();
  } else if (before !== null) {
    ([...document.querySelectorAll('#channels a')].find((link) => link.textContent === before) ?? byId('channels-head')).focus();
  }
  refresh();
}

addEventListener('hashchange', follow);
byId('close').addEventListener('click', () => location.assign('#'));
byId('find').addEventListener('submit', (event) => {
  event.preventDefault();
  location.assign(linkTo(byId('wanted').value));
});
follow();
