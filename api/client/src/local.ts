import { DeviceTrack } from './devices.js';
import { viewerError } from './errors.js';
import type { TrackHost } from './host.js';
import { Participant } from './participant.js';
import { ScreenTrack } from './screen.js';
import type { RoomOptions } from './types.js';
import { update } from './update.js';

/** The user, with the tracks that this client sends. */
export class LocalParticipant extends Participant {
  override readonly camera: DeviceTrack;
  override readonly microphone: DeviceTrack;
  override readonly screen: ScreenTrack;
  readonly #room: TrackHost;
  #devicesStarted = false;

  /** @internal */
  constructor(room: TrackHost, { role = 'sendrecv', camera, microphone }: RoomOptions) {
    super('local');
    this.#room = room;
    this.camera = new DeviceTrack(room, 'camera', camera);
    this.microphone = new DeviceTrack(room, 'microphone', microphone);
    this.screen = new ScreenTrack(room);
    update<Participant>(this, { role });
  }

  /** @internal */
  async startDevices(): Promise<void> {
    const { role, microphone, camera } = this;
    if (role !== 'recvonly') {
      this.#devicesStarted = true;
      await DeviceTrack.start([microphone, camera]);
    } else if (microphone.enabled || camera.enabled) {
      this.#room.emit('error', viewerError('a camera or microphone'));
    }
  }

  /** @internal */
  stopDevices(): void {
    this.#devicesStarted = false;
    for (const track of [this.camera, this.microphone, this.screen]) {
      track.stop();
      track.removeCreatedElements();
    }
  }

  /** @internal */
  setOptions(options: RoomOptions): void {
    if (update<Participant>(this, { role: options.role ?? 'sendrecv' })) {
      this.#room.changed();
      if (this.role === 'recvonly') {
        this.stopDevices();
      }
    }
    for (const source of ['microphone', 'camera'] as const) {
      this[source].setOption(options[source], !!this.#room.session || this.#devicesStarted);
    }
  }
}
