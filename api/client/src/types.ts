import type { StarlingError } from './errors.js';
import type { Participant, Role } from './participant.js';
import type { Track } from './track.js';

/**
 * Returns the track to show and send in place of `track`. It is called again for each device that is opened.
 * `signal` is aborted when this run must stop, but never before the function has returned. `fail` reports a later failure, which turns the track off.
 */
export type Processor = (track: MediaStreamTrack, run: { signal: AbortSignal; fail(cause: unknown): void }) => MediaStreamTrack | Promise<MediaStreamTrack>;

export interface ScreenOptions {
  /** For `getDisplayMedia`. Each field replaces its default. */
  capture?: DisplayMediaStreamOptions & Record<string, unknown>;
  /** Default: `detail`, which keeps text sharp. `motion` keeps the frame rate. */
  contentHint?: 'detail' | 'text' | 'motion';
  /** In kbit/s. */
  bitRate?: number;
}

export interface RoomOptions {
  /** Signaling URLs. The client discovers the cluster's other nodes by itself. */
  url: string | string[];
  channel: string;
  /** Sent as `metadata.access_token`. A function is called for each connection attempt. */
  token?: string | (() => string | Promise<string>);
  /** Further fields of `metadata` in `connect`. The auth webhook gets them, and other participants do not. */
  authMetadata?: Record<string, unknown>;
  /** The token's `name` overrides it. */
  name?: string;
  /** Random by default. The token's `sub` overrides it. */
  clientId?: string;
  /** For the other participants. `name`, `person`, `screen` and `starling_instance` are reserved, and `access_token` and `signaling_key` are removed. */
  metadata?: Record<string, unknown>;
  /** Default: `sendrecv`. */
  role?: Role;
  /** `false` starts with the device off. */
  camera?: boolean | MediaTrackConstraints;
  microphone?: boolean | MediaTrackConstraints;
  /** Of the camera and the screen. Default: `VP8`. */
  videoCodec?: 'VP8' | 'VP9' | 'AV1' | 'H264' | 'H265';
  /** In kbit/s, for all encodings of the camera together. Default: 2500. */
  videoBitRate?: number;
  /** In kbit/s. */
  audioBitRate?: number;
  /** Applies to the next screen share. */
  screen?: ScreenOptions;
  /** `false` receives all video in full. */
  adaptive?: boolean;
  /** The first participant decides for the channel. */
  spotlight?: boolean;
  encryption?: { secret: string };
  /** The data channel for messages. Default: `#messages`. */
  label?: string;
  /** After a longer outage or sleep, the room ends instead of going live again. Default: two minutes. */
  maxOfflineMs?: number;
  /** From the event `ticket`, to keep a guest's client id and an expired invitation across a reload. */
  ticket?: string;
  /** The list of nodes, relative to a signaling URL. Default: `nodes.json`. */
  nodesPath?: string;
}

export type RoomState = 'idle' | 'joining' | 'connected' | 'reconnecting';

/** A client in the waiting room. */
export interface Guest {
  readonly clientId: string;
  readonly connectionId: string;
  /** Empty if there is none. Never use it as HTML. */
  readonly name: string;
  /** When it began to wait, in RFC 3339. */
  readonly since: string;
}

export interface SendOptions {
  /** Only these participants get the message. Default: all. */
  to?: readonly Pick<Participant, 'connectionId'>[];
  /** Up to 100 bytes. Those that begin with `starling:` are reserved. */
  topic?: string;
}

export interface Message {
  /** Undefined if the sender is hidden, has left or has not been announced yet. */
  from: Participant | undefined;
  connectionId: string;
  data: Uint8Array;
  /** `data` as UTF-8. Never use it as HTML. */
  text: string;
  /** Empty if it has none. */
  topic: string;
  /** It was sent with the option `to`. */
  isPrivate: boolean;
}

export interface RoomEvents {
  /** A property of the room, a participant or a track has changed. */
  change: undefined;
  stateChanged: RoomState;
  /** This client has begun or ceased to wait in a waiting room. */
  waitingChanged: boolean;
  /** For moderators. */
  guestsChanged: readonly Guest[];
  /** The client was sent to this channel, and is `reconnecting` until it has arrived. */
  transferred: string;
  /** The call has ended after a successful `join()`, and not by `leave()`. */
  ended: StarlingError;
  /** A device, a processor, the screen share or encryption has failed, or a changed option was refused. The call continues. */
  error: StarlingError;
  /** Also for those who were there first. */
  participantJoined: Participant;
  participantChanged: Participant;
  participantLeft: Participant;
  trackAdded: { track: Track; participant: Participant };
  trackRemoved: { track: Track; participant: Participant };
  message: Message;
  /** @internal A message with a reserved topic. */
  reserved: Omit<Message, 'text' | 'from'>;
  channelStateChanged: Readonly<Record<string, unknown>>;
  /** A moderator has turned off this local track. */
  moderated: Track;
  /** The browser needs a click or `startAudio()` before it plays audio or video. */
  audioBlocked: undefined;
  /** For the option `channel`, and never for a channel that the client was sent to. */
  ticket: string;
  /** Each notify event of the server, including those that this version does not know. */
  notify: { event_type: string; [field: string]: unknown };
}
