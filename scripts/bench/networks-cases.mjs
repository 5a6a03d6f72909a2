// The cases of `networks`: what happens to which leg of which call.

/** `shape(value, second)` is the leg's state while the event lasts. An event without `seconds` lasts the whole call. */
export const EVENTS = {
  dip: { value: 100, seconds: 10, help: 'bandwidth falls to N kbit/s', shape: (kbps) => ({ kbps }) },
  loss: { value: 10, max: 100, seconds: 15, help: 'N % random loss', shape: (percent) => ({ loss: percent / 100 }) },
  burst: { value: 10, max: 75, seconds: 15, help: 'N % loss in bursts of three packets', shape: (percent) => ({ loss: percent / 100, burst: 3 }) },
  bloat: { value: 300, seconds: 15, help: 'N kbit/s behind a queue of 2 s', shape: (kbps) => ({ kbps, queue_ms: 2000 }) },
  outage: { seconds: 4, help: 'no packets in either direction', bothWays: true, shape: () => ({ loss: 1 }) },
  flap: { value: 100, seconds: 22, help: 'N kbit/s in 2 of every 4 s', shape: (kbps, second) => (second % 4 < 2 ? { kbps } : {}) },
  tcp: { value: 1500, seconds: 15, help: 'a TCP transfer (CUBIC) shares N kbit/s and a queue of 200 ms', shape: (kbps) => ({ kbps, queue_ms: 200 }) },
  address: { seconds: 0, help: 'the client\'s own address changes' },
  nat: { seconds: 0, help: 'the address of the client\'s NAT changes' },
  limit: { value: 400, help: 'N kbit/s', shape: (kbps) => ({ kbps }) },
  rtt: { value: 200, help: 'an RTT of N ms', bothWays: true, shape: (ms) => ({ delay_ms: ms / 2 }) },
};

const SMALL = { width: 320, height: 180, fps: 15, kbps: 500, changingCells: 192 }, LARGE = { ...SMALL, width: 640, height: 360, kbps: 700 };
/** 550 kbit/s just carry three of its smallest encoding, with audio. */
const CALM = { ...LARGE, changingCells: 16 };
export const CALLS = {
  audio: { help: 'a sender and a viewer, audio only' },
  video: { help: 'the same with VP8 at 320x180, 15 frames/s and 500 kbit/s', video: SMALL },
  simulcast: { help: 'the same with simulcast: 160x90 and 320x180, at 700 kbit/s together', video: LARGE, simulcast: true },
  encrypted: { help: 'simulcast with e2ee.js', video: LARGE, simulcast: true, secret: 'the secret of the benchmark' },
  audience: { help: 'video, with a second viewer on a good network', video: SMALL, viewers: 2 },
  meeting: { help: 'what one of four receives: three simulcast senders with little motion; also with a second viewer', video: CALM, simulcast: true, senders: 3, viewers: 2 },
};

const GOOD = { delay_ms: 25, kbps: 5000 };

export function oneOf(what, name, names) {
  if (!names.includes(name)) throw new Error(`${what} "${name ?? ''}" (expected: ${names.join(', ')})`);
  return name;
}

function parseEvent(text) {
  const [, name = text, value, seconds] = /^(\w+)(?:=(\d+))?(?:@(\d{1,3}))?$/.exec(text) ?? [];
  const event = { name, max: 10_000, ...EVENTS[oneOf('event', name, Object.keys(EVENTS))] };
  if (value && !(event.value && value >= 1 && value <= event.max)) throw new Error(`${text} (expected: ${event.value ? `1 to ${event.max}` : 'no value'})`);
  return { ...event, ...value && { value: Number(value) }, ...seconds && { seconds: Number(seconds) } };
}

export function parseCase(name) {
  const [list, leg, ...call] = name.split(':'), events = list.split('+').map(parseEvent);
  return {
    name, events, leg: oneOf('leg', leg, ['up', 'down']), senders: 1, viewers: 1, ...CALLS[oneOf('call', call.join(':'), Object.keys(CALLS))],
    seconds: Math.max(...events.map(({ seconds = 0 }) => seconds)),
  };
}

export const eventOf = (call, name) => call.events.find((event) => event.name === name);

/** A direct call has two ends, no simulcast, and no signaling by which it could follow an address. */
export const hasDirectCall = (call) => call.viewers === 1 && !call.simulcast && !eventOf(call, 'address') && !eventOf(call, 'nat');

/** The state of the impaired link. Events begin at second 0. */
export function linkAt(call, second) {
  const active = call.events.filter(({ seconds }) => seconds !== undefined && second >= 0 && second < seconds);
  const events = [...call.events.filter(({ seconds }) => seconds === undefined), ...active];
  const shape = (leg) => Object.assign({}, GOOD, ...events.filter((e) => e.bothWays || leg === call.leg).map((e) => e.shape?.(e.value, second)));
  return { up: shape('up'), down: shape('down'), nat: eventOf(call, 'nat') && second >= 0 ? 1 : 0 };
}
