// What the two ends of a byte stream send each other, as private messages with a reserved topic.

import { join, MAX_RECEIVERS } from './envelope.js';
import type { Room } from './room.js';

export const CHUNK_BYTES = 32_768;
/** What a recipient may have unread. The node disconnects one for which much more waits. */
export const WINDOW_BYTES = 16 * CHUNK_BYTES;
export const STALL_MS = 30_000;
const HEADER_BYTES = 13;
const TOPIC = 'starling:stream';

/** From the sender. `OPEN` has a `StreamInfo` as JSON, and `POLL` the offset up to which it has sent. */
export const OPEN = 0;
export const DATA = 1;
export const POLL = 2;
export const ABORT = 3;
/** From a recipient: how far the application has read, from where a takeover has lost data, and that it wants no more. */
export const READ = 4;
export const GAP = 5;
export const CANCEL = 6;

/** The sender chooses all of it. Never use it as HTML or as a path. */
export interface StreamInfo {
  name: string;
  /** The MIME type. */
  type: string;
  topic: string;
  size: number;
}

export interface Packet {
  kind: number;
  stream: number;
  offset: number;
  payload?: Uint8Array;
}

export function isValid({ name, type, topic, size }: StreamInfo): boolean {
  return [name, type, topic].every((text) => typeof text === 'string' && text.length <= 255) && Number.isSafeInteger(size) && size >= 0;
}

export async function sendPacket(room: Room, to: { connectionId: string }[], { kind, stream, offset, payload = new Uint8Array() }: Packet): Promise<void> {
  const header = new DataView(new ArrayBuffer(HEADER_BYTES));
  header.setUint8(0, kind);
  header.setUint32(1, stream);
  header.setFloat64(5, offset);
  const packet = join(new Uint8Array(header.buffer), payload);
  // Answers must not wait behind this client's own uploads, and a poll repairs a lost one.
  const method = kind >= READ ? 'sendLossy' : 'send';
  const groups = Array.from({ length: Math.ceil(to.length / MAX_RECEIVERS) }, (_, i) => to.slice(i * MAX_RECEIVERS, (i + 1) * MAX_RECEIVERS));
  await Promise.all(groups.map((group) => room[method](packet, { to: group, topic: TOPIC })));
}

export function onPacket(room: Room, listener: (connectionId: string, packet: Required<Packet>) => void): () => void {
  return room.on('reserved', ({ connectionId, topic, data }) => {
    if (topic === TOPIC && data.length >= HEADER_BYTES) {
      const header = new DataView(data.buffer, data.byteOffset);
      listener(connectionId, { kind: header.getUint8(0), stream: header.getUint32(1), offset: header.getFloat64(5), payload: data.subarray(HEADER_BYTES) });
    }
  });
}
