// The channels that can be recorded here, and the recordings that this node has.

import { length, size, time } from './figures.js';
import { hasActiveJobs, lookAtJobs } from './jobs.js';
import { open } from './players.js';
import { ask, watch } from './shared/ask.js';
import { byId, h, render } from './shared/dom.js';
import { button, status, table } from './shared/frame.js';
import { recordButton } from './shared/recording.js';
import { t } from './shared/words.js';

/** Looks; a list costs the node more than the channels do. */
const LIST_EVERY = 5;

let looks = 0;
let running = new Set();

function channelRow({ channel_id: id, connections, recording_id: recording, start_timestamp: since }) {
  const recorded = recording !== undefined;
  return {
    key: id,
    cells: [id, connections, recorded && h('span', { class: 'badge bad' }, t('since {time}', { time: time(since) })), recordButton(id, recorded, lookAtChannels)],
  };
}

function recordingRow(recording) {
  const { recording_id: id, start_timestamp: start, stop_timestamp: stop, connections, failed } = recording;
  const unfinished = running.has(id) ? t('in progress') : t('no report here');
  const files = failed ? h('span', { class: 'warn' }, t('{connections}, of which {failed} failed', recording)) : connections;
  return {
    key: id,
    cells: [time(start), recording.channel_id, stop ? length((Date.parse(stop) - Date.parse(start)) / 1000) : unfinished, stop && files,
      size(recording.size), button(t('Open'), () => open(recording))],
  };
}

async function lookAtChannels() {
  const state = await ask('channels.json');
  const now = new Set(state.largest.map((channel) => channel.recording_id).filter(Boolean));
  if ([...running].some((id) => !now.has(id))) {
    looks = LIST_EVERY - 1; // its report is there in a moment
  }
  running = now;
  const count = state.channels - state.largest.length;
  render(byId('channels'), [
    table([t('Channel'), t('Connections here'), t('Recording'), ''], state.largest.map(channelRow), t('Nobody is in a call.')),
    ...(count > 0 ? [h('small', {}, t('And {count} more: starling record CHANNEL', { count }))] : []),
  ]);
  status(t('{node_name}, files in {directory}', state));
}

async function look() {
  await lookAtChannels();
  const lists = looks++ % LIST_EVERY === 0;
  if (lists) {
    const { recordings = [], problem } = await ask('newest.json');
    render(byId('newest'), [table([t('Started'), t('Channel'), t('Length'), t('Connections'), t('Size'), ''], recordings.map(recordingRow),
      problem ?? t('Nothing was recorded yet.'))]);
  }
  if (lists || hasActiveJobs()) {
    await lookAtJobs();
  }
}

watch(look, 2000);
