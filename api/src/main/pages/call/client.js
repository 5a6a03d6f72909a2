// The page's room of starling-client.

import { HOME, ofTab, room, ticket } from './room.js';
import { MAX_OFFLINE_MS } from './shared/endings.js';
import { kept } from './shared/kept.js';
import { Room } from './shared/starling-client.js';
import { t } from './shared/words.js';

export const client = new Room({
  url: new URL('../signaling', HOME).href.replace(/^http/, 'ws'),
  // A proxy may pass on this page alone.
  nodesPath: 'call/nodes.json',
  channel: room.channel,
  token: room.token,
  role: room.role,
  clientId: room.person,
  camera: { deviceId: kept('video') },
  microphone: { deviceId: kept('audio') },
  encryption: room.encrypted ? { secret: room.secret } : undefined,
  label: '#call',
  maxOfflineMs: MAX_OFFLINE_MS,
});

export const devices = { audio: client.local.microphone, video: client.local.camera };
export const nameOf = (participant) => participant?.name || t('Guest');

// A device that the user or a host has turned off stays off after a reload. A failure changes nothing about that.
for (const [kind, device] of Object.entries(devices)) {
  if (ofTab(kind) === 'off') {
    device.setEnabled(false);
  }
  client.on('change', () => device.error || ofTab(kind, device.enabled ? 'on' : 'off'));
}
client.setSpeaker(kept('speaker') ?? '');
client.on('ticket', ticket);

/** A client that became a moderator during the call, or is on an older node, may lack the method. */
export const may = (method) => Boolean(client.local.permissions.moderate && client.connection?.rpcMethods.includes(`starling/${method}`));
