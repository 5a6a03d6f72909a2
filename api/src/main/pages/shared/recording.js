// The buttons by which operators begin and end a recording.

import { call } from './ask.js';
import { button, say } from './frame.js';
import { confirmed } from './question.js';
import { t } from './words.js';

/** @param done called afterwards; `path`: where the API is called */
export function recordButton(channel, recorded, done, path) {
  const [text, target, question, consequence] = recorded
    ? [t('Stop recording'), 'StopRecording', t('Stop recording {channel}?', { channel }), t('Recording ends now, and the files are finalized.')]
    : [t('Record'), 'StartRecording', t('Record {channel}?', { channel }), t('All audio and video in the channel is saved to files. Every client is notified.')];
  return button(text, async () => {
    if (await confirmed(question, consequence, text)) {
      const { warning } = await call(`Sora_20231220.${target}`, { channel_id: channel }, path);
      say(warning ?? (recorded ? t('{channel} is no longer recorded.', { channel }) : t('{channel} is being recorded.', { channel })), warning ? 'warn' : 'info');
      await done();
    }
  });
}
