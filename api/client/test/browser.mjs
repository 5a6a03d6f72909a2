// A fake browser in virtual time. `world.open` holds every resource that the page has not released.

import { webcrypto } from 'node:crypto';
import { WebKit } from './webkit.mjs';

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

export class CapturedTrack extends Resource {
  readyState = 'live';
  enabled = true;
  muted = false;

  constructor(kind, label, isDevice = false) {
    super();
    Object.assign(this, { kind, label, isDevice });
  }

  getSettings = () => ({ width: 1280, height: 720, deviceId: this.isDevice ? this.label : undefined });
  clone = () => Object.assign(new CapturedTrack(this.kind, this.label, this.isDevice), { enabled: this.enabled, muted: this.muted });

  stop() {
    this.readyState = 'ended';
    this.close();
  }

  /** Unlike `stop()`, this fires the event. */
  end() {
    this.stop();
    this.onended?.();
  }
}

class MediaStream {
  constructor(tracks = []) {
    this.tracks = new Set(tracks);
  }

  addTrack = (track) => this.tracks.add(track);
  removeTrack = (track) => this.tracks.delete(track);
  clone = () => new MediaStream(this.getTracks().map((track) => track.clone()));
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
  paused = true;
  muted = false;
  sinkId = '';
  style = {};
  #source = null;

  get srcObject() {
    return this.#source;
  }

  set srcObject(source) {
    this.#source = source;
    this.paused = true;
    world.open[source ? 'add' : 'delete'](this);
  }

  get options() {
    return this.children;
  }

  get isConnected() {
    return !!this.parent;
  }

  async play() {
    if (world.webKit?.mayPlay(this) === false || (world.blocksAutoplay && !this.muted)) {
      throw failure('NotAllowedError');
    }
    this.paused = !!world.webKit?.holdsPlayback;
  }

  pause() {
    if (!this.paused) {
      this.paused = true;
      setTimeout(() => this.dispatchEvent(new Event('pause')));
    }
  }

  async setSinkId(sinkId) {
    world.sinkCalls++;
    if (world.webKit?.maySelectSpeaker === false) {
      throw failure('NotAllowedError');
    }
    this.sinkId = sinkId;
  }

  /** HTML, "media element removing steps": it is paused unless it has returned by the next stable state. */
  removeChild(child) {
    this.children.splice(this.children.indexOf(child), 1);
    child.parent = undefined;
    queueMicrotask(() => child.parent || child.pause());
  }

  appendChild = (child) => this.children.push(Object.assign(child, { parent: this }));
  insertBefore = (child, next) => this.children.splice(this.children.indexOf(next), 0, Object.assign(child, { parent: this }));
  remove = () => this.parent?.removeChild(this);
  setAttribute = (name, value) => Object.assign(this, { [name]: value });
  removeAttribute = (name) => delete this[name];
  getRootNode = () => this.ownerDocument;
  getBoundingClientRect = () => ({ width: this.height * 16 / 9, height: this.height });
  getContext = () => null;
  captureStream = () => new MediaStream([new CapturedTrack('video', 'blank')]);
}

const listeners = {
  addEventListener(type, listener, { signal } = {}) {
    // React keeps its listener for selectionchange.
    if (type !== 'selectionchange') {
      world.open.add(Object.assign(listener, { type }));
      signal?.addEventListener('abort', () => world.open.delete(listener));
    }
  },
  removeEventListener: (_, listener) => world.open.delete(listener),
};

export const fire = (type) => [...world.open].forEach((listener) => listener.type === type && listener());

export function click() {
  world.clickMs = world.nowMs;
  fire('click');
}

export function setHidden(hidden) {
  document.hidden = hidden;
  fire('visibilitychange');
}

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
  const stream = new MediaStream(Object.entries(constraints).map(([kind, { deviceId }]) => new CapturedTrack(kind, deviceId?.exact ?? 'default', true)));
  world.webKit?.onCapture();
  return stream;
}

async function getDisplayMedia(options) {
  if (world.webKit?.mayShareScreen === false) {
    throw failure('InvalidStateError');
  }
  await world.prompt?.(options);
  return new MediaStream([new CapturedTrack('video', 'screen')]);
}

class AudioContext extends Resource {
  state = 'running';
  createMediaStreamDestination = () => ({ stream: new MediaStream([new CapturedTrack('audio', 'blank')]) });
  createMediaStreamSource = (stream) => ({ connect: (analyser) => Object.assign(analyser, { stream }), disconnect: () => {} });
  createAnalyser = () => ({
    getFloatTimeDomainData(samples) {
      samples.fill(this.stream?.getTracks()[0].level ?? 0);
    },
  });
}

/** Each test begins just after a click. */
export function reset(isWebKit) {
  timers.clear();
  Object.keys(world).forEach((key) => delete world[key]);
  Object.assign(world, { nowMs: 0, clickMs: 0, sinkCalls: 0, open: new Set(), webKit: isWebKit ? new WebKit(world) : undefined });
  Object.defineProperty(performance, 'now', { value: () => world.nowMs, configurable: true });
  Object.entries({
    ...listeners,
    MediaStream,
    window: globalThis,
    crypto: webcrypto,
    document: newDocument(),
    navigator: {
      userAgent: world.webKit?.userAgent ?? '',
      get maxTouchPoints() {
        return world.webKit?.maxTouchPoints ?? 0;
      },
      get userActivation() {
        return { isActive: world.webKit?.hasGesture ?? true };
      },
      mediaDevices: { ...listeners, getUserMedia, getDisplayMedia, enumerateDevices: async () => world.devices?.() ?? [] },
    },
    AudioContext,
    fetch: async () => ({ json: () => [] }),
    setTimeout: (callback, ms = 0) => schedule(callback, ms, 0),
    setInterval: (callback, ms) => schedule(callback, ms, ms),
    clearTimeout: (timer) => timers.delete(timer),
    clearInterval: (timer) => timers.delete(timer),
  }).forEach(([name, value]) => Object.defineProperty(globalThis, name, { value, configurable: true, writable: true }));
}
