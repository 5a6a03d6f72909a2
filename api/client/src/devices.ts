import { deviceError, StarlingError, viewerError } from './errors.js';
import type { Room } from './room.js';
import { Track } from './track.js';
import { isSame, update } from './update.js';

const DEFAULTS = {
  audio: { echoCancellation: true, noiseSuppression: true, autoGainControl: true },
  video: { width: { ideal: 1280 }, height: { ideal: 720 }, frameRate: { ideal: 30 }, facingMode: { ideal: 'user' } },
};

/** The local camera or microphone. It also works before `join()`, for a preview. */
export class DeviceTrack extends Track {
  /** Whether the device should be on. A failure resets it. */
  readonly enabled: boolean;
  /** Why the device is off. */
  readonly error: StarlingError | undefined;
  readonly #room: Room;
  /** What the room's option last said. Only a change of it overrides the user. */
  #option: { enabled: boolean; constraints: MediaTrackConstraints };
  #deviceId: ConstrainDOMString | undefined;
  /** The browser's pending answer. An earlier request that is answered late is discarded. */
  #request: Promise<void> | undefined;
  /** Lets a later call or the room's end override a call that still waits for the server. */
  #calls = 0;

  /** @internal */
  constructor(room: Room, source: 'camera' | 'microphone', option: boolean | MediaTrackConstraints = true) {
    super(source, false);
    this.#room = room;
    this.enabled = option !== false;
    this.#option = { enabled: this.enabled, constraints: { ...(option !== true && option) } };
    this.#deviceId = this.#option.constraints.deviceId;
  }

  get mediaStreamTrack(): MediaStreamTrack | undefined {
    return this.media;
  }

  /** Mutes or unmutes. A camera that is off is released. A microphone stays open, so that unmuting loses no word. */
  async setEnabled(enabled: boolean): Promise<void> {
    if (enabled) {
      this.#checkCanSend();
    }
    const call = ++this.#calls;
    if (enabled && this.#room.session?.isRestricted(this.kind)) {
      await this.#room.session.unmute(this.kind);
      if (call !== this.#calls) {
        return;
      }
    }
    update<DeviceTrack>(this, { enabled, error: undefined });
    if (!enabled && this.kind === 'video') {
      this.#use(undefined);
    }
    this.#changed();
    if (enabled) {
      await this.#throwFailure(DeviceTrack.start([this]));
    }
  }

  /** Takes an id from `navigator.mediaDevices.enumerateDevices()`. If that device is gone, the default one is used. */
  async setDevice(deviceId: string): Promise<void> {
    this.#checkCanSend();
    this.#deviceId = deviceId;
    if (this.enabled || this.media) {
      await this.#throwFailure(DeviceTrack.#open([this]));
    }
  }

  /** @internal */
  takeOver(previous: DeviceTrack): void {
    update<DeviceTrack>(this, { enabled: previous.enabled && this.#option.enabled, error: previous.error });
    this.#option = previous.#option;
    this.#deviceId = previous.#deviceId;
  }

  /** @internal Applies what has changed in the room's option. New constraints never turn the device on. */
  setOption(option: boolean | MediaTrackConstraints = true, mayOpen: boolean): void {
    const before = this.#option;
    const enabled = option !== false;
    const constraints = enabled ? { ...(option !== true && option) } : before.constraints;
    this.#option = { enabled, constraints };
    if (!isSame(constraints.deviceId, before.constraints.deviceId)) {
      this.#deviceId = constraints.deviceId;
    }
    if (!isSame(constraints, before.constraints) && (this.media || this.#request)) {
      void DeviceTrack.#open([this]);
    }
    if (enabled === before.enabled) {
      return;
    }
    if (enabled && !mayOpen) {
      update<DeviceTrack>(this, { enabled, error: undefined });
      this.#changed();
    } else {
      // A failure of the device itself has been emitted already.
      this.setEnabled(enabled).catch((error: StarlingError) => error !== this.error && this.#room.emit('error', error));
    }
  }

  /** @internal */
  stop(): void {
    this.#calls++;
    this.#use(undefined);
  }

  /** @internal Opens those that are enabled, with one prompt. Never rejects. */
  static async start(tracks: DeviceTrack[]): Promise<void> {
    const closed = tracks.filter((track) => track.enabled && !track.media && !track.#request);
    if (closed.length > 0) {
      void DeviceTrack.#open(closed);
    }
    await Promise.all(tracks.map((track) => track.#request));
  }

  /** @param exact false once the selected device is known to be gone. Browsers may ignore an id that is not exact. */
  static #open(tracks: DeviceTrack[], exact = true): Promise<void> {
    const constraints: MediaStreamConstraints = {};
    for (const track of tracks) {
      const id = track.#deviceId;
      constraints[track.kind] = { ...DEFAULTS[track.kind], ...track.#option.constraints, deviceId: exact && typeof id === 'string' ? { exact: id } : id };
      track.#use(undefined); // phones open one camera at a time
    }
    const waiting = () => tracks.filter((track) => track.#request === request);
    const request: Promise<void> = (async () => navigator.mediaDevices.getUserMedia(constraints))().then((stream) => {
      for (const media of stream.getTracks()) {
        const track = waiting().find(({ kind }) => kind === media.kind);
        track ? track.#use(media) : media.stop();
      }
    }, async (cause) => {
      await Promise.all(waiting().map((track) => {
        const error = deviceError(track.source, cause);
        // One of the two may work, and a user who refuses both may allow the microphone.
        if (tracks.length > 1 && (track.kind === 'audio' || error.code !== 'device-denied')) {
          return DeviceTrack.#open([track]);
        }
        return exact && track.#deviceId && error.code === 'device-missing' ? DeviceTrack.#open([track], false) : track.#fail(error);
      }));
    });
    for (const track of tracks) {
      track.#request = request;
    }
    return request;
  }

  #checkCanSend(): void {
    if (this.#room.local.role === 'recvonly') {
      throw viewerError(`the ${this.source}`);
    }
    if (this.#room.session?.isOffered(this.kind) === false) {
      throw new StarlingError('not-permitted', `the auth webhook answered ${this.kind}: false, so the ${this.source} cannot be sent`);
    }
  }

  async #throwFailure(request: Promise<void>): Promise<void> {
    await request;
    if (this.error) {
      throw this.error;
    }
  }

  #use(media: MediaStreamTrack | undefined): void {
    this.#request = undefined;
    if (this.media) {
      this.media.onended = null;
      this.media.stop();
    }
    if (media) {
      // The next microphone replaces an unplugged one, but another camera would show what the user did not choose to show.
      media.onended = () => (this.kind === 'audio'
        ? DeviceTrack.#open([this])
        : this.#fail(new StarlingError('device-lost', 'the camera was disconnected: enable it again to use another one')));
    }
    this.setMedia(media);
    this.#changed();
  }

  #fail(error: StarlingError): void {
    update<DeviceTrack>(this, { enabled: false, error });
    this.#use(undefined);
    this.#room.emit('error', error);
  }

  #changed(): void {
    if (this.media) {
      this.media.enabled = this.enabled;
    }
    update<DeviceTrack>(this, { available: !!this.media, muted: !this.media || !this.enabled });
    this.#room.session?.link.refresh();
    this.#room.changed();
  }
}
