// What is to be seen and heard now, from all that is known.

import * as devices from './devices.js';
import { problemWith } from './encryption.js';
import * as people from './people.js';
import { room } from './room.js';
import { t } from './shared/words.js';
import * as sound from './sound.js';
import * as tiles from './tiles.js';
import { ofDevices } from './trouble.js';

function ownTiles({ name, marks, screen }) {
  const [camera, you] = [devices.trackOf('video'), t('You')];
  const person = {
    id: 'own',
    name: name || you,
    title: name ? t('{name} (you)', { name }) : you,
    track: camera,
    mirrored: camera?.getSettings().facingMode !== 'environment',
    marks,
    problem: ofDevices(),
  };
  // Large it would show itself for ever.
  return [person, screen && { id: 'own-screen', name: person.name, title: t('Your screen'), track: screen, screen: true, marks: {} }].filter(Boolean);
}

function tileOf(member, screens) {
  const { id, screen, stream, said, muted } = member;
  const [name, problem] = [people.nameFor(id), problemWith(member)];
  if (problem) {
    return { id, name, title: name, marks: {}, problem };
  }
  const [track] = stream.getVideoTracks();
  const isMuted = said.muted || muted.audio || stream.getAudioTracks().length === 0;
  const noCamera = said.noCamera || muted.video || !track;
  // Pages of ours always send pictures, if only black ones; a whiteboard of another client may stand still.
  const badLine = said.badLine || (member.stalled && member.person !== undefined && !muted.video);
  return {
    id,
    name,
    title: screen ? t('Screen of {name}', { name }) : name,
    track,
    screen,
    large: screens ? screen : member.focused,
    marks: screen ? {} : { speaking: member.speaking && !isMuted, muted: isMuted, noCamera, badLine },
    problem: member.unplayable ? t('This browser cannot play this video.') : undefined,
  };
}

/** @param own `name`, `marks`, and the track of one's `screen` */
export function show(own) {
  const senders = people.present().filter((one) => problemWith(one) || (one.stream?.getTracks().length > 0 && !(one.screen && one.muted.video)));
  const screens = senders.some(({ screen }) => screen);
  tiles.show([...(room.role === 'recvonly' ? [] : ownTiles(own)), ...senders.map((member) => tileOf(member, screens))]);
  sound.play(new Map(people.all().map(({ id, stream }) => [id, stream?.getAudioTracks()[0]]).filter(([, track]) => track)));
  return senders.length;
}
