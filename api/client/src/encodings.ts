// The simulcast encodings that this client sends.

import type { ScreenOptions } from './types.js';

const SCREEN_KBPS = 1500;
/** Browsers omit the third encoding of smaller video. */
const PIXELS_FOR_THREE = 960 * 540;

/** The SDK refuses simulcast without this extension. */
export const canSimulcast = () => RTCRtpSender.getCapabilities?.('video')?.headerExtensions.some(({ uri }) => uri.endsWith('repaired-rtp-stream-id')) ?? false;

export interface Audience {
  participants: number;
  /** The number of cameras if a receiver cannot ask for smaller video, and 0 otherwise. */
  camerasInFull: number;
}

type Use = Audience & { screen: ScreenOptions | undefined; spotlight: boolean; codec: string | undefined };

/** From r0 upwards. */
function activeEncodings({ width = 640, height = 360 }: MediaTrackSettings, { screen, spotlight, participants, camerasInFull }: Use): RTCRtpEncodingParameters[] {
  if (screen) {
    // Text must stay readable whichever rid a receiver gets.
    return [{ maxBitrate: 1000 * (screen.bitRate ?? SCREEN_KBPS) }];
  }
  if (spotlight) {
    const [lines, maxFramerate] = participants > 25 ? [90, 8] : participants > 6 ? [180, 15] : [360, 30];
    return [{ scaleResolutionDownBy: Math.max(2, Math.round(Math.min(width, height) / lines)), maxFramerate }, {}];
  }
  const count = camerasInFull > 12 ? 1 : camerasInFull > 4 ? 2 : 3;
  return (width * height >= PIXELS_FOR_THREE ? [4, 2, 1] : [2, 1]).slice(0, count).map((scaleResolutionDownBy) => ({ scaleResolutionDownBy }));
}

/** @param offered the SDK's copy, which it applies again at each re-offer */
export async function applyEncodings(sender: RTCRtpSender, offered: RTCRtpEncodingParameters[], use: Use): Promise<void> {
  const parameters = sender.getParameters();
  if (parameters.encodings.length < 2 || !sender.track) {
    return;
  }
  const active = activeEncodings(sender.track.getSettings(), use);
  // Temporal layers turn freezes into a lower frame rate. Only Chromium is certain to support the mode, and not for hardware codecs.
  const layers = !use.screen && !use.codec?.startsWith('H26') && 'userAgentData' in navigator && { scalabilityMode: 'L1T3' };
  const before = JSON.stringify(parameters.encodings);
  parameters.encodings.forEach((encoding, i) => {
    const change = { scaleResolutionDownBy: 1, ...layers, ...active[i], active: i < active.length };
    Object.assign(encoding, change);
    Object.assign(offered[i] ?? {}, change);
  });
  if (JSON.stringify(parameters.encodings) !== before) {
    await sender.setParameters(parameters);
  }
}
