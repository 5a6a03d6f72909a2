// How large the simulcast encodings of one's own picture are. The more people there are, the less room each has on the others' screens.

const SCREEN_BIT_RATE = 1_500_000;

/** Browsers leave out the third encoding of a smaller picture. */
const ROOM_FOR_THREE = 960 * 540;

/** The SDK refuses to ask for simulcast without it. */
export const canSimulcast = globalThis.RTCRtpSender?.getCapabilities?.('video')?.headerExtensions
  .some(({ uri }) => uri.endsWith('repaired-rtp-stream-id')) ?? false;

/** Temporal layers give a viewer with low bandwidth a lower frame rate instead of freezes. Only Chromium is certain to have the mode. */
const LAYERS = globalThis.navigator?.userAgentData ? { scalabilityMode: 'L1T3' } : {};

/** For r0, r1 and r2; one that is missing is not sent. */
function wanted({ width = 640, height = 360 }, { people, spotlight, screen }) {
  if (screen) {
    // With spotlight nobody gets more than r0 of who does not speak.
    return [{ scaleResolutionDownBy: 1, maxBitrate: SCREEN_BIT_RATE }];
  }
  if (spotlight) {
    const [lines, maxFramerate] = people > 25 ? [90, 8] : people > 6 ? [180, 15] : [360, 30];
    return [{ scaleResolutionDownBy: Math.max(2, Math.round(Math.min(width, height) / lines)), maxFramerate }, { scaleResolutionDownBy: 1 }];
  }
  const scales = width * height >= ROOM_FOR_THREE ? [4, 2, 1] : [2, 1];
  const count = people > 12 ? 1 : people > 4 ? 2 : 3;
  return scales.slice(0, count).map((scaleResolutionDownBy) => ({ scaleResolutionDownBy }));
}

/** @param facts `people`, `spotlight`, and whether it is a `screen` */
export async function adapt(connection, sender, facts) {
  const parameters = sender.getParameters();
  if (parameters.encodings.length < 2 || !sender.track) {
    return;
  }
  const sizes = wanted(sender.track.getSettings(), facts);
  const changes = parameters.encodings.map((encoding, i) => ({
    scaleResolutionDownBy: 1, ...(!facts.screen && LAYERS), ...sizes[i], active: i < sizes.length,
  }));
  // The SDK sets its own again with each re-offer.
  changes.forEach((change, i) => Object.assign(connection.encodings[i] ?? {}, change));
  if (changes.some((change, i) => Object.entries(change).some(([name, value]) => parameters.encodings[i][name] !== value))) {
    changes.forEach((change, i) => Object.assign(parameters.encodings[i], change));
    await sender.setParameters(parameters);
  }
}
