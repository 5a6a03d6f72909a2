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
    audio: connect.audio,
    video: Boolean(connect.video),
    videoCodecType: connect.video.codec_type,
    videoBitRate: connect.video.bit_rate,
    simulcast: connect.simulcast,
    spotlight: connect.spotlight,
    dataChannelSignaling: connect.data_channel_signaling,
    ignoreDisconnectWebSocket: connect.ignore_disconnect_websocket,
    dataChannels: connect.data_channels,
  });
}

/** Sends consecutive numbers, and counts those that arrive and the breaks in their order. Returns the timer. */
function exchangeNumbers(sora, label, observed) {
  let [sent, last] = [0, undefined];
  Object.assign(observed, { messages: 0, messageBreaks: 0 });
  sora.on('message', ({ data }) => {
    const number = Number(new TextDecoder().decode(data));
    observed.messages++;
    observed.messageBreaks += Number(last !== undefined && number !== last + 1);
    last = number;
  });
  return setInterval(() => observed.switched && !observed.ended && sora.sendMessage(label, new TextEncoder().encode(`${sent++}`)), 50);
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
  sora.on('signaling', ({ type }) => { observed.offers = (observed.offers ?? 0) + Number(type === 'onmessage-re-offer'); });
  sora.on('notify', (event) => { observed.worstNetwork = Math.max(observed.worstNetwork ?? 0, event.unstable_level ?? 0); });
  const timer = connect.data_channels && exchangeNumbers(sora, connect.data_channels[0].label, observed);
  const ended = new Promise((resolve) => sora.on('disconnect', resolve)).then(({ title, reason }) => { observed.ended = `${title} ${reason ?? ''}`; });
  const tracks = connect.role === 'recvonly' ? [] : [...connect.audio === false ? [] : [(await microphone).getTracks()[0].clone()], ...connect.video ? [camera(video)] : []];
  await sora.connect(new MediaStream(tracks));
  return {
    id: sora.connectionId,
    pc: sora.pc,
    ended,
    async leave() {
      clearInterval(timer);
      await sora.disconnect();
      tracks.forEach((track) => track.stop());
      players.forEach((player) => { player.srcObject = null; });
    },
  };
});
