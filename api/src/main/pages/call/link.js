// A connection to the channel that comes back by itself, through any node, when its node or the network has changed.

import { room, setSpotlight } from './room.js';
import * as endings from './shared/endings.js';
import * as nodes from './shared/nodes.js';
import * as sizes from './sizes.js';
import Sora from './vendor/sora.js';

export const LABEL = '#call';
/** After the browser has noticed that nothing comes, which takes it five seconds or more. The SDK would wait ten. */
const SILENCE = 1500;
/** For all that makes a connection: an attempt that began in the old network would take a minute to fail. */
const CONNECT_LIMIT = 15_000;
/** Refusals that pass after a loss: one's own old connection has the last place, or all ask the backend at once. For about a minute. */
const PASSING = ['CONNECTION-LIMIT', 'NODE-OVERLOADED', 'AUTH-WEBHOOK-ERROR', 'SESSION-WEBHOOK-ERROR'];
const PASSING_ATTEMPTS = 32;
const KBPS = 2500;

export class Link {
  /** The SDK's; null while there is none. */
  connection = null;
  isUp = false;
  #what;
  #wasUp = false;
  #attempts = 0;
  #timer;
  #unfollow;
  /** Changes of what is sent, one after the other. */
  #changing = Promise.resolve();

  /**
   * @param what `role`, `name`, whether it is a `screen`, `tracks()` to send now, `people()`; `on`, by the SDK's events; `up()`, `lost()`
   *   while it tries again, `over(ending)` when it does not
   */
  constructor(what) {
    this.#what = what;
    this.#enter();
  }

  /** Says goodbye, so that the others need not wait for a timeout. */
  async close() {
    await this.#drop();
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
      connectionTimeout: CONNECT_LIMIT,
      ...(!screen && { dataChannels: [{ label: LABEL, direction: 'sendrecv', header: [{ type: 'sender_connection_id' }] }] }),
      ...(role !== 'recvonly' && sending),
      ...(room.spotlight && { spotlight: true, spotlightFocusRid: 'r1', spotlightUnfocusRid: 'r0' }),
    };
  }

  async #enter() {
    const { role, tracks, on } = this.#what;
    const [urls, stream] = [nodes.urls([nodes.OWN_URL]), new MediaStream(tracks())];
    const connection = Sora.connection(urls)[role](room.channel, room.token ? { access_token: room.token } : null, this.#options(stream));
    this.connection = connection;
    const own = {
      disconnect: (event) => this.#ended(endings.ofEvent(event)),
      timeline: (event) => event.type === 'oniceconnectionstatechange' && this.#onIce(event.data.iceConnectionState),
    };
    for (const [name, listener] of Object.entries({ ...on, ...own })) {
      connection.on(name, (event) => this.connection === connection && listener(event, connection));
    }
    try {
      await connection.connect(stream);
    } catch (e) {
      if (this.connection === connection) {
        this.#ended(endings.ofError(e, urls));
      }
      return;
    }
    if (this.connection === connection) {
      this.#up();
    } else {
      connection.disconnect(); // somebody has left before it came up
    }
  }

  #up() {
    this.isUp = true;
    this.#wasUp = true;
    this.#attempts = 0;
    this.#unfollow = nodes.follow(this.connection.connectedSignalingUrl, 'call');
    this.connection.pc.addEventListener('signalingstatechange', () => this.refresh());
    this.refresh();
    this.#what.up();
  }

  #onIce(state) {
    clearTimeout(this.#timer);
    if (state === 'disconnected' || state === 'failed') {
      this.#timer = setTimeout(() => this.#ended({ word: 'MEDIA-NOT-REACHED', text: `ICE ${state}`, again: true }), SILENCE);
    }
  }

  #drop() {
    const { connection } = this;
    clearTimeout(this.#timer);
    this.#unfollow?.();
    this.connection = null;
    this.isUp = false;
    return connection?.disconnect().catch(() => {});
  }

  /** Only of a call that was up is known that another attempt is worth it. */
  #ended(ending) {
    this.#drop();
    // Who came first has decided, and a link may not say so.
    const differs = ending.word === 'SPOTLIGHT-CONFLICT' && (this.#wasUp || this.#attempts < 2);
    const passes = PASSING.includes(ending.word) && this.#attempts < PASSING_ATTEMPTS;
    if (differs) {
      setSpotlight(!room.spotlight);
    } else if (!this.#wasUp || !(ending.again || passes)) {
      this.#what.over(ending);
      return;
    }
    this.#timer = setTimeout(() => this.#enter(), nodes.waitAfter(this.#attempts++));
    if (this.#wasUp) {
      this.#what.lost();
    }
  }
}
