// The client matrix's clients in a browser: the official SDK, unchanged. One page holds all of them.

import Sora from '/sora.js';
import { clientsOf, withNoise } from './clients.mjs';

export const microphone = navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: false, noiseSuppression: false, autoGainControl: false } });

function camera({ width, height, fps, noise }) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { alpha: false });
  const [track] = canvas.captureStream().getTracks();
  const pixels = new Uint8ClampedArray(4 * noise ** 2);
  const timer = setInterval(() => {
    context.putImageData(new ImageData(withNoise(pixels, pixels.length), noise), 0, 0);
    if (track.readyState === 'ended') {
      clearInterval(timer);
    }
  }, 1000 / fps);
  return track;
}

/** Returns the SDK's connection for the fields of a `connect` message. */
export function connectionOf(url, connect) {
  return Sora.connection(url)[connect.role](connect.channel_id, connect.metadata, {
    clientId: connect.client_id,
    video: Boolean(connect.video),
    videoCodecType: connect.video.codec_type,
    videoBitRate: connect.video.bit_rate,
    simulcast: connect.simulcast,
    spotlight: connect.spotlight,
    dataChannelSignaling: connect.data_channel_signaling,
    ignoreDisconnectWebSocket: connect.ignore_disconnect_websocket,
  });
}

globalThis.clients = clientsOf(async ({ url, video, connect }, observed) => {
  const sora = connectionOf(url, connect);
  const players = [];
  sora.on('track', ({ track }) => {
    observed.tracks.push(track.id);
    if (track.kind === 'audio') { // Only audio that is played gets decoded.
      players.push(Object.assign(new Audio(), { srcObject: new MediaStream([track]), autoplay: true }));
    }
  });
  sora.on('removetrack', () => { observed.removedTracks = (observed.removedTracks ?? 0) + 1; });
  sora.on('switched', () => { observed.switched = true; });
  const ended = new Promise((resolve) => sora.on('disconnect', resolve)).then(({ title, reason }) => { observed.ended = `${title} ${reason ?? ''}`; });
  const tracks = connect.role === 'recvonly' ? [] : [(await microphone).getTracks()[0].clone(), ...connect.video ? [camera(video)] : []];
  await sora.connect(new MediaStream(tracks));
  return {
    id: sora.connectionId,
    pc: sora.pc,
    ended,
    async leave() {
      await sora.disconnect();
      tracks.forEach((track) => track.stop());
      players.forEach((player) => { player.srcObject = null; });
    },
  };
});
