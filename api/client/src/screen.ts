import { admitsOnlyViewers } from './credentials.js';
import { deviceError, notConnected, StarlingError, viewerError } from './errors.js';
import type { Link } from './link.js';
import type { Room } from './room.js';
import { Track } from './track.js';
import { update } from './update.js';

const CAPTURE = {
  video: { width: { max: 1920 }, height: { max: 1200 }, frameRate: { max: 15 } }, audio: true, systemAudio: 'exclude', selfBrowserSurface: 'exclude',
};

/** The local screen share. It needs a second connection, because a connection sends only one video. */
export class ScreenTrack extends Track {
  readonly #room: Room;
  /** Empty while the user selects a screen. */
  #share: { stream?: MediaStream; link?: Link } | undefined;

  /** @internal */
  constructor(room: Room) {
    super('screen', false);
    this.#room = room;
  }

  get enabled(): boolean {
    return this.available;
  }

  /** Call it from a click. It resolves when the capture starts; if the connection then fails, the room emits `error`. */
  async setEnabled(enabled: boolean): Promise<void> {
    if (enabled && this.enabled) {
      return;
    }
    this.stop();
    if (enabled) {
      await this.#start();
    }
  }

  /** @internal */
  stop(): void {
    for (const media of this.#share?.stream?.getTracks() ?? []) {
      media.onended = null;
      media.stop();
    }
    void this.#share?.link?.close();
    this.#share = undefined;
    this.#use(undefined);
  }

  async #start(): Promise<void> {
    const { session } = this.#room;
    if (!session) {
      throw notConnected();
    }
    // The second connection has its own role, so a viewer can share unless its invitation forbids that.
    if (this.#room.local.role === 'recvonly' && admitsOnlyViewers(session.link.token)) {
      throw viewerError('a screen');
    }
    if (!navigator.mediaDevices?.getDisplayMedia) {
      throw new StarlingError('unsupported', 'this page cannot share a screen (expected: a desktop browser and https)');
    }
    const selecting = {};
    this.#share = selecting;
    if (session.isRestricted('video')) {
      await session.unmute('video');
    }
    const stream = await navigator.mediaDevices.getDisplayMedia(CAPTURE).catch((cause) => {
      throw deviceError('screen', cause);
    });
    const [video] = stream.getVideoTracks();
    if (this.#share !== selecting || !video) {
      stream.getTracks().forEach((media) => media.stop());
      return;
    }
    video.contentHint = 'detail';
    video.onended = () => this.stop();
    const link = session.share(stream, (error) => {
      this.stop();
      this.#room.emit('error', error);
    });
    this.#share = { stream, link };
    this.#use(video);
  }

  #use(media: MediaStreamTrack | undefined): void {
    this.setMedia(media);
    update<ScreenTrack>(this, { available: !!media, muted: !media });
    this.#room.changed();
  }
}
