// Offers a moderator the composed videos of this session's recordings.

import { may } from './client.js';
import { h, render } from './shared/dom.js';
import { t } from './shared/words.js';

const BUSY_MS = 3000;
/** Links are valid for an hour, and a job appears only after its recording's report. */
const IDLE_MS = 30_000;

/**
 * Returns an element that is hidden while there is nothing to offer.
 * @param {import('./shared/starling-client.js').Room} room
 * @returns {HTMLElement}
 */
export function videoOffer(room) {
  const element = h('span', { id: 'videos', role: 'status', hidden: '' });
  const mayAsk = () => room.state === 'connected' && may('CreateVideoLinks');
  let timer;
  let allowed = false;

  function item({ state, progress = 0, link }) {
    if (link) {
      // A new tab, because an error page in this one would end the call.
      return h('a', { class: 'badge good', href: `..${link}`, target: '_blank' }, t('Download the video'));
    }
    return state === 'queued' || state === 'running'
      ? h('span', { class: 'badge' }, t('Preparing the video: {progress} %', { progress }))
      : h('span', { class: 'badge bad' }, t('The video could not be made.'));
  }

  function show(videos) {
    element.hidden = videos.length === 0;
    render(element, videos.map(item));
  }

  function askIn(milliseconds) {
    clearTimeout(timer);
    timer = setTimeout(async () => {
      if (!mayAsk()) {
        return;
      }
      const videos = await room.rpc('starling/CreateVideoLinks').catch(() => undefined);
      if (videos && mayAsk()) {
        show(videos);
      }
      askIn(videos?.some(({ state }) => state === 'queued' || state === 'running') ? BUSY_MS : IDLE_MS);
    }, milliseconds);
  }

  room.on('notify', ({ event_type: type }) => type === 'recording.stopped' && askIn(BUSY_MS));
  room.on('change', () => {
    if (allowed !== Boolean(mayAsk())) {
      allowed = !allowed;
      if (allowed) {
        askIn(0);
      } else {
        show([]);
      }
    }
  });
  return element;
}
