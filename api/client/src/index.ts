import * as e2ee from '../../src/main/pages/shared/e2ee.js';

export { type ErrorCode, StarlingError } from './errors.js';
export type { DeviceTrack } from './devices.js';
export type { LocalParticipant, Participant, Permissions, Quality, Role } from './participant.js';
export { Room } from './room.js';
export type { ScreenTrack } from './screen.js';
export type { Kind, Source, Track } from './track.js';
export type { Message, RoomEvents, RoomOptions, RoomState } from './types.js';

/** Whether this browser and page support end-to-end encryption. */
export const canEncrypt: boolean = e2ee.isSupported;
/** Returns a new secret for the option `encryption`. */
export const randomSecret: () => string = e2ee.randomSecret;
