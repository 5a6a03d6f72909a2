// Announces what happens in the call.

import { client, nameOf } from './client.js';
import { toast } from './notices.js';
import { isShare } from './people.js';
import { t } from './shared/words.js';
import { ofError } from './trouble.js';

/** In a larger call nobody wants to hear of each who comes and goes. */
const ANNOUNCED = 12;
const MODERATED = {
  microphone: t('A host has turned off your microphone.'),
  camera: t('A host has turned off your camera.'),
  screen: t('A host has ended your screen sharing.'),
};

/** Whether the participants who were there first are known. */
let hasList = false;

/** The SDK's connection, for tests and the browser's console. */
export const connection = () => client.connection;

export const knowsParticipants = () => hasList;

function announce(participant, text) {
  if (hasList && client.state === 'connected' && client.participants.length < ANNOUNCED && !isShare(participant)) {
    toast(text);
  }
}

client.on('stateChanged', (state) => {
  hasList &&= state === 'connected';
});
client.on('participantJoined', (participant) => announce(participant, t('{name} has joined.', { name: nameOf(participant) })));
client.on('participantLeft', (participant) => announce(participant, t('{name} has left.', { name: nameOf(participant) })));
client.on('moderated', ({ source }) => toast(MODERATED[source], 10_000));
client.on('error', (error) => {
  if (error.code === 'encryption') {
    toast(t('This browser cannot encrypt your audio or video, so it is not sent. Update the browser.'), 30_000);
  } else if (!/^device-|^unsupported/.test(error.code)) {
    toast(t('The screen cannot be shared: {why}', { why: ofError(error).head }));
  }
});
client.on('notify', ({ event_type: type }) => {
  hasList ||= type === 'connection.created';
  if (type === 'recording.started' || type === 'recording.stopped') {
    toast(client.recording ? t('This call is being recorded.') : t('The recording has ended.'), 10_000);
  }
});
