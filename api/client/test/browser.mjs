// A fake browser in virtual time. `world.open` holds every resource that the page has not released.

import { webcrypto } from 'node:crypto';

export const world = { nowMs: 0, open: new Set() };
const timers = new Set();
const settle = () => new Promise(setImmediate);
export const delay = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const failure = (name) => Object.assign(new Error(name), { name });
export const leaks = () => [...world.open, ...timers].map((each) => String(each.callback ?? each.constructor.name));

export async function advance(ms) {
  const endMs = world.nowMs + ms;
  for (;;) {
    await settle();
    const [next] = [...timers].sort((a, b) => a.atMs - b.atMs);
    if (!next || next.atMs > endMs) {
      break;
    }
    world.nowMs = next.atMs;
    next.atMs += next.periodMs;
    if (!next.periodMs) {
      timers.delete(next);
    }
    next.callback();
  }
  world.nowMs = endMs;
}

function schedule(callback, ms, periodMs) {
  const timer = { callback, atMs: world.nowMs + ms, periodMs };
  timers.add(timer);
  return timer;
}

export class Resource extends EventTarget {
  constructor() {
    super();
    world.open.add(this);
  }

  async close() {
    world.open.delete(this);
  }
}

class CapturedTrack extends Resource {
  constructor(kind, label) {
    super();
    Object.assign(this, { kind, label, stop: this.close, getSettings: () => ({ width: 1280, height: 720 }) });
  }
}

class MediaStream {
  constructor(tracks = []) {
    this.tracks = new Set(tracks);
  }

  addTrack = (track) => this.tracks.add(track);
  removeTrack = (track) => this.tracks.delete(track);
  getTracks = () => [...this.tracks];
  getAudioTracks = () => this.getTracks().filter(({ kind }) => kind === 'audio');
  getVideoTracks = () => this.getTracks().filter(({ kind }) => kind === 'video');
}

class Element extends EventTarget {
  nodeType = 1;
  ownerDocument = document;
  children = [];
  height = 0;
  onScreen = true;
  #source = null;

  get srcObject() {
    return this.#source;
  }

  set srcObject(source) {
    this.#source = source;
    world.open[source ? 'add' : 'delete'](this);
  }

  async play() {
    if (world.blocksAutoplay && !this.muted) {
      throw failure('NotAllowedError');
    }
    this.plays = true;
  }

  setSinkId = async (sinkId) => Object.assign(this, { sinkId });
  appendChild = (child) => this.children.push(Object.assign(child, { parent: this }));
  removeChild = (child) => this.children.splice(this.children.indexOf(child), 1);
  remove = () => this.parent?.removeChild(this);
  getRootNode = () => this.ownerDocument;
  getBoundingClientRect = () => ({ width: this.height * 16 / 9, height: this.height });
  getContext = () => null;
  captureStream = () => new MediaStream([new CapturedTrack('video', 'blank')]);
}

const listeners = {
  // React keeps its listener for selectionchange.
  addEventListener: (type, listener) => type !== 'selectionchange' && world.open.add(Object.assign(listener, { type })),
  removeEventListener: (_, listener) => world.open.delete(listener),
};

export const click = () => world.open.forEach((listener) => listener.type === 'click' && listener());

export function newDocument() {
  class IntersectionObserver {
    constructor(report) {
      this.observe = (element) => {
        this.timer = setInterval(() => report([{ isIntersecting: element.onScreen && element.ownerDocument === page }]), 50);
      };
      this.disconnect = () => clearInterval(this.timer);
    }
  }
  const page = {
    ...listeners,
    createElement: (tagName) => Object.assign(new Element(), { tagName }),
    defaultView: { IntersectionObserver, devicePixelRatio: 1, HTMLIFrameElement: class {}, document: {} },
  };
  return page;
}

async function getUserMedia(constraints) {
  await world.prompt?.(constraints);
  return new MediaStream(Object.entries(constraints).map(([kind, { deviceId }]) => new CapturedTrack(kind, deviceId?.exact ?? 'default')));
}

export function reset() {
  timers.clear();
  Object.keys(world).forEach((key) => delete world[key]);
  Object.assign(world, { nowMs: 0, open: new Set() });
  Object.defineProperty(performance, 'now', { value: () => world.nowMs, configurable: true });
  Object.entries({
    ...listeners,
    MediaStream,
    window: globalThis,
    crypto: webcrypto,
    document: newDocument(),
    navigator: { userAgent: '', mediaDevices: { getUserMedia, getDisplayMedia: () => getUserMedia({ video: {} }) } },
    AudioContext: class extends Resource {
      createMediaStreamDestination = () => ({ stream: new MediaStream([new CapturedTrack('audio', 'blank')]) });
    },
    fetch: async () => ({ json: () => [] }),
    setTimeout: (callback, ms = 0) => schedule(callback, ms, 0),
    setInterval: (callback, ms) => schedule(callback, ms, ms),
    clearTimeout: (timer) => timers.delete(timer),
    clearInterval: (timer) => timers.delete(timer),
  }).forEach(([name, value]) => Object.defineProperty(globalThis, name, { value, configurable: true, writable: true }));
}
