// What the server tells of the channel: who is there, how many, whether it is recorded.

import * as focus from './focus.js';
import { nameOf } from './shared/names.js';
import { t } from './shared/words.js';
import { byId, setText } from './show.js';
import * as tiles from './tiles.js';

/** @param id of the recording, null when it is over */
function setRecording(id) {
  byId('recording').hidden = id === null;
  byId('recording').title = id ?? '';
}

/** In words, also for who cannot see the pictures. */
function showFocus(connectionId) {
  const names = focus.all().map((id) => (id === connectionId ? t('you') : tiles.nameFor(id)));
  byId('focus').hidden = false;
  byId('focus').querySelector('b').textContent = names.join(', ') || t('nobody');
}

/** @param connectionId one's own */
export function onNotify(event, connectionId) {
  if (event.event_type.startsWith('recording.')) {
    setRecording(event.event_type === 'recording.started' ? event.recording_id : null);
  }
  if (event.event_type === 'simulcast.switched') {
    tiles.setRid(event.sender_connection_id, event.current_rid);
  }
  if (event.event_type === 'spotlight.focused' || event.event_type === 'spotlight.unfocused') {
    focus.onNotify(event);
    showFocus(connectionId);
  }
  if (!event.event_type.startsWith('connection.')) {
    return;
  }
  setText('count-all', event.channel_connections);
  setText('count-sendrecv', event.channel_sendrecv_connections);
  setText('count-sendonly', event.channel_sendonly_connections);
  setText('count-recvonly', event.channel_recvonly_connections);
  if (event.connection_id === connectionId) {
    setText('minutes', event.minutes);
    setText('session-id', event.session_id);
    for (const member of event.data ?? []) {
      tiles.setName(member.connection_id, nameOf(member));
    }
    return;
  }
  if (event.event_type === 'connection.created') {
    tiles.setName(event.connection_id, nameOf(event));
  } else if (event.event_type === 'connection.destroyed') {
    tiles.remove(event.connection_id);
    if (focus.all().includes(event.connection_id)) {
      focus.remove(event.connection_id);
      showFocus(connectionId);
    }
  }
}

/** The application may have changed what somebody is called, and tell of it. */
export function onPush({ data }) {
  if (data?.type === 'signaling_notify_metadata_ext') {
    tiles.setName(data.connection_id, nameOf({ metadata: data.metadata ?? { [data.key]: data.value } }));
  }
}

export function clear() {
  tiles.removeAll();
  setRecording(null);
  focus.clear();
  byId('focus').hidden = true;
  for (const id of ['connection-id', 'session-id', 'node', 'count-all', 'count-sendrecv', 'count-sendonly', 'count-recvonly', 'minutes']) {
    setText(id);
  }
}
