import type { StarlingError } from './errors.js';
import type { Link } from './link.js';
import type { RoomModel } from './model.js';
import type { Participant } from './participant.js';
import type { Rights } from './rights.js';
import type { ScreenOptions } from './types.js';

/** What local tracks need of the session. */
export interface Uplink {
  readonly rights: Rights;
  readonly link: Pick<Link, 'token'>;
  readonly screenOptions: ScreenOptions;
  share(stream: MediaStream, onEnded: (error: StarlingError) => void): Pick<Link, 'close'>;
  onDeviceChanged(): void;
}

/** What local tracks need of the room. */
export interface TrackHost extends Pick<RoomModel, 'emit' | 'changed' | 'waiting'> {
  readonly local: Pick<Participant, 'role'>;
  readonly session: Uplink | undefined;
}
