// The far end of data channels that the server opens and on which it sends back whatever comes. Runs in a browser's page, and in
// Node.js with a library that brings RTCPeerConnection.

let connection = null;
let channels = new Map();

/** Answers an offer; the channels it leads to are looked after from then on. */
export async function answer({ sdp, configuration }) {
  connection = new RTCPeerConnection(configuration);
  channels = new Map();
  connection.ondatachannel = ({ channel }) => channels.set(channel.label, new Channel(channel));
  return answerAnew({ sdp });
}

/** Answers one more offer. */
export async function answerAnew({ sdp }) {
  await connection.setRemoteDescription({ type: 'offer', sdp });
  await connection.setLocalDescription(await connection.createAnswer());
  return connection.localDescription.sdp;
}

/** Waits until a browser has chosen such a way: `relay` or `direct`, and the protocol. */
export async function goesBy({ way, milliseconds }) {
  const end = performance.now() + milliseconds;
  for (;;) {
    const report = await connection.getStats();
    const stats = [...report.values()];
    const pair = report.get(stats.find((s) => s.type === 'transport')?.selectedCandidatePairId) ?? stats.find((s) => s.selected);
    const from = pair && report.get(pair.localCandidateId);
    const present = from && (from.relayProtocol ? `relay ${from.relayProtocol}` : `direct ${from.protocol}`);
    if (present === way) {
      return;
    }
    if (performance.now() > end) {
      throw new Error(`not by ${way}, but by ${present}\n${JSON.stringify(stats.filter((s) => s.type.includes('candidate')))}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/**
 * Sends first some messages of given sizes, then many in a burst, on all channels at the same time or on one after the other. Fails
 * unless all come back as they were; of those on an unreliable channel some may be missing if the network is bad.
 */
export async function exchange({ count, together, sizes, burst, largest, milliseconds, losses }) {
  const end = performance.now() + milliseconds;
  await until(() => channels.size === count && [...channels.values()].every((c) => c.channel.readyState === 'open'), end, () => 'open');
  const all = [...channels.values()];
  const random = numbers(burst);
  // No size twice, so that it tells messages apart that come in another order.
  const mixed = Array.from({ length: burst }, (_, i) => 2 + Math.floor((i * largest) / burst)).sort(() => random() - 0.5);
  for (const next of [sizes, mixed]) {
    for (const busy of together ? [all] : all.map((c) => [c])) {
      busy.forEach((c) => c.send(next));
      await Promise.all(busy.filter((c) => !c.loose || !losses).map((c) => c.untilBack(end)));
      busy.forEach((c) => c.check());
    }
  }
  return all.map(({ channel: c }) => `${c.label} ${c.ordered} ${c.maxRetransmits}`).sort();
}

/** What each channel has told of itself, once all are closed. */
export async function closed({ milliseconds }) {
  const all = [...channels.values()];
  await until(() => all.every((c) => c.events.includes('close')), performance.now() + milliseconds, () => 'closed');
  connection.close();
  return all.map((c) => `${c.channel.label}: ${c.events.join()}`).sort();
}

class Channel {
  constructor(channel) {
    this.channel = channel;
    this.loose = channel.label === 'loose';
    this.events = [];
    this.sent = [];
    this.received = [];
    channel.binaryType = 'arraybuffer';
    channel.onmessage = ({ data }) => this.received.push(typeof data === 'string' ? data : new Uint8Array(data));
    channel.onerror = ({ error }) => this.events.push(`error ${error?.message}`);
    channel.onclose = () => this.events.push('close');
  }

  send(sizes) {
    const random = numbers(sizes.length);
    const next = sizes.map((size) => (this.channel.label === 'text' ? text(size, random) : binary(size, random)));
    this.sent.push(...next);
    next.forEach((message) => this.channel.send(message));
  }

  async untilBack(end) {
    await until(() => this.received.length >= this.sent.length, end, () => `${this.channel.label}: ${this.received.length} of ${this.sent.length}`);
  }

  check() {
    for (const message of this.received.splice(0)) {
      const sent = this.loose ? this.sent.findIndex((other) => other.length === message.length) : 0;
      if (!equal(this.sent[sent], message)) {
        throw new Error(`${this.channel.label}: ${message.length} came back where ${this.sent[sent]?.length} was expected`);
      }
      this.sent.splice(sent, 1);
    }
  }
}

/** Text of so many bytes in UTF-8, most of its characters with three. */
function text(size, random) {
  const long = Array.from({ length: Math.floor(size / 3) }, () => String.fromCharCode(0x4e00 + Math.floor(random() * 5000)));
  return 'x'.repeat(size % 3) + long.join('');
}

function binary(size, random) {
  return Uint8Array.from({ length: size }, () => Math.floor(random() * 256));
}

function equal(sent, received) {
  if (typeof sent === 'string' || typeof received === 'string') {
    return sent === received;
  }
  return sent?.length === received.length && sent.every((b, i) => b === received[i]);
}

/** The same numbers each time, from 0 to 1 (a linear congruential generator). */
function numbers(seed) {
  let state = seed;
  return () => {
    state = (state * 1_664_525 + 1_013_904_223) % 2 ** 32;
    return state / 2 ** 32;
  };
}

async function until(condition, end, what) {
  while (!condition()) {
    if (performance.now() > end) {
      const states = [...channels.values()].map(({ channel: c, events }) => `${c.label} ${c.readyState} ${events}`);
      throw new Error(`too late: ${what()}; ${connection.connectionState}; ${states.join('; ')}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}
