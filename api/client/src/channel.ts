import type { RoomModel } from './model.js';
import type { GuestDescription, Notify } from './notify.js';
import { isSame } from './update.js';

/** Follows the channel's lock, recording indicator, waiting room and state. */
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
    this.setGuests(false, []);
  }

  setGuests(waitingRoomEnabled: boolean, listed: GuestDescription[]): void {
    const room = this.#room;
    const guests = listed.map(({ client_id: clientId, connection_id: connectionId, name, since }) => ({ clientId, connectionId, name, since }));
    room.set({ waitingRoomEnabled });
    if (!isSame(guests, room.guests)) {
      room.set({ guests });
      room.emit('guestsChanged', guests);
    }
  }

  onNotify(event: Notify): void {
    const room = this.#room;
    switch (event.event_type) {
      case 'lock.changed':
        room.set({ locked: event.locked });
        break;
      case 'waiting_room.changed':
        this.setGuests(event.enabled, event.guests);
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
