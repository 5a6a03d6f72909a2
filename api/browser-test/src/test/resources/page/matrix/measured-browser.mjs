// The browser engine of measured.mjs. Like the call page, it connects through reconnect.js.

import { Encryption } from '/e2ee.js';
import { Reconnector } from '/reconnect.js';
import { connectionOf, microphone } from './browser.mjs';
import { COLUMNS, ROWS, measuredClientsOf, nextCells } from './measured.mjs';

/** By their options. */
const cameras = {};
let voice;

function camera({ width, height, fps, changingCells }) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const [context, side] = [canvas.getContext('2d', { alpha: false }), height / ROWS];
  setInterval(() => nextCells(changingCells).forEach((cell, i) => {
    context.fillStyle = `rgb(${cell},${cell},${cell})`;
    context.fillRect(i % COLUMNS * side, Math.floor(i / COLUMNS) * side, side, side);
  }), 1000 / fps);
  return canvas.captureStream();
}

/** Chromium's fake microphone plays the speech. That of Firefox cannot play a file. */
async function speak(speech) {
  const [stream, player] = [await microphone, new Audio()];
  if (!player.mozCaptureStream) {
    return stream;
  }
  await new Promise((oncanplay) => { document.body.append(Object.assign(player, { src: speech, loop: true, oncanplay })); });
  const captured = player.mozCaptureStream();
  await player.play();
  return captured;
}

async function capture({ speech, video }) {
  const sources = [await (voice ??= speak(speech)), ...video ? [cameras[JSON.stringify(video)] ??= camera(video)] : []];
  return new MediaStream(sources.map((source) => source.getTracks()[0].clone()));
}

const show = (track) => document.body.appendChild(Object.assign(document.createElement(track.kind), { srcObject: new MediaStream([track]), autoplay: true, width: 16 }));
const play = (track) => track.kind === 'audio' && show(track);

function watchFrames(track, onFrame) {
  if (globalThis.MediaStreamTrackProcessor) {
    const write = (frame) => { onFrame(frame.displayWidth); frame.close(); };
    new MediaStreamTrackProcessor({ track, maxBufferSize: 5 }).readable.pipeTo(new WritableStream({ write }));
    return;
  }
  const player = show(track);
  const next = () => player.requestVideoFrameCallback((_, { width }) => { onFrame(width); next(); });
  next();
}

async function connect({ url, connect: fields, secret, stream, onTrack }, observed) {
  await microphone;
  const encryption = secret && await Encryption.create(secret);
  return new Promise((resolve, reject) => {
    const client = new Reconnector({
      urls: url,
      create: () => (encryption ? encryption.protect(connectionOf(url, fields)) : connectionOf(url, fields)),
      stream: () => stream,
      on: {
        track: (event) => { play(event.track); onTrack(event); },
        signaling: ({ type }) => { observed.offers = (observed.offers ?? 0) + Number(type === 'onmessage-re-offer'); },
      },
      onConnected: () => resolve({ get id() { return client.connection?.connectionId; }, get pc() { return client.connection?.pc; } }),
      onEnded: ({ reason, error }) => reject(new Error(observed.ended = String(reason ?? error))),
    });
  });
}

export const clients = measuredClientsOf({ RTCPeerConnection, connect, capture, play, watchFrames });
