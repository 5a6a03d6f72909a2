// Whose sound and picture this browser takes: the switches on the tiles are the choice, which the server is told as a whole.

import * as api from './api.js';
import { t } from './shared/words.js';

const container = document.getElementById('tiles');
const tiles = () => [...container.querySelectorAll('figure[data-connection-id]')];
const boxes = (tile) => [...tile.querySelectorAll('.takes input')];
const box = (tile, name) => tile.querySelector(`.takes [name=${name}]`);
const isOnly = () => tiles().some((tile) => box(tile, 'only').checked);

/** Whether the server was told "nobody but these", which goes on when the only one has left. */
let closed = false;

/** A new tile is one of the others. */
export function mark(tile) {
  for (const name of ['audio', 'video']) {
    box(tile, name).checked = !closed;
    box(tile, name).defaultChecked = !closed;
  }
}

export function clear() {
  closed = false;
}

/** By data channel where the server lets this client, else by its HTTP API. */
async function tell(connection, apiUrl, choice) {
  const method = connection.rpcMethods.find((name) => /[/.]Choose$/.test(name));
  if (method) {
    await connection.rpc(method, choice).catch(() => {
      throw new Error(t('The server did not accept the subscription. Try again.')); // the SDK does not pass on why
    });
    return;
  }
  const body = { channel_id: connection.channelId, connection_id: connection.connectionId, ...choice };
  await api.call(api.urlFor(connection, apiUrl), 'Starling_20261226.Choose', body).catch((e) => {
    throw new Error(t('rpc_methods of the auth webhook does not name {method}, and {why}', { method: 'starling/Choose', why: e.message }));
  });
}

function entry(tile) {
  return {
    connection_id: tile.dataset.connectionId, audio: box(tile, 'audio').checked, video: box(tile, 'video').checked,
    priority: box(tile, 'first').checked ? 1 : 0,
  };
}

/** A switch has changed. If the server refuses, all go back to what is in force, and the error says why. */
export async function change(input, connection, apiUrl) {
  if (input.name === 'only') {
    for (const tile of tiles()) {
      const own = tile.contains(input);
      box(tile, 'only').checked = own && input.checked;
      box(tile, 'audio').checked = own || !input.checked;
      box(tile, 'video').checked = own || !input.checked;
    }
  }
  const only = isOnly();
  const told = tiles().flatMap(boxes).map((each) => [each, each.checked]);
  const senders = tiles().map(entry).filter(({ audio, video, priority }) => audio === only || video === only || priority > 0);
  try {
    await tell(connection, apiUrl, { others: { audio: !only, video: !only }, senders });
  } catch (e) {
    told.forEach(([each]) => { each.checked = each.defaultChecked; });
    throw e;
  }
  closed = only;
  told.forEach(([each, checked]) => { each.defaultChecked = checked; });
}
