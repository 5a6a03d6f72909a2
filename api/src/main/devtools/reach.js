// Where the server wants the browser's media, in words for whoever looks after its firewall.

import { t } from './shared/words.js';

function ports(offer) {
  return offer.config.iceServers.flatMap((server) => server.urls).map((url) => {
    const [, scheme, port, transport] = /^(turns?):(.+)\?transport=(.+)$/.exec(url);
    return `${scheme === 'turns' ? 'TLS' : transport.toUpperCase()} ${port}`;
  }).join(', ');
}

/** ICE has failed, or the server has heard nothing. */
export function unreached(offer) {
  return [t('No media gets through: the browser has tried {ports}. Open these ports in the firewall of the server, or correct its ipv4_address.', { ports: ports(offer) }),
    t('Run starling check-address on another machine to see which of them are closed.')].join(' ');
}

/** ICE has failed in the middle of a call. */
export function lost(offer) {
  return t('Connection lost: the server stopped responding. Its media ports are {ports}.', { ports: ports(offer) });
}
