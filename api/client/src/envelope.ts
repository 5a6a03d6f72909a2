// The labels and the format of messages (docs/client.md, "With other clients").

import type { DataChannelConfiguration } from 'sora-js-sdk';
import { StarlingError } from './errors.js';
import type { SendOptions } from './types.js';

export const CONNECTION_ID_BYTES = 26;
export const RECEIVER_LIST = 'receiver_connection_id_list';
export const MAX_RECEIVERS = 255;
const MAX_TOPIC_BYTES = 100;
const MAX_LABEL_BYTES = 255;
/** A header applies to all messages of a label, so each combination needs its own. The plain label has no topic, for other SDKs. */
const SUFFIXES = ['', '/all', '/to', '/lossy', '/lossy-to'];

const encode = (text: string) => new TextEncoder().encode(text);

export function declareLabels(base: string): DataChannelConfiguration[] {
  return SUFFIXES.filter((suffix) => !suffix || encode(base + suffix).length <= MAX_LABEL_BYTES).map((suffix) => ({
    label: base + suffix,
    direction: 'sendrecv',
    header: ['sender_connection_id', ...(suffix.endsWith('to') ? [RECEIVER_LIST] : [])].map((type) => ({ type: type as 'sender_connection_id' })), // the pinned SDK passes on a type that it does not declare
    ...(suffix.startsWith('/lossy') ? { ordered: false, maxRetransmits: 0 } : { protocol: 'starling-receipts' }),
  }));
}

export function join(...parts: Uint8Array[]): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  parts.reduce((offset, part) => {
    joined.set(part, offset);
    return offset + part.length;
  }, 0);
  return joined;
}

/** The node reads `receivers` and removes it. `body` is a copy, and is what encryption covers. */
export function seal(content: string | Uint8Array, { to, topic = '' }: SendOptions, isLossy: boolean, maxBytes: number) {
  const invalid = (what: string, expected: string) => new StarlingError('invalid-call', `${what} (expected: ${expected})`);
  const data = typeof content === 'string' ? encode(content) : content;
  if (!(data?.byteLength <= maxBytes)) {
    throw invalid(`a message of ${data?.byteLength} bytes`, `a string or Uint8Array of at most ${maxBytes}`);
  }
  const name = encode(topic);
  if (typeof topic !== 'string' || name.length > MAX_TOPIC_BYTES) {
    throw invalid(`a topic of ${name.length} bytes`, `a string of at most ${MAX_TOPIC_BYTES}`);
  }
  // A mistake here must not send a private message to all.
  const isPrivate = to !== undefined;
  if (isPrivate && !(Array.isArray(to) && to.length > 0 && to.length <= MAX_RECEIVERS && to.every((each) => /^[0-9A-Z]{26}$/.test(each?.connectionId)))) {
    throw invalid('the option to', `a list of 1 to ${MAX_RECEIVERS} participants`);
  }
  const suffix = isLossy ? (isPrivate ? '/lossy-to' : '/lossy') : isPrivate ? '/to' : topic ? '/all' : '';
  return {
    suffix,
    receivers: isPrivate ? join(Uint8Array.of(to.length), ...to.map(({ connectionId }) => encode(connectionId))) : new Uint8Array(),
    body: join(...(suffix ? [Uint8Array.of(name.length), name] : []), data instanceof Uint8Array ? data : new Uint8Array(data)),
  };
}

/** Returns undefined for a malformed message or a foreign label. */
export function open(suffix: string, body: Uint8Array) {
  const topicEnd = suffix ? 1 + (body[0] ?? 0) : 0;
  if (!SUFFIXES.includes(suffix) || topicEnd > Math.min(body.length, 1 + MAX_TOPIC_BYTES)) {
    return undefined;
  }
  return { topic: new TextDecoder().decode(body.subarray(1, topicEnd)), data: body.slice(topicEnd), isPrivate: suffix.endsWith('to') };
}
