// The tiles for the room's current state.

import { client, nameOf } from './client.js';
import { problemWith } from './encryption.js';
import { isRaised } from './hands.js';
import { room } from './room.js';
import { t } from './shared/words.js';
import * as sound from './sound.js';
import { marksOf } from './talk.js';
import * as tiles from './tiles.js';
import { ofDevices } from './trouble.js';
import * as viewing from './viewing.js';

function ownTiles(name) {
  const { camera, screen } = client.local;
  const person = {
    id: 'own',
    name: name || t('You'),
    title: name ? t('{name} (you)', { name }) : t('You'),
    track: camera,
    mirrored: camera.mediaStreamTrack?.getSettings().facingMode !== 'environment',
    marks: { ...marksOf(client.local), hand: isRaised(client.local), speaking: sound.isSpeaking() },
    problem: ofDevices(),
  };
  // Large it would show itself for ever.
  return [person, screen.enabled && { id: 'own-screen', name: person.name, title: t('Your screen'), track: screen, screen: true, marks: {} }].filter(Boolean);
}

function tilesOf(participant, screens) {
  const { connectionId: id, camera, microphone, screen, speaking, focused } = participant;
  const [name, problem, marks] = [nameOf(participant), problemWith(participant), { ...marksOf(participant), hand: isRaised(participant) }];
  if (problem) {
    return [{ id, name, title: name, marks: {}, problem }];
  }
  const screenId = `${participant.id} screen`;
  const of = (track) => ({ name, track, problem: track.unsupported ? t('This browser cannot play this video.') : undefined });
  return [
    (camera.available || microphone.available) && {
      ...of(camera), id, key: participant.id, title: name, large: !screens && focused,
      marks: { ...marks, speaking: speaking && !marks.muted, badLine: marks.badLine || camera.paused },
    },
    !screen.muted && { ...of(screen), id: screenId, key: screenId, title: t('Screen of {name}', { name }), screen: true, large: true, marks: {} },
  ].filter(Boolean);
}

/** Returns the number of the other participants' tiles. */
export function show(name) {
  const participants = client.state === 'reconnecting' ? [] : client.participants;
  const screens = participants.some(({ screen }) => !screen.muted);
  const others = participants.flatMap((participant) => tilesOf(participant, screens));
  tiles.show(viewing.apply([...(room.role === 'recvonly' ? [] : ownTiles(name)), ...others]));
  return others.length;
}
