import * as e2ee from '../../src/main/pages/shared/e2ee.js';

export { type ErrorCode, StarlingError } from './errors.js';
export type { DeviceTrack } from './devices.js';
export { watchLevel } from './level.js';
export type { LocalParticipant } from './local.js';
export type { Attributes, Participant, Permissions, Quality, Role } from './participant.js';
export { Room } from './room.js';
export type { ScreenTrack } from './screen.js';
export { type IncomingStream, receiveStreams } from './stream-receiver.js';
export { type StreamOptions, type StreamResult, sendStream } from './stream-sender.js';
export type { Kind, Source, Track } from './track.js';
export type { Guest, Message, Processor, RoomEvents, RoomOptions, RoomState, ScreenOptions, SendOptions } from './types.js';

/** Whether this browser and page support end-to-end encryption. */
export const canEncrypt: boolean = e2ee.isSupported;
/** Returns a new secret for the option `encryption`. */
export const randomSecret: () => string = e2ee.randomSecret;
