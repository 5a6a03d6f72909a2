// What moderators decide about this person, and the recording: everybody is told of it, and moderators begin and end it.

import * as devices from './devices.js';
import { toast } from './notices.js';
import * as screen from './screen.js';
import { confirmed } from './shared/question.js';
import { t } from './shared/words.js';

const RIGHTS = { audio: 'send_audio', video: 'send_video' };

/** By kind: whether this person may undo the mute. No entry: not muted. */
let mutes = new Map();
let rights = {};
let recorded = false;

export const isRecorded = () => recorded;
export const mayWrite = () => rights.send_messages !== false;

export const mayRecord = (connection) => rights.moderate === true && Boolean(connection?.rpcMethods.includes('starling/StartRecording'));

/** The next connection is told all that is not as usual. */
export function clear() {
  mutes = new Map();
  rights = {};
  recorded = false;
}

/** The server passes nothing on; that the device is off, too, is what people rely on. */
function switchOff(kind) {
  if (kind === 'video' && screen.track()) {
    screen.stop();
    toast(t('A host has ended your screen sharing.'), 10_000);
  }
  if (devices.isWanted(kind)) {
    devices.turn(kind, false);
    toast(kind === 'audio' ? t('A host has turned off your microphone.') : t('A host has turned off your camera.'), 10_000);
  }
}

/** @param id of one's own connection */
export function onNotify(event, id) {
  const type = event.event_type;
  if (type === 'recording.started' || type === 'recording.stopped') {
    recorded = type === 'recording.started';
    toast(recorded ? t('This call is being recorded.') : t('The recording has ended.'), 10_000);
  } else if (type === 'mute.changed' && event.connection_id === id) {
    mutes.delete(event.kind);
    if (event.muted) {
      mutes.set(event.kind, event.may_unmute);
      switchOff(event.kind);
    }
  } else if (type === 'rights.changed' && event.connection_id === id) {
    ({ rights } = event);
    Object.keys(RIGHTS).filter((kind) => rights[RIGHTS[kind]] === false).forEach(switchOff);
  }
}

/** Whether this person may send that now; undoes a mute where that is allowed, and else says why not. */
export async function permits(kind, connection) {
  const undo = () => connection.rpc('starling/Unmute', { client_id: connection.clientId, kind }).then(() => true, () => false);
  if (rights[RIGHTS[kind]] === false || (mutes.has(kind) && !await undo())) {
    toast(t('Only a host can allow that.'));
    return false;
  }
  return connection?.pc !== null; // else the call has ended while the server was asked
}

export async function toggleRecording(connection) {
  const [method, ...question] = recorded
    ? ['StopRecording', t('Stop the recording?'), t('What was recorded stays on the server.'), t('Stop recording')]
    : ['StartRecording', t('Record this call?'), t('Audio and video will be saved on the server. All participants will be notified.'), t('Record')];
  if (await confirmed(...question)) {
    await connection.rpc(`starling/${method}`, {}).catch(() => toast(t('The request failed. Try again.')));
  }
}
