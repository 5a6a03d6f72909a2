import { StarlingError } from './errors.js';
import type { RoomOptions } from './types.js';

/** Options that are read whenever they are needed. */
export const LIVE_OPTIONS = ['token', 'authMetadata', 'adaptive', 'maxOfflineMs', 'screen'];
/** Options that need a new join. Starting one unasked would never end for a value that differs in each render, such as a time. */
export const JOIN_OPTIONS = ['name', 'metadata', 'label', 'spotlight', 'nodesPath', 'videoCodec', 'videoBitRate', 'audioBitRate'];

const invalid = (name: string, value: unknown, expected: string) => new StarlingError('invalid-call', `${name}: ${JSON.stringify(value)} (expected: ${expected})`);

export function checkBitRate(name: string, value: number | undefined, min = 1, max = 50_000): void {
  if (value !== undefined && !(Number.isInteger(value) && value >= min && value <= max)) {
    throw invalid(name, value, `${min} to ${max} kbit/s`);
  }
}

export function checkOptions({ url, channel, role = 'sendrecv', videoCodec, videoBitRate, audioBitRate }: RoomOptions): void {
  if (!url?.length || ![url].flat().every((each) => /^wss?:\/\//.test(each))) {
    throw invalid('url', url, 'wss://HOST/signaling');
  }
  if (typeof channel !== 'string' || channel === '') {
    throw invalid('channel', channel, 'a name');
  }
  if (!['sendrecv', 'sendonly', 'recvonly'].includes(role)) {
    throw invalid('role', role, 'sendrecv, sendonly or recvonly');
  }
  if (videoCodec !== undefined && !['VP8', 'VP9', 'AV1', 'H264', 'H265'].includes(videoCodec)) {
    throw invalid('videoCodec', videoCodec, 'VP8, VP9, AV1, H264 or H265');
  }
  checkBitRate('videoBitRate', videoBitRate);
  checkBitRate('audioBitRate', audioBitRate, 6, 510);
  if (!globalThis.RTCPeerConnection) {
    throw new StarlingError('unsupported', 'WebRTC is not available (expected: a browser)');
  }
  if (videoCodec && role !== 'recvonly' && !RTCRtpSender.getCapabilities('video')?.codecs.some(({ mimeType }) => mimeType === `video/${videoCodec}`)) {
    throw new StarlingError('unsupported', `this browser cannot send ${videoCodec}: choose another videoCodec`);
  }
}
