// The encoded transforms of e2ee.js. A frame that cannot be encrypted or decrypted is dropped, never passed on.

import { blackFrameOf, codecOf } from './e2ee-codecs.js';
import { Decryptor, Encryptor } from './sframe.js';

/** Until then the last good frame stays visible, as a new secret may be on its way. */
const BLACK_AFTER_MS = 3000;

/** The first one encrypts. */
let secrets = [];
/** By the id of the transform. Its message and its event may arrive in either order. */
const tracks = new Map();

function trackOf(id) {
  if (!tracks.has(id)) {
    tracks.set(id, { ended: new AbortController() });
  }
  return tracks.get(id);
}

async function convert({ source, encryptor, decryptor }, frame) {
  const codec = codecOf(frame.getMetadata().mimeType);
  const data = new Uint8Array(frame.data);
  return source.sending
    ? codec.encrypt(data, (plaintext) => encryptor.encrypt(secrets[0], plaintext))
    : codec.decrypt(data, (ciphertext) => decryptor.decrypt(secrets, ciphertext));
}

/** A decoder that gets no frames requests key frames forever, which lowers the quality for all receivers. */
function replaceWithBlack(track, frame, output) {
  track.failsSinceMs ??= Date.now();
  const black = Date.now() - track.failsSinceMs >= BLACK_AFTER_MS && blackFrameOf(frame.getMetadata().mimeType);
  if (black) {
    track.needsKeyFrame = true;
    frame.data = black.buffer;
    output.enqueue(frame);
  }
}

self.onrtctransform = ({ transformer }) => {
  const track = trackOf(transformer.options.id);
  const transform = async (frame, output) => {
    if (frame.data.byteLength === 0) {
      output.enqueue(frame); // DTX: the browser sends nothing for it
      return;
    }
    const { source } = track;
    if (!source) {
      return;
    }
    let error = null;
    try {
      frame.data = (await convert(track, frame)).buffer;
      track.failsSinceMs = undefined;
      track.needsKeyFrame &&= frame.type !== 'key';
      if (!track.needsKeyFrame) {
        output.enqueue(frame);
      }
    } catch (e) {
      error = e.message || e.name;
      if (!source.sending) {
        replaceWithBlack(track, frame, output);
      }
    }
    if (source === track.source && track.works !== !error) {
      if (track.works === false && source.kind === 'video' && !source.sending) {
        transformer.sendKeyFrameRequest?.().catch(() => {}); // without it the decoder asks after its own timeout
      }
      track.works = !error;
      self.postMessage({ ...source, error });
    }
  };
  // It rejects when the track ends.
  transformer.readable.pipeThrough(new TransformStream({ transform })).pipeTo(transformer.writable, { signal: track.ended.signal }).catch(() => {});
};

self.onmessage = ({ data }) => {
  const { id, source } = data;
  if (data.secrets) {
    secrets = data.secrets;
  } else if (source) {
    Object.assign(trackOf(id), { source, encryptor: new Encryptor(source), decryptor: new Decryptor(source), works: undefined });
  } else {
    trackOf(id).ended.abort();
    tracks.delete(id);
  }
};

self.postMessage('ready');
