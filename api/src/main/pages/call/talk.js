// What pages say to each other, as JSON on one label: { chat: TEXT }, or { marks: { muted, noCamera, badLine }, hello: true if it has just come }.
// The server reports the same as the marks do. They remain for older pages and nodes, and for other clients of this label.

import * as chat from './chat.js';
import { client, nameOf } from './client.js';

const MAX_CHARS = 2000;
const MAX_REMEMBERED = 1000;
/** For each person, in ms: all answer a newcomer, and in a crowd one answer has to do for several. */
const ANSWER_WAIT = 20;

/** By connection id, because a message can precede its sender's announcement. */
const heard = new Map();
let told = '';
let timer = null;

/** Those of a participant who may not send messages could not be taken back. */
export function marksOf({ microphone, camera, quality, permissions, connectionId }) {
  const said = (permissions.send_messages && heard.get(connectionId)) || {};
  return {
    muted: microphone.muted || said.muted === true,
    noCamera: camera.muted || said.noCamera === true,
    badLine: quality === 'poor' || quality === 'lost' || said.badLine === true,
  };
}

const news = () => JSON.stringify([marksOf(client.local), client.local.permissions]);

/** Says the marks. @param hello asks the others for theirs */
function tell(hello) {
  clearTimeout(timer);
  timer = null;
  told = news();
  client.send(JSON.stringify({ marks: marksOf(client.local), hello })).catch(() => {}); // the connection is ending, and the next one says hello
}

/** Other clients may send anything. */
function read({ from, connectionId, text }) {
  let message;
  try {
    message = JSON.parse(text) ?? {};
  } catch {
    return;
  }
  if (message.hello && Object.values(marksOf(client.local)).some(Boolean)) {
    timer ??= setTimeout(tell, ANSWER_WAIT * client.participants.length);
  }
  if (message.chat && typeof message.chat === 'string') {
    chat.add(nameOf(from), message.chat.slice(0, MAX_CHARS));
  }
  if (message.marks) {
    const { muted, noCamera, badLine } = message.marks;
    heard.set(connectionId, { muted: muted === true, noCamera: noCamera === true, badLine: badLine === true });
    if (heard.size > MAX_REMEMBERED) {
      heard.delete(heard.keys().next().value);
    }
  }
}

client.on('message', read);
client.on('stateChanged', (state) => (state === 'connected' ? tell(true) : heard.clear()));
client.on('change', () => client.state === 'connected' && news() !== told && tell());
