// The clients of scripts/bench/networks, which record time series and can also call each other directly. Runs in browsers and in Node.js.

import { statsOf, withNoise } from './clients.mjs';

export const [COLUMNS, ROWS] = [32, 18];
const BACKGROUND = withNoise(new Uint8Array(COLUMNS * ROWS), COLUMNS * ROWS);

/** The brightness of each cell of the next frame. Only some change, so key frames are larger than other frames, as with a camera. */
export function nextCells(changingCells) {
  return withNoise(BACKGROUND.slice(), changingCells).map((cell) => 96 + cell / 4);
}

/** The engine supplies `connect` as for `clientsOf`, `capture(options)` for the stream to send, `play(track)` and `watchFrames(track, onFrame)`. */
export function measuredClientsOf({ RTCPeerConnection, connect, capture, play, watchFrames }) {
  const clients = new Map();

  function add(link) {
    const client = { observed: { tracks: [] }, frames: [] };
    client.onTrack = ({ track, streams: [{ id }] }) => track.kind === 'video' && watchFrames(track, (width) => client.frames.push({ ms: Date.now(), id, width }));
    clients.set(link, client);
    return client;
  }

  /** Returns the description with one candidate, whose address leads through the emulated links. */
  async function describe(pc, description, address) {
    const port = new Promise((resolve) => {
      pc.onicecandidate = ({ candidate }) => / 1 udp \d+ (?!127\.)[^\s:]+ /i.test(candidate?.candidate) && resolve(candidate.candidate.split(' ')[5]);
    });
    await pc.setLocalDescription(description);
    return { type: description.type, sdp: description.sdp.replace('a=mid:', `a=candidate:1 1 udp 1 ${address} ${await port} typ host\r\na=mid:`) };
  }

  async function sample({ connection: { id, pc }, observed, frames }) {
    const isOpen = pc && pc.signalingState !== 'closed';
    // A pending getStats() never settles once the peer connection is closed.
    const stats = isOpen ? await Promise.race([statsOf(pc), new Promise((resolve) => { setTimeout(resolve, 1000, []); })]) : [];
    return {
      id,
      ended: observed.ended,
      ice: pc?.iceConnectionState,
      offers: observed.offers,
      frames: frames.splice(0),
      played: isOpen ? pc.getReceivers().flatMap((one) => (one.track.kind === 'audio' ? one.getSynchronizationSources() : []))[0] : undefined,
      stats: stats.filter(({ type, nominated }) => nominated || ['inbound-rtp', 'outbound-rtp', 'media-source'].includes(type)),
    };
  }

  return {
    async joinMeasured(options) {
      const client = add(options.link);
      const stream = options.connect.role === 'recvonly' ? undefined : await capture(options);
      client.connection = await connect({ ...options, stream, onTrack: client.onTrack }, client.observed);
    },

    async callDirectly({ sender, viewer, ...options }) {
      const [from, to] = [sender, viewer].map(({ link }) => {
        const [client, pc] = [add(link), new RTCPeerConnection({ bundlePolicy: 'max-bundle', sdpSemantics: 'unified-plan' })];
        client.connection = { pc };
        pc.ontrack = (event) => { play(event.track); client.onTrack(event); };
        return pc;
      });
      const stream = await capture(options);
      stream.getTracks().forEach((track) => from.addTrack(track, stream));
      await to.setRemoteDescription(await describe(from, await from.createOffer(), sender.address));
      const { type, sdp } = await describe(to, await to.createAnswer(), viewer.address);
      await from.setRemoteDescription({ type, sdp: sdp.replace(/^m=video.*\r\nc=.*\r\n/m, `$&b=TIAS:${options.video?.kbps * 1000}\r\n`) });
    },

    /** Returns the state of each client, by its link. */
    async sample() {
      return Object.fromEntries(await Promise.all([...clients].map(async ([link, client]) => [link, await sample(client)])));
    },
  };
}
