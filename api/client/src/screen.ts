import { watchEnd } from './capture.js';
import { admitsOnlyViewers } from './credentials.js';
import { deviceError, notConnected, StarlingError, viewerError } from './errors.js';
import type { TrackHost } from './host.js';
import { checkBitRate } from './options.js';
import { Track } from './track.js';
import { update } from './update.js';

const CAPTURE = {
  video: { width: { max: 1920 }, height: { max: 1200 }, frameRate: { max: 15 } }, audio: true, systemAudio: 'exclude', selfBrowserSurface: 'exclude',
};

/** The local screen share. It needs a second connection, because a connection sends only one video. */
export class ScreenTrack extends Track {
  readonly #room: TrackHost;
  /** Ends the share, also while the user still selects a screen. */
  #share: AbortController | undefined;

  /** @internal */
  constructor(room: TrackHost) {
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

  /** Shares clones of this stream's tracks in place of a screen, until its video ends or `setEnabled(false)`. */
  async share(stream: MediaStream): Promise<void> {
    if (stream?.getVideoTracks?.()[0]?.readyState !== 'live') {
      throw new StarlingError('invalid-call', 'share() without video (expected: a MediaStream with a live video track)');
    }
    this.stop();
    await this.#start(stream);
  }

  /** @internal */
  stop(): void {
    this.#share?.abort();
    this.#use(undefined);
  }

  async #start(original?: MediaStream): Promise<void> {
    const { session } = this.#room;
    if (!session || this.#room.waiting) {
      throw notConnected();
    }
    // The second connection has its own role, so a viewer can share unless its invitation forbids that.
    if (this.#room.local.role === 'recvonly' && admitsOnlyViewers(session.link.token)) {
      throw viewerError('a screen');
    }
    if (!original && !navigator.mediaDevices?.getDisplayMedia) {
      throw new StarlingError('unsupported', 'this page cannot share a screen (expected: a desktop browser and https)');
    }
    const { capture, contentHint, bitRate } = session.screenOptions;
    checkBitRate('screen.bitRate', bitRate);
    this.#share = new AbortController();
    const { signal } = this.#share;
    if (session.rights.isRestricted('video')) {
      await session.rights.unmute('video');
    }
    const stream = original?.clone() ?? await navigator.mediaDevices.getDisplayMedia({ ...CAPTURE, ...capture }).catch((cause) => {
      throw deviceError('screen', cause);
    });
    const [video] = stream.getVideoTracks();
    const release = () => stream.getTracks().forEach((media) => Object.assign(media, { onended: null }).stop());
    if (signal.aborted || !video) {
      release();
      return;
    }
    video.contentHint = contentHint ?? (video.contentHint || 'detail');
    video.onended = () => this.stop();
    if (original) {
      const videos = original.getVideoTracks();
      watchEnd(() => videos, () => this.stop(), signal);
    }
    const link = session.share(stream, (error) => {
      this.stop();
      this.#room.emit('error', error);
    });
    signal.addEventListener('abort', () => {
      release();
      void link.close();
    });
    this.#use(video);
  }

  #use(media: MediaStreamTrack | undefined): void {
    this.setMedia(media);
    update<ScreenTrack>(this, { available: !!media, muted: !media });
    this.#room.changed();
  }
}
