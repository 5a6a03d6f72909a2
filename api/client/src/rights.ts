import { StarlingError } from './errors.js';
import type { Offer } from './link.js';
import type { Peer } from './peers.js';
import type { Kind } from './track.js';

/** Which media the server lets this client send. */
export class Rights {
  offer: Offer | undefined;
  readonly #self: () => Peer;
  readonly #rpc: (method: string, parameters: object) => Promise<unknown>;

  constructor(self: () => Peer, rpc: (method: string, parameters: object) => Promise<unknown>) {
    this.#self = self;
    this.#rpc = rpc;
  }

  /** False if the auth webhook has removed this kind from the main connection. */
  isOffered(kind: Kind): boolean {
    return this.offer?.[kind] !== false;
  }

  isRestricted(kind: Kind): boolean {
    return this.#self().isRestricted(kind);
  }

  /** Lifts a moderator's mute, if that is allowed. */
  async unmute(kind: Kind): Promise<void> {
    if (!this.#self().permissions[`send_${kind}`]) {
      throw new StarlingError('not-permitted', `this client lacks the permission send_${kind}: ask a moderator`);
    }
    await this.#rpc('starling/Unmute', { client_id: this.offer?.client_id, kind }).catch((error: StarlingError) => {
      throw error.code === 'request-failed' ? new StarlingError('not-permitted', error.message, error.cause) : error;
    });
  }
}
