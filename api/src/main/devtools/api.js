// The node's HTTP API, which has to let this page in: api_cors_origin names its origin, and there is no api_token.

import { t } from './shared/words.js';

/** @param given by the page's field; else port 3000 of the node that serves the call */
export function urlFor(connection, given) {
  return given ?? `http://${new URL(connection.connectedSignalingUrl).hostname}:3000/`;
}

/** The answer of an operation; throws an error that says what is missing. */
export async function call(url, target, body) {
  const answer = await fetch(url, { method: 'POST', headers: { 'x-sora-target': target }, body: JSON.stringify(body) })
    .catch(() => {
      throw new Error(t('{url} does not answer pages from {origin} (api_cors_origin).', { url, origin: location.origin }));
    });
  if (!answer.ok) {
    throw new Error(`${url}: ${answer.status} ${await answer.text()}`);
  }
  return answer.json();
}
