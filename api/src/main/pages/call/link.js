// A connection to the channel that comes back by itself, through any node, when its node or the network has changed.

import { protect } from './encryption.js';
import { HOME, room, setSpotlight, ticket } from './room.js';
import * as endings from './shared/endings.js';
import { Reconnector } from './shared/reconnect.js';
import * as sizes from './sizes.js';
import Sora from './vendor/sora.js';

export const LABEL = '#call';
const KBPS = 2500;

function endingOf({ event, error, urls, offline }) {
  if (offline) {
    return { word: 'OFFLINE', text: '' };
  }
  return error ? endings.ofError(error, urls) : endings.ofEvent(event);
}

export class Link {
  #what;
  #wasUp = false;
  #conflicts = 0;
  #reconnector;
  /** Changes of what is sent, one after the other. */
  #changing = Promise.resolve();

  /**
   * @param what `role`, `name`, whether it is a `screen`, `tracks()` to send now, `people()`; `on`, by the SDK's events; `up()`, `lost()`
   *   while it tries again, `over(ending)` when it does not
   */
  constructor(what) {
    this.#what = what;
    const stream = () => new MediaStream(what.tracks());
    this.#reconnector = new Reconnector({
      urls: new URL('../signaling', HOME).href.replace(/^http/, 'ws'),
      // A proxy may pass on this page alone.
      nodesPath: 'call/nodes.json',
      create: (urls) => protect(Sora.connection(urls)[what.role](room.channel, room.token ? { access_token: room.token } : null, this.#options(stream()))),
      stream,
      on: what.on,
      maxOfflineMs: endings.MAX_OFFLINE_MS,
      ticket: ticket(),
      onTicket: ticket,
      shouldRetry: ({ reason }) => (reason === 'SPOTLIGHT-CONFLICT' ? this.#switchSpotlight() : undefined),
      onConnected: () => this.#up(),
      onReconnecting: () => this.#wasUp && what.lost(),
      onEnded: (cause) => what.over(endingOf(cause)),
    });
  }

  /** The SDK's; null while there is none. */
  get connection() {
    return this.#reconnector.connection;
  }

  get isUp() {
    return this.#reconnector.isConnected;
  }

  /** Says goodbye, so that the others need not wait for a timeout. */
  async close() {
    await this.#reconnector.close();
  }

  /** Sends what there is to send now, in the sizes that fit. */
  refresh() {
    // A connection that ends meanwhile refuses; the next one begins with what there is.
    this.#changing = this.#changing.then(() => this.#change()).catch(() => {});
  }

  async #change() {
    const { connection } = this;
    const { tracks, people, screen } = this.#what;
    for (const track of this.isUp ? tracks() : []) {
      const sender = connection.pc.getSenders().find((each) => each.track?.kind === track.kind);
      if (sender && sender.track !== track) {
        await sender.replaceTrack(track);
      }
      // While it answers a re-offer the SDK sets the same parameters, and two at once fail.
      if (sender && track.kind === 'video' && connection.pc.signalingState === 'stable') {
        await sizes.adapt(connection, sender, { people: people(), spotlight: room.spotlight, screen });
      }
    }
  }

  #options(stream) {
    const { role, name, screen } = this.#what;
    const sending = {
      audio: stream.getAudioTracks().length > 0, videoCodecType: 'VP8', videoBitRate: KBPS, simulcast: sizes.canSimulcast,
    };
    return {
      clientId: room.person,
      bundleId: room.person,
      signalingNotifyMetadata: { person: room.person, ...(name && { name }), ...(screen && { screen }) },
      // With both, a node that is drained hands the call on, and nobody notices.
      dataChannelSignaling: true,
      ignoreDisconnectWebSocket: true,
      ...(!screen && { dataChannels: [{ label: LABEL, direction: 'sendrecv', header: [{ type: 'sender_connection_id' }] }] }),
      ...(role !== 'recvonly' && sending),
      ...(room.spotlight && { spotlight: true, spotlightFocusRid: 'r1', spotlightUnfocusRid: 'r0' }),
    };
  }

  #up() {
    this.#wasUp = true;
    this.connection.pc.addEventListener('signalingstatechange', () => this.refresh());
    this.refresh();
    this.#what.up();
  }

  /** The first participant decides on spotlight, and an invitation may not mention it. Returns whether to try again. */
  #switchSpotlight() {
    const retries = this.#wasUp || this.#conflicts++ < 2;
    if (retries) {
      setSpotlight(!room.spotlight);
    }
    return retries;
  }
}
