// The clients of one engine in the client matrix, and their measurements. Runs in browsers and in Node.js.

let seed = 1;

/** Overwrites the first `count` bytes with pseudo-random values. */
export function withNoise(bytes, count) {
  for (let i = 0; i < count; i++) {
    seed = seed * 48_271 % 0x7fff_ffff;
    bytes[i] = seed % 256;
  }
  return bytes;
}

/** Maps the SSRCs of an offer to the connection ids of their senders. */
function sendersBySsrc(sections) {
  return new Map(sections.flatMap((section) => {
    const sender = section.match(/^a=msid:(\S+)/m)?.[1];
    return [...section.matchAll(/^a=ssrc:(\d+)/gm)].map(([, ssrc]) => [Number(ssrc), sender]);
  }));
}

/** Adds what was decoded since the last call to `client.received`. The engine's own counters restart with each new SSRC or decoder. */
function countDecoded(client, stats, senders) {
  for (const stream of stats.filter(({ type, ssrc }) => type === 'inbound-rtp' && senders.has(ssrc))) {
    const total = client.received[senders.get(stream.ssrc)] ??= { frames: 0, samples: 0, energy: 0 };
    const counters = stream.kind === 'video'
      ? { frames: stream.framesDecoded }
      : { samples: stream.totalSamplesReceived - stream.concealedSamples, energy: stream.totalAudioEnergy };
    for (const [name, value] of Object.entries(counters)) {
      total[name] += Math.max(0, (value || 0) - (client.counters[stream.ssrc]?.[name] || 0));
    }
    client.counters[stream.ssrc] = counters;
    total.width = stream.frameWidth ?? total.width;
  }
}

function selectedPath(stats) {
  const byId = (wanted) => stats.find(({ id }) => id === wanted);
  const pair = byId(stats.find(({ type }) => type === 'transport')?.selectedCandidatePairId) ?? stats.find(({ selected }) => selected);
  const local = byId(pair?.localCandidateId);
  return { local: local?.relatedAddress ?? local?.address, turn: local?.relayProtocol, remote: byId(pair?.remoteCandidateId)?.address };
}

/** Returns the W3C statistics of a peer connection as an array. */
export async function statsOf(pc) {
  return [...(await pc.getStats()).values()];
}

/**
 * Returns the methods that the tests call.
 *
 * `connect(options, observed)` resolves to `{ id, pc, leave, ended }`, where `ended` is a promise.
 * It writes what an application would see into `observed`: `ended` (the
 * reason), `switched` (to data channel signaling) and `tracks` (the ids from all track events).
 */
export function clientsOf(connect) {
  const clients = new Map();
  return {
    async join(options) {
      const observed = { tracks: [], switched: false };
      const connection = await connect(options, observed);
      clients.set(connection.id, { ...connection, observed, received: {}, counters: {} });
      return connection.id;
    },

    async report({ id, afterMillis, detailed }) {
      await new Promise((resolve) => setTimeout(resolve, afterMillis));
      const client = clients.get(id);
      const { pc, observed, received } = client;
      // A pending getStats() never settles once the peer connection is closed.
      const stats = pc.signalingState === 'closed' ? [] : await Promise.race([statsOf(pc), client.ended]);
      if (observed.ended || pc.signalingState === 'closed') {
        return { ended: 'peer connection closed', ...observed };
      }
      const { sdp } = pc.remoteDescription;
      const sections = sdp.split(/^m=/m).slice(1);
      const senders = sendersBySsrc(sections);
      countDecoded(client, stats, senders);
      const inbound = stats.filter(({ type, ssrc }) => type === 'inbound-rtp' && senders.has(ssrc));
      return {
        streams: detailed && Object.fromEntries(inbound.map((stream) => [`${senders.get(stream.ssrc)} ${stream.kind}`, stream])),
        ssrcs: [...senders].filter(([, sender]) => sender).map(([ssrc]) => ssrc),
        ...observed, received, ice: pc.iceConnectionState, ufrag: sdp.match(/^a=ice-ufrag:(\S+)/m)[1], path: selectedPath(stats), sections: sections.length,
      };
    },

    /** Sends only this simulcast encoding. */
    async sendOnly({ id, rid }) {
      const sender = clients.get(id).pc.getSenders().find(({ track }) => track?.kind === 'video');
      const parameters = sender.getParameters();
      parameters.encodings.forEach((encoding) => { encoding.active = encoding.rid === rid; });
      await sender.setParameters(parameters);
    },

    async leave({ id }) {
      await clients.get(id).leave();
      clients.delete(id);
    },
  };
}
