// The measurements of ClientTest. Each takes the options of a room, and `module`, the URL of the client.

const { setTimeout: untrackedTimeout } = window;
const pause = (ms) => new Promise((resolve) => untrackedTimeout(resolve, ms));
const setWidth = (video, width) => Object.assign(video.style, { display: width ? '' : 'none', width: `${width}px`, height: `${width * 9 / 16}px` });

/** Returns the milliseconds that it took. */
async function until(condition, limitMs = 40_000) {
  const startMs = performance.now();
  while (!await condition()) {
    if (performance.now() - startMs > limitMs) {
      throw new Error(`not reached: ${condition}`);
    }
    await pause(10);
  }
  return Math.round(performance.now() - startMs);
}

/** The received kbit/s: `total`, and the payload of `video`. */
async function kbps(room, ms) {
  const read = async () => {
    const reports = [...(await room.peerConnection.getStats()).values()];
    const videos = reports.filter(({ type, kind }) => type === 'inbound-rtp' && kind === 'video');
    return { ...reports.find(({ type }) => type === 'transport'), video: videos.reduce((sum, each) => sum + each.bytesReceived, 0) };
  };
  const [before, after] = [await read(), await pause(ms).then(read)];
  const rate = (name) => Math.round((after[name] - before[name]) * 8 / (after.timestamp - before.timestamp));
  return { total: rate('bytesReceived'), video: rate('video') };
}

async function create({ module, ...options }) {
  const room = new (await import(module)).Room(options);
  room.on('participantJoined', ({ camera }) => setWidth(document.body.appendChild(camera.attach()), 240));
  window.room = room;
  return room;
}

async function join(options) {
  await (await create(options)).join();
}

/** The whole downlink in kbit/s, with six small tiles of 25 senders. */
async function downlink(options) {
  const room = await create({ ...options, role: 'recvonly' });
  await room.join();
  await until(() => room.participants.filter(({ camera }) => camera.available).length === 25);
  [...document.querySelectorAll('video')].slice(6).forEach((video) => setWidth(video, 0));
  await pause(3000); // warm-up
  return kbps(room, 3000).finally(() => room.leave());
}

/** The milliseconds until the right video is shown, after each earlier state has lasted `holdMs`. */
async function switches({ holdMs }) {
  const video = document.querySelector('video');
  const frames = () => video.getVideoPlaybackQuality().totalVideoFrames;
  setWidth(video, 0);
  await until(async () => (await kbps(window.room, 300)).video === 0);
  await pause(holdMs);
  const before = frames();
  setWidth(video, 240);
  const visible = await until(() => frames() > before && video.videoHeight === 180);
  await pause(holdMs);
  setWidth(video, 640);
  return { visible, large: await until(() => video.videoHeight === 360) };
}

/** Joins and leaves 100 times, and 20 times more while still joining. Returns what remains. */
async function leftovers(options) {
  const open = new Map();
  const spy = (object, name, after) => {
    object[name] = new Proxy(object[name], {
      apply: (target, self, parameters) => after(Reflect.apply(target, self, parameters), parameters, self),
      construct: (Target, parameters) => after(new Target(...parameters)),
    });
  };
  const note = (resource, text = resource) => open.set(resource, String(text)) && resource;
  const noteTracks = (stream) => stream.getTracks().map((track) => note(track)) && stream;
  window.setTimeout = (callback, ms) => {
    const id = untrackedTimeout(() => open.delete(id) && callback(), ms);
    return note(id, callback);
  };
  spy(window, 'setInterval', (id, [callback]) => note(id, callback));
  ['clearTimeout', 'clearInterval'].forEach((name) => spy(window, name, (_, [id]) => open.delete(id)));
  ['RTCPeerConnection', 'WebSocket', 'AudioContext', 'IntersectionObserver'].forEach((name) => spy(window, name, note));
  spy(IntersectionObserver.prototype, 'disconnect', (_, __, observer) => open.delete(observer));
  for (const target of [window, document]) {
    spy(target, 'addEventListener', (_, [type, listener, { signal } = {}]) => {
      signal?.addEventListener('abort', () => open.delete(listener));
      note(listener, type);
    });
    spy(target, 'removeEventListener', (_, [, listener]) => open.delete(listener));
  }
  spy(navigator.mediaDevices, 'getUserMedia', (stream) => stream.then(noteTracks));
  spy(HTMLCanvasElement.prototype, 'captureStream', noteTracks);
  spy(document, 'createElement', (element) => (element instanceof HTMLMediaElement ? note(element) : element));
  const isReleased = (each) => ['closed', 'ended', WebSocket.CLOSED].includes(each instanceof HTMLMediaElement
    ? !each.srcObject && !each.isConnected && 'closed' : each.signalingState ?? each.state ?? each.readyState);
  const remaining = () => [...open].filter(([each]) => !isReleased(each)).map(([, text]) => text);

  const room = await create({ ...options, camera: false });
  for (let round = -20; round < 100; round++) {
    const joining = room.join().catch((error) => error.code === 'aborted' || Promise.reject(error));
    await (round < 0 ? pause(-8 * round) : joining.then(() => until(() => room.participants[0]?.camera.available)));
    await Promise.all([room.leave(), joining]);
  }
  await until(() => remaining().length === 0, 10_000).catch(() => {});
  return remaining();
}

Object.assign(window, { join, downlink, switches, leftovers });
