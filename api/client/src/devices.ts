import { Capture } from './capture.js';
import { deviceError, StarlingError, viewerError, wrap } from './errors.js';
import type { TrackHost } from './host.js';
import { Track } from './track.js';
import type { Processor } from './types.js';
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
  /** The system has muted the device, as for a phone call or another tab. `setEnabled(true)` opens it again. */
  readonly interrupted: boolean = false;
  readonly #room: TrackHost;
  /** What the room's option last said. Only a change of it overrides the user. */
  #option: { enabled: boolean; constraints: MediaTrackConstraints };
  #deviceId: ConstrainDOMString | undefined;
  /** The application's track, which is used in place of a device. */
  #original: MediaStreamTrack | undefined;
  #processor: Processor | undefined;
  #capture: Capture | undefined;
  /** The browser's pending answer. An earlier request that is answered late is discarded. */
  #request: Promise<void> | undefined;
  /** Lets a later call or the room's end override a call that still waits for the server. */
  #calls = 0;

  /** @internal */
  constructor(room: TrackHost, source: 'camera' | 'microphone', option: boolean | MediaTrackConstraints = true) {
    super(source, false);
    this.#room = room;
    this.enabled = option !== false;
    this.#option = { enabled: this.enabled, constraints: { ...(option !== true && option) } };
    this.#deviceId = this.#option.constraints.deviceId;
  }

  /** What is sent, after the processor. */
  get mediaStreamTrack(): MediaStreamTrack | undefined {
    return this.media;
  }

  /** The id of the open device, or else of the selected one. Empty if there is neither. */
  get deviceId(): string {
    return this.#capture?.source.getSettings().deviceId ?? (typeof this.#deviceId === 'string' ? this.#deviceId : '');
  }

  get processor(): Processor | undefined {
    return this.#processor;
  }

  /** Mutes or unmutes. A camera that is off is released. A microphone stays open, so that unmuting loses no word. */
  async setEnabled(enabled: boolean): Promise<void> {
    if (enabled) {
      this.#checkCanSend();
    }
    const call = ++this.#calls;
    if (enabled && this.#room.session?.rights.isRestricted(this.kind)) {
      await this.#room.session.rights.unmute(this.kind);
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
      void DeviceTrack.start([this]);
      await this.#throwFailure();
    }
  }

  /** Takes an id from `navigator.mediaDevices.enumerateDevices()`. If that device is gone, the default one is used. */
  async setDevice(deviceId: string): Promise<void> {
    this.#checkCanSend();
    this.#deviceId = deviceId;
    this.#original = undefined;
    this.#room.changed();
    if (this.enabled || this.#capture) {
      void DeviceTrack.#open([this]);
      await this.#throwFailure();
    }
  }

  /** Uses a clone of this track in place of the device, and the device again for `undefined`. It turns nothing on. */
  async setTrack(track: MediaStreamTrack | undefined): Promise<void> {
    if (track && (track.kind !== this.kind || track.readyState === 'ended')) {
      throw new StarlingError('invalid-call', `setTrack() with ${track.readyState} ${track.kind} (expected: a live ${this.kind} track)`);
    }
    this.#original = track;
    if (this.#capture || this.#request) {
      void DeviceTrack.#open([this]);
      await this.#throwFailure();
    }
  }

  /** From this call on, only the processor's output is shown and sent. It stays set for every later device and call, also after it has failed. */
  async setProcessor(processor: Processor | undefined): Promise<void> {
    if (processor !== this.#processor) {
      this.#processor = processor;
      if (this.#capture) {
        // This stops the earlier track, which a connection can hold for a while longer.
        this.#use(this.#capture.source.clone());
      }
      this.#room.changed();
    }
    if (this.#capture || this.#request) {
      await this.#throwFailure();
    }
  }

  /** @internal */
  takeOver(previous: DeviceTrack): void {
    update<DeviceTrack>(this, { enabled: previous.enabled && this.#option.enabled, error: previous.error });
    this.#option = previous.#option;
    this.#deviceId = previous.#deviceId;
    this.#original = previous.#original;
    this.#processor = previous.#processor;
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
    if (!isSame(constraints, before.constraints) && (this.#capture || this.#request)) {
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
    const closed = tracks.filter((track) => track.enabled && !track.#request && (!track.#capture || track.#capture.isInterrupted));
    void DeviceTrack.#open(closed);
    await Promise.all(tracks.map((track) => track.#ready()));
  }

  /** @param exact false once the selected device is known to be gone. Browsers may ignore an id that is not exact. */
  static #open(all: DeviceTrack[], exact = true): Promise<void> | undefined {
    for (const track of all) {
      if (track.#original) {
        track.#original.readyState === 'ended' ? track.#onEnded() : track.#use(track.#original.clone());
      }
    }
    const tracks = all.filter((track) => !track.#original);
    if (tracks.length === 0) {
      return undefined;
    }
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
    if (this.#room.session?.rights.isOffered(this.kind) === false) {
      throw new StarlingError('not-permitted', `the auth webhook answered ${this.kind}: false, so the ${this.source} cannot be sent`);
    }
  }

  /** Waits for the device and its processor. */
  async #ready(): Promise<void> {
    await this.#request;
    await this.#capture?.ready;
  }

  async #throwFailure(): Promise<void> {
    await this.#ready();
    if (this.error) {
      throw this.error;
    }
  }

  #use(source: MediaStreamTrack | undefined): void {
    this.#request = undefined;
    this.#capture?.close();
    this.#capture = source && new Capture(source, {
      original: this.#original,
      processor: this.#processor,
      onChanged: () => this.#changed(),
      onEnded: () => this.#onEnded(),
      onProcessorFailed: (cause) => this.#fail(wrap('processor', `the ${this.source} is off, because its processor failed`, cause)),
      reopen: () => void DeviceTrack.start([this]),
    });
    this.#changed();
  }

  #onEnded(): void {
    if (this.#original) {
      this.#fail(new StarlingError('device-lost', `the track that replaces the ${this.source} has ended: call setTrack() or setDevice()`));
    } else if (this.kind === 'audio') {
      // The next microphone replaces an unplugged one, but another camera would show what the user did not choose to show.
      void DeviceTrack.#open([this]);
    } else {
      this.#fail(new StarlingError('device-lost', 'the camera was disconnected: enable it again to use another one'));
    }
  }

  #fail(error: StarlingError): void {
    update<DeviceTrack>(this, { enabled: false, error });
    this.#use(undefined);
    this.#room.emit('error', error);
  }

  #changed(): void {
    const interrupted = this.enabled && !!this.#capture?.isInterrupted;
    this.#capture?.setEnabled(this.enabled);
    this.setMedia(this.#capture?.output);
    update<DeviceTrack>(this, { available: !!this.media, interrupted, muted: !this.media || !this.enabled || interrupted });
    this.#room.session?.onDeviceChanged();
    this.#room.changed();
  }
}
