// An application of the packed starling-client. ClientTest compiles it outside the source tree.

import { type Participant, Room, type RoomOptions, receiveStreams, sendStream } from 'starling-client';
import type { useParticipants } from 'starling-client/react';
import './hooks.js';
import { countFrames, mark } from './mark.js';

async function digest(blob: Blob): Promise<string> {
  return new Uint32Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer())).join();
}

async function start({ processed, ...options }: RoomOptions & { processed?: boolean }): Promise<ReturnType<typeof useParticipants>> {
  const room = new Room({ ...options, token: async () => options.token as string });
  const events: string[] = [];
  const counts = { marked: 0, raw: 0 };
  room.on('participantJoined', ({ camera }: Participant) => {
    const video = document.body.appendChild(camera.attach() as HTMLVideoElement);
    if (processed) {
      countFrames(video, counts);
    }
  });
  room.on('stateChanged', (state) => events.push(state));
  room.on('message', ({ from, text }) => events.push(`${from?.clientId}: ${text}`));
  const files: string[] = [];
  receiveStreams(room, async (stream) => files.push(`${stream.name} ${await digest(await stream.blob())}`));
  // A failing test prints the page's text.
  const status = document.body.appendChild(document.createElement('p'));
  room.on('change', () => {
    status.textContent = JSON.stringify([events.filter(({ length }) => length < 100), counts, files, room.local.connectionId, room.participants]);
  });
  // @ts-expect-error: the types must be more than `any`
  room.on('unknown', () => {});
  Object.assign(window, { room, events, counts, files, digest, sendStream });
  await room.local.camera.setProcessor(processed ? mark : undefined);
  await room.join();
  return room.participants;
}

Object.assign(window, { start });
