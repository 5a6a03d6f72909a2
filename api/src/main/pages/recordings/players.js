// The files of the recording that is open.

import { length, size, time } from './figures.js';
import { ask } from './shared/ask.js';
import { byId, h } from './shared/dom.js';
import { t } from './shared/words.js';

/** Links are good for an hour. */
const NEW_LINKS = 30 * 60 * 1000;
const PRELOADED = 12;

let opened = null;

const read = (recording) => ask(`files.json?${recording.recording_id}`);

export async function open(recording) {
  const { files = [], problem } = await read(recording);
  opened = recording;
  byId('title').textContent = `${recording.channel_id}, ${time(recording.start_timestamp)}`;
  const begins = (file) => file.start_time_offset ?? -1;
  files.sort((a, b) => begins(a) - begins(b));
  byId('players').replaceChildren(...files.map((file) => figure(file, files.length <= PRELOADED)));
  if (files.length === 0) {
    byId('players').textContent = problem ?? t('There are no files here.');
  }
  byId('files').hidden = false;
  byId('title').focus();
}

function figure(file, preload) {
  const who = file.name || file.client_id || t('everybody');
  const facts = [
    file.name && file.name !== file.client_id && file.client_id,
    file.start_time_offset !== undefined && `${length(file.start_time_offset)} – ${length(file.stop_time_offset)}`,
    size(file.size),
  ].filter(Boolean).join(', ');
  const where = file.link
    ? h('a', { href: file.link, download: file.filename, 'data-file': file.filename }, t('Save'))
    : t('Stored on {node}', { node: file.node_name });
  return h('figure', {}, Boolean(file.link) && player(file, who, preload), h('figcaption', {}, h('b', {}, who), h('span', { class: 'soft' }, facts), ' ', where));
}

function player(file, who, preload) {
  const codec = file.video === false ? '' : file.video_codec_type;
  const isWebm = file.filename.endsWith('.webm');
  const made = h(file.video === false || (codec === 'H265' && isWebm) ? 'audio' : 'video',
    { controls: '', preload: preload ? 'metadata' : 'none', 'data-file': file.filename, 'aria-label': who });
  made.addEventListener('error', () => {
    if (Date.now() - made.linked > NEW_LINKS) {
      renew();
    } else if (codec === 'H264' && isWebm) {
      made.replaceWith(t('This browser does not play H.264 in WebM; others do.'));
    } else if (codec && made.error.code === MediaError.MEDIA_ERR_SRC_NOT_SUPPORTED && !isWebm) {
      made.replaceWith(t('This browser does not play {codec} in MP4; FFmpeg, VLC and mpv do.', { codec }));
    }
  });
  link(made, file.link);
  return made;
}

function link(user, to) {
  user.src = to;
  user.linked = Date.now();
}

/** Who plays is left alone until the link is too old; then the player goes on where it was. */
async function renew() {
  const answer = opened && await read(opened).catch(() => undefined);
  for (const file of answer?.files?.filter((each) => each.link) ?? []) {
    for (const user of document.querySelectorAll(`[data-file="${CSS.escape(file.filename)}"]`)) {
      if (user.href) {
        user.href = file.link;
      } else if (user.paused || user.error) {
        const { currentTime, error } = user;
        link(user, file.link);
        user.currentTime = currentTime;
        if (error) {
          user.play();
        }
      }
    }
  }
}

setInterval(renew, NEW_LINKS);
