// Lets the fake node carry messages between rooms, with receipts.

import { setMaxListeners } from 'node:events';
import { gzipSync } from 'node:zlib';
import { advance, delay, world } from './browser.mjs';
import { describe, joined } from './node.mjs';

const DELAY_MS = 5;

// Each send() that is not awaited listens to its connection's signal for a moment.
setMaxListeners(0);

/** A gzip stream ends with the CRC-32 of its content. */
function receipt(outcome, packet, pauseMs = 0) {
  const [bytes, zipped] = [Buffer.alloc(7), gzipSync(packet, { level: 0 })];
  bytes.writeUint8(outcome);
  bytes.writeUint32BE(zipped.readUint32LE(zipped.length - 8), 1);
  bytes.writeUint16BE(pauseMs, 5);
  return bytes;
}

export function deliver(node, label, from, bytes) {
  const target = world.open.has(node) ? node.channels[label] : undefined;
  target?.onmessage?.({ target, currentTarget: target, data: Uint8Array.from(Buffer.concat([Buffer.from(from), bytes])).buffer });
}

/** Joins rooms that see each other. `world.judge` may return `lost` or a receipt's `outcome` and `pauseMs` for a message. */
export async function meeting(...names) {
  const nodes = [];
  world.hasLongIds = true;
  world.onMessage = async (sender, label, packet) => {
    const { lost, outcome = 1, pauseMs } = world.judge?.(packet, sender) ?? {};
    if (lost) {
      return;
    }
    await delay(DELAY_MS);
    const listEnd = label.endsWith('to') ? 1 + 26 * packet[0] : 0;
    const list = Buffer.from(packet.subarray(1, listEnd)).toString();
    const receivers = nodes.filter((node) => outcome === 1 && node !== sender && (!listEnd || list.includes(node.config.id)));
    receivers.forEach((node) => deliver(node, label, sender.config.id, packet.subarray(listEnd)));
    if (!label.includes('lossy') && !world.noReceipts) {
      deliver(sender, label, sender.config.id, receipt(outcome, packet, pauseMs));
    }
  };
  const rooms = [];
  for (const name of names) {
    world.present = rooms.map(({ local }) => describe(local.connectionId, local.clientId));
    const room = Object.assign(await joined({ clientId: name, role: 'recvonly' }), { node: world.node });
    nodes.forEach((node) => node.notify('connection.created', describe(room.local.connectionId, name)));
    if (!world.noReceipts) {
      ['', '/all', '/to'].forEach((suffix) => deliver(room.node, `#messages${suffix}`, room.local.connectionId, receipt(0, new Uint8Array())));
    }
    nodes.push(room.node);
    rooms.push(room);
  }
  await advance(0);
  return rooms;
}

/** Follows promises without waiting: each entry becomes `ok` or the error's code. */
export function follow(promises) {
  const states = promises.map(() => 'pending');
  promises.forEach((promise, i) => promise.then(() => 'ok', ({ code }) => code).then((state) => {
    states[i] = state;
  }));
  return states;
}
