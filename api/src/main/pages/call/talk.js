// What pages say to each other, as JSON on one label: { chat: TEXT }, or { marks: { muted, noCamera, badLine }, hello: true if it has just come }.

import { decrypt, encrypt } from './encryption.js';
import { LABEL } from './link.js';

const ID_BYTES = 26;
const MAX_CHARS = 2000;
/** For each person, in ms: all answer a newcomer, and in a crowd one answer has to do for several. */
const ANSWER_WAIT = 20;

/** The connection, once its data channel is open. */
let open = null;
let marks = {};
let told = '';
let timer = null;

/** WebCrypto may finish out of order. */
let latest = Promise.resolve();

function inOrder(task) {
  const result = latest.then(task);
  latest = result.catch(() => {});
  return result;
}

const send = (message) => inOrder(async () => open.sendMessage(LABEL, await encrypt(open.connectionId, new TextEncoder().encode(JSON.stringify(message)))));

/** Says the marks. @param hello asks the others for theirs */
export function tell(hello) {
  clearTimeout(timer);
  timer = null;
  told = JSON.stringify(marks);
  send({ marks, hello }).catch(() => {}); // the connection is ending, and the next one says hello
}

export function begin(connection) {
  open = connection;
  tell(true);
}

export function end() {
  clearTimeout(timer);
  timer = null;
  open = null;
}

export function setMarks({ muted, noCamera, badLine }) {
  marks = { muted, noCamera, badLine };
  if (open && JSON.stringify(marks) !== told) {
    tell();
  }
}

/** Fails if it was not sent. */
export const chat = (text) => send({ chat: text });

/** What a message says: `from`, and `chat`, `marks` or that it is `undecryptable`. Other clients may send anything. */
export async function read({ label, data }, people) {
  if (label !== LABEL) {
    return {};
  }
  const from = new TextDecoder().decode(data.slice(0, ID_BYTES));
  const plaintext = await inOrder(() => decrypt(from, data.slice(ID_BYTES))).catch(() => null);
  if (!plaintext) {
    return { from, undecryptable: true };
  }
  let message;
  try {
    message = JSON.parse(new TextDecoder().decode(plaintext));
  } catch {
    return {};
  }
  if (message?.hello && open && Object.values(marks).some(Boolean)) {
    timer ??= setTimeout(tell, ANSWER_WAIT * people);
  }
  return {
    from,
    chat: typeof message?.chat === 'string' ? message.chat.slice(0, MAX_CHARS) : undefined,
    marks: message?.marks && { muted: message.marks.muted === true, noCamera: message.marks.noCamera === true, badLine: message.marks.badLine === true },
  };
}
