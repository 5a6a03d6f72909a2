// The notify events that this client reads (docs/signaling.md).

import type { Attributes, Permissions, Role } from './participant.js';
import type { Kind } from './track.js';

/** Other clients can put any JSON here. */
type Metadata = { person?: unknown; screen?: unknown; starling_instance?: unknown; starling_e2ee?: unknown } | null;

export interface Description {
  connection_id: string;
  client_id?: string;
  role?: Role;
  video?: boolean;
  metadata?: Metadata;
  authn_metadata?: Metadata;
  authz_metadata?: unknown;
}

export interface Activity {
  unstable_level?: number;
  audio_muted?: boolean;
  video_muted?: boolean;
  encodings?: { rid: string; height: number }[];
}

export interface GuestDescription {
  client_id: string;
  connection_id: string;
  name: string;
  since: string;
}

type About = { connection_id: string };

export type Notify =
  | { event_type: 'connection.created'; data?: Description[] } & Description
  | { event_type: 'connection.destroyed' | 'spotlight.focused' | 'spotlight.unfocused' } & About
  | { event_type: 'mute.changed'; kind: Kind; muted: boolean } & About
  | { event_type: 'rights.changed'; rights: Permissions } & About
  | { event_type: 'track.refused'; source_connection_id: string; kind: Kind }
  | { event_type: 'activity.changed'; initial?: boolean; speakers?: string[]; connections?: (Activity & About)[]; paused_video?: About[]; attributes?: ({ attributes: Attributes } & About)[] }
  | { event_type: 'network.status'; unstable_level: number }
  | { event_type: 'lock.changed'; locked: boolean }
  | { event_type: 'waiting_room.changed'; enabled: boolean; guests: GuestDescription[] }
  | { event_type: 'recording.started' | 'recording.stopped' }
  | { event_type: 'channel_state.changed'; version: number; state: Record<string, unknown> };
