import type { RoomModel } from './model.js';
import type { Notify } from './notify.js';

/** Follows the channel's lock, recording indicator and state. */
export class Channel {
  readonly #room: RoomModel;
  #stateVersion = 0;

  constructor(room: RoomModel) {
    this.#room = room;
  }

  /** For a new connection. Events follow for whatever differs from these defaults. */
  reset(): void {
    this.#stateVersion = 0;
    this.#room.set({ locked: false, recording: false, channelState: {} });
  }

  onNotify(event: Notify): void {
    const room = this.#room;
    switch (event.event_type) {
      case 'lock.changed':
        room.set({ locked: event.locked });
        break;
      case 'recording.started':
      case 'recording.stopped':
        room.set({ recording: event.event_type === 'recording.started' });
        break;
      case 'channel_state.changed':
        // A migration can repeat or reorder these.
        if (event.version > this.#stateVersion) {
          this.#stateVersion = event.version;
          room.set({ channelState: event.state });
          room.emit('channelStateChanged', event.state);
        }
        break;
    }
  }
}
