// Raised hands. The attribute `hand` is one more than the highest that its owner saw, so all pages agree on the order whatever their clocks say.

import { client, nameOf } from './client.js';
import { toast } from './notices.js';
import { t } from './shared/words.js';

/** Other clients may set any text, which then comes last. */
const numberOf = ({ attributes }) => (/^\d{1,15}$/.test(attributes.hand) ? Number(attributes.hand) : undefined);
const announced = new WeakSet();

export const isRaised = ({ attributes }) => Boolean(attributes.hand);

/** In the order of raising, including the user. */
export function raised() {
  const order = (participant) => numberOf(participant) ?? Number.MAX_SAFE_INTEGER;
  return [client.local, ...client.participants].filter(isRaised).sort((a, b) => order(a) - order(b) || (a.clientId < b.clientId ? -1 : 1));
}

export function toggle() {
  const hand = isRaised(client.local) ? null : String(Math.max(0, ...raised().map((each) => numberOf(each) ?? 0)) + 1);
  client.setAttributes({ hand }).catch(() => toast(t('The request failed. Try again.')));
}

client.on('participantChanged', (participant) => {
  if (!isRaised(participant)) {
    announced.delete(participant);
  } else if (!announced.has(participant)) {
    announced.add(participant);
    toast(t('{name} has raised a hand.', { name: nameOf(participant) }));
  }
});
