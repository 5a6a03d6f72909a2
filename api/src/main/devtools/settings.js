// The form's fields, and their places in the page's address: every field can be preset by a query parameter.

import { OWN_URL } from './shared/nodes.js';
import { t } from './shared/words.js';

const TEXT = ['channel', 'name', 'codec', 'bitrate', 'size', 'fps', 'audioBitrate', 'simulcastRequestRid', 'spotlightNumber', 'spotlightFocusRid',
  'spotlightUnfocusRid', 'dataChannelSignaling', 'ignoreDisconnectWebSocket', 'labels', 'api', 'clientId', 'bundleId', 'metadata'];
/** Of these, what tells who one is. */
const PERSONAL = ['name', 'clientId', 'bundleId', 'metadata'];
const RADIO = ['role', 'source'];
const SWITCH = ['video', 'audio', 'processing', 'simulcast', 'spotlight'];

const form = document.getElementById('form');

function isOff(value) {
  return ['0', 'false', 'off', 'no'].includes(value.toLowerCase());
}

/** Fills the form from a query string such as ?channel=lobby&role=recvonly&url=…&url=…; unknown names are ignored. */
export function preset(query) {
  const given = new URLSearchParams(query);
  form.elements.channel.value = 'starling';
  form.elements.url.value = OWN_URL;
  for (const name of TEXT) {
    if (given.has(name)) {
      form.elements[name].value = given.get(name);
    }
  }
  for (const name of RADIO) {
    const radio = [...form.elements[name]].find((r) => r.value === given.get(name));
    if (radio) {
      radio.checked = true;
    }
  }
  for (const name of SWITCH) {
    if (given.has(name)) {
      form.elements[name].checked = !isOff(given.get(name));
    }
  }
  if (given.has('url')) {
    form.elements.url.value = given.getAll('url').join('\n');
  }
  for (const [name, fallback] of [['size', '640x360'], ['fps', '30'], ['codec', ''], ['simulcastRequestRid', ''],
    ['spotlightFocusRid', ''], ['spotlightUnfocusRid', ''], ['dataChannelSignaling', ''], ['ignoreDisconnectWebSocket', '']]) {
    if (form.elements[name].selectedIndex < 0) {
      form.elements[name].value = fallback;
    }
  }
  // A link must not show somebody's camera to a server of its author's.
  const isOwn = given.getAll('url').every((url) => URL.canParse(url) && new URL(url).host === location.host);
  return { connect: isOwn && given.has('connect') && !isOff(given.get('connect')) };
}

/** In an address, an & or # that is not written as %26 or %23 ends the metadata: so the error shows what has arrived. */
function parsed(metadata) {
  try {
    return metadata === '' ? undefined : JSON.parse(metadata);
  } catch (e) {
    throw new Error(t('The metadata is not valid JSON: {metadata} ({why})', { metadata, why: e.message }));
  }
}

/** A # in an address would have to be written %23, so it may be missing. */
function labels(text) {
  return [...new Set(text.split(/[\s,]+/).filter((label) => label !== '').map((label) => label.replace(/^#?/, '#')))];
}

/** What the form says now; throws an error in words if that cannot be. */
export function read() {
  const field = (name) => form.elements[name].value.trim();
  const number = (name) => (field(name) === '' ? undefined : Number(field(name)));
  const flag = (name) => (field(name) === '' ? undefined : field(name) === 'true');
  const [width, height] = field('size').split('x').map(Number);
  const role = field('role');
  return {
    channel: field('channel'),
    name: field('name'),
    role,
    sends: role !== 'recvonly',
    source: field('source'),
    audio: form.elements.audio.checked,
    video: form.elements.video.checked,
    processing: form.elements.processing.checked,
    simulcast: form.elements.simulcast.checked,
    simulcastRequestRid: field('simulcastRequestRid') || undefined,
    spotlight: form.elements.spotlight.checked,
    spotlightNumber: number('spotlightNumber'),
    spotlightFocusRid: field('spotlightFocusRid') || undefined,
    spotlightUnfocusRid: field('spotlightUnfocusRid') || undefined,
    codec: field('codec') || undefined,
    bitrate: number('bitrate'),
    audioBitrate: number('audioBitrate'),
    width,
    height,
    fps: number('fps'),
    urls: field('url').split(/\s+/).filter((u) => u !== ''),
    dataChannelSignaling: flag('dataChannelSignaling'),
    ignoreDisconnectWebSocket: flag('ignoreDisconnectWebSocket'),
    labels: labels(field('labels')),
    api: field('api') || undefined,
    clientId: field('clientId') || undefined,
    bundleId: field('bundleId') || undefined,
    metadata: parsed(field('metadata')),
  };
}

/** The address of this page with the fields as they are now, for somebody else. What stands at its default is left out. */
export function link() {
  const query = new URLSearchParams();
  for (const name of [...TEXT, ...RADIO].filter((n) => !PERSONAL.includes(n))) {
    const value = form.elements[name].value.trim();
    const isDefault = value === '' || (name === 'size' && value === '640x360') || (name === 'fps' && value === '30');
    if (!isDefault) {
      query.set(name, value);
    }
  }
  for (const name of SWITCH) {
    const { checked, defaultChecked } = form.elements[name];
    if (checked !== defaultChecked) {
      query.set(name, checked);
    }
  }
  const urls = form.elements.url.value.trim().split(/\s+/);
  if (urls.length > 1 || urls[0] !== OWN_URL) {
    urls.forEach((u) => query.append('url', u));
  }
  return `${location.origin}${location.pathname}?${query}`;
}

/** Hides what does not matter for the chosen role and kinds. */
export function adapt() {
  const { sends, receives, audio, video, spotlight } = choice();
  for (const part of form.querySelectorAll('[data-sends]')) {
    const kind = part.dataset.sends;
    part.hidden = !sends || (kind === 'audio' && !audio) || (kind === 'video' && !video);
  }
  // With spotlight the focus says which picture one gets.
  form.querySelector('[data-receives]').hidden = !receives || !video || spotlight;
  for (const part of form.querySelectorAll('[data-spotlight]')) {
    part.hidden = !spotlight || (part.dataset.spotlight === 'video' && (!receives || !video));
  }
}

function choice() {
  return {
    sends: form.elements.role.value !== 'recvonly',
    receives: form.elements.role.value !== 'sendonly',
    audio: form.elements.audio.checked,
    video: form.elements.video.checked,
    spotlight: form.elements.spotlight.checked,
  };
}
