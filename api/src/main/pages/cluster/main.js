// The cluster as this node sees it, once a second.

import * as channel from './channel.js';
import * as nodes from './nodes.js';
import { ask, watch } from './shared/ask.js';
import { clock } from './shared/diagnosis.js';
import { byId, render } from './shared/dom.js';
import { status } from './shared/frame.js';
import { t } from './shared/words.js';
import * as tables from './tables.js';

async function look() {
  const state = await ask('state.json');
  const channels = tables.channelsOf(state.nodes);
  byId('open').hidden = !state.open;
  render(byId('nodes'), nodes.cards(state));
  render(byId('channels'), [tables.channels(channels)]);
  render(byId('relay'), [tables.relay(state.nodes, Date.parse(state.timestamp))]);
  channel.update(state.nodes, channels);
  status(t('As {node} sees it at {time}', { node: state.node_name, time: clock(state.timestamp) }));
}

watch(look, 1000);
