// Which codecs this browser can send. With another one it would join and send nothing.

import { t } from './shared/words.js';

const known = globalThis.RTCRtpSender?.getCapabilities?.('video')?.codecs.map((codec) => codec.mimeType.toUpperCase());
const names = [...document.querySelectorAll('#codec option')].map((option) => option.value).filter((name) => name !== '');
const sendable = names.filter((name) => !known || known.includes(`VIDEO/${name}`));

/** Marks the others in the form. */
export function mark() {
  for (const option of document.querySelectorAll('#codec option')) {
    if (option.value !== '' && !sendable.includes(option.value)) {
      option.setAttribute('value', option.value);
      option.textContent += ` ${t('(not in this browser)')}`;
    }
  }
}

/** Throws an error in words if the form asks for one of them. */
export function check({ sends, video, codec }) {
  if (sends && video && codec && !sendable.includes(codec)) {
    throw new Error(t("This browser cannot send {codec}. Choose {others} or the server's default.", { codec, others: sendable.join(', ') }));
  }
}
