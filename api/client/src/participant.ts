import { Track } from './track.js';

/** `lost`: nothing arrives from the participant. */
export type Quality = 'unknown' | 'good' | 'fair' | 'poor' | 'lost';

export type Role = 'sendrecv' | 'sendonly' | 'recvonly';

export interface Permissions {
  send_audio?: boolean;
  send_video?: boolean;
  send_messages?: boolean;
  moderate?: boolean;
}

export type Attributes = Readonly<Record<string, string>>;

export const NO_ATTRIBUTES: Attributes = Object.freeze({});

export const DEFAULT_PERMISSIONS: Permissions = Object.freeze({ send_audio: true, send_video: true, send_messages: true, moderate: false });

/** One client in the channel, with all its connections. */
export class Participant {
  /** Unique in the room, and the same after a reconnection. */
  readonly id: string;
  /** For moderation and the API. Two devices of one user can share it. */
  readonly clientId: string = '';
  /** Changes with each reconnection. */
  readonly connectionId: string = '';
  /** How many of a remote participant's connections the server lists, including a screen share and one that seems replaced. */
  readonly connectionCount: number = 1;
  readonly role: Role = 'sendrecv';
  /** Empty if there is none. Never use it as HTML. */
  readonly name: string = '';
  readonly metadata: unknown;
  /** What it has set by `setAttributes`. Never use them as HTML. */
  readonly attributes: Attributes = NO_ATTRIBUTES;
  readonly speaking: boolean = false;
  readonly quality: Quality = 'unknown';
  /** Has the spotlight's focus. */
  readonly focused: boolean = false;
  readonly permissions: Readonly<Permissions> = DEFAULT_PERMISSIONS;
  /** The participant has another encryption secret, or only one side encrypts. */
  readonly keyMismatch: boolean = false;
  /** @internal When `speaking` last changed. */
  speakingChangedMs = 0;
  readonly camera = new Track('camera', true);
  readonly microphone = new Track('microphone', true);
  readonly screen = new Track('screen', true);
  readonly screenAudio = new Track('screenAudio', true);

  /** @internal */
  constructor(id: string) {
    this.id = id;
  }

  get tracks(): Track[] {
    return [this.camera, this.microphone, this.screen, this.screenAudio];
  }
}
