import { Emitter } from './emitter.js';
import type { StarlingError } from './errors.js';
import type { Participant } from './participant.js';
import type { Guest, RoomEvents, RoomState } from './types.js';
import { update } from './update.js';

/** The properties and events of a room. The parts of a session write to it, and need not know `Room`. */
export class RoomModel extends Emitter<RoomEvents> {
  readonly state: RoomState = 'idle';
  /** This client is in a waiting room. The state is then `joining` or `reconnecting`. */
  readonly waiting: boolean = false;
  /** The option `channel`, until a transfer sends the client to another one. */
  readonly channel: string = '';
  /** Why the last join failed or the call ended. */
  readonly error: StarlingError | undefined;
  /** The remote participants. It is a new array whenever one of them has changed. */
  readonly participants: readonly Participant[] = [];
  readonly channelState: Readonly<Record<string, unknown>> = {};
  readonly locked: boolean = false;
  /** Known only to moderators. */
  readonly waitingRoomEnabled: boolean = false;
  /** Those who wait, oldest first. Known only to moderators. */
  readonly guests: readonly Guest[] = [];
  readonly recording: boolean = false;
  /** Whether the node carries messages. */
  readonly canSend: boolean = false;
  /** The browser needs a click before it plays some audio or video, or before it uses the selected speaker. */
  readonly audioBlocked: boolean = false;
  /** The id of the output device; empty for the default one. */
  readonly speaker: string = '';
  #changePending = false;

  /** @internal */
  set(fields: Partial<RoomModel>): boolean {
    if (fields.state && fields.state !== this.state) {
      this.emit('stateChanged', fields.state);
    }
    const changed = update<RoomModel>(this, fields);
    if (changed) {
      this.changed();
    }
    return changed;
  }

  /** @internal */
  changed(): void {
    if (!this.#changePending) {
      this.#changePending = true;
      queueMicrotask(() => {
        this.#changePending = false;
        this.emit('change', undefined);
      });
    }
  }
}
