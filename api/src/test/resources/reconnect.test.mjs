// Tests reconnect.js with a fake clock, SDK and network. BrowserModulesTest runs this file.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { runInNewContext } from 'node:vm';

const SOURCE = readFileSync(new URL('../../main/pages/shared/reconnect.js', import.meta.url), 'utf8');
const URLS = ['ws://127.0.0.1/signaling', 'ws://127.0.0.2/signaling'];
const DEAD = { receives: false, answers: false };
const HEALTHY = { receives: true, answers: true, online: true };
const never = () => new Promise(() => {});

function fakeConnection(world) {
  const callbacks = {};
  let packets = 0;
  const reports = () => [
    { id: 'pair', type: 'candidate-pair', bytesReceived: packets, responsesReceived: world.nowMs },
    { id: 'second', type: 'candidate-pair', remoteCandidateId: 'standby', responsesReceived: world.standbyBlocked ? 0 : world.nowMs },
    { id: 'standby', type: 'remote-candidate', priority: 2130708479 },
    { id: 'in', type: 'inbound-rtp', packetsReceived: packets },
    { id: 'transport', type: 'transport', selectedCandidatePairId: 'selected' },
    { id: 'selected', localCandidateId: 'local' },
    { id: 'local', address: 'wifi' },
  ];
  return {
    callbacks,
    connectedSignalingUrl: URLS[0],
    on: (name, callback) => { callbacks[name] = callback; },
    connectionId: `id${world.attempts.length}`,
    signaling: (socket) => socket.send('{"type":"connect"}'),
    pc: {
      close() { this.isClosed = true; },
      get iceConnectionState() { return world.ice; },
      async getStats() {
        packets += world.receives ? 1 : 0;
        return new Map(reports().map((report) => [report.id, report]));
      },
    },
    async connect(stream) {
      this.signaling(Object.create({ send: (text) => Object.assign(world, { stream, connect: JSON.parse(text) }) }));
      await world.connecting;
      if (world.refusal !== undefined) {
        throw new Error(`Signaling failed. CloseEventCode:4490 CloseEventReason:'${world.refusal}'`);
      }
      this.isOpen = true;
      callbacks.signaling({ type: 'onmessage-offer', data: { sdp: 'a=ice-ufrag:first a=candidate:1 1 udp 1 127.0.0.1 20000' } });
      if (world.standby) {
        callbacks.signaling({ type: 'onmessage-re-offer', data: { sdp: 'a=ice-ufrag:first a=candidate:standby1x0 1 udp 2130708479' } });
      }
      if (!world.webSocketOnly) {
        callbacks.signaling({ type: 'onmessage-switched', data: { ignore_disconnect_websocket: true } });
      }
    },
    async disconnect() {
      this.isOpen = false;
    },
    rpc() {
      world.pings++;
      return world.answers ? Promise.reject(new Error('no such method')) : never();
    },
  };
}

/** Like Chromium, it also reports a TCP candidate for an address that has just gone. */
const fakeGatherer = (world) => class {
  createDataChannel() { world.gatherers++; }
  close() { world.gatherers--; }
  async setLocalDescription() {
    await world.gathering;
    [{ protocol: 'tcp', address: 'wifi' }, ...world.addresses.map((address) => ({ protocol: 'udp', address })), null]
      .forEach((candidate) => this.onicecandidate({ candidate }));
  }
};

/** Returns a client one second after its first attempt. `run` changes its world and lets time pass. */
async function start(settings, options) {
  const timers = new Set();
  const world = { ...HEALTHY, gatherers: 0, random: 1, minDelayMs: 0, nowMs: 0, sleptMs: 0, pageListeners: new Set(), pings: 0, attempts: [], losses: [], timers, ...settings };
  const schedule = (repeats) => (action, delayMs = 0) => {
    const timer = { action, dueMs: world.nowMs + Math.max(delayMs, world.minDelayMs), everyMs: repeats && delayMs };
    timers.add(timer);
    return timer;
  };
  world.run = async (durationMs, changes) => {
    Object.assign(world, changes);
    const endMs = world.nowMs + durationMs;
    for (;;) {
      await new Promise(setImmediate);
      const [next] = [...timers].filter(({ dueMs }) => dueMs <= endMs).sort((a, b) => a.dueMs - b.dueMs);
      if (!next) {
        world.nowMs = endMs;
        return;
      }
      world.nowMs = Math.max(world.nowMs, next.dueMs);
      next.dueMs = world.nowMs + next.everyMs;
      if (!next.everyMs) {
        timers.delete(next);
      }
      next.action();
    }
  };
  const Reconnector = runInNewContext(`${SOURCE.replaceAll(/^export /gm, '')}; Reconnector`, {
    setTimeout: schedule(false),
    setInterval: schedule(true),
    clearTimeout: (timer) => timers.delete(timer),
    clearInterval: (timer) => timers.delete(timer),
    Date: { now: () => world.nowMs + world.sleptMs },
    addEventListener: (name, listener) => world.pageListeners.add(listener),
    removeEventListener: (name, listener) => world.pageListeners.delete(listener),
    performance: { now: () => world.nowMs },
    Math: Object.create(Math, { random: { value: () => world.random } }),
    fetch: async () => (world.online ? { ok: world.nodeLives, json: async () => URLS } : never()),
    AbortSignal: { timeout() {} },
    URL,
    RTCPeerConnection: fakeGatherer(world),
    navigator: { userAgent: world.userAgent, mediaDevices: { enumerateDevices: async () => [{ label: world.addresses ? 'camera' : '' }] } },
  });
  world.client = new Reconnector({
    urls: URLS[0],
    create(urls) {
      world.attempts.push({ atMs: world.nowMs, urls: [...urls] });
      return world.token ? world.token().then(() => fakeConnection(world)) : fakeConnection(world);
    },
    onReconnecting: () => world.losses.push(world.nowMs),
    onEnded: (cause) => { world.ended = cause; },
    ...options,
  });
  world.disconnect = (reason) => world.client.connection.callbacks.disconnect({ code: reason ? 1000 : 1006, reason });
  await world.run(1000);
  return world;
}

for (const [name, settings, failure, expectedMs] of [
  ['without a standby', {}, DEAD, 2500],
  ['with a standby that only answers ICE checks', { standby: true }, DEAD, 13_000],
  ['when only its path has died', {}, { ...DEAD, nodeLives: true }, 9000],
  ['with a standby that it cannot reach', { standby: true, standbyBlocked: true }, DEAD, 2500],
  ['with WebSocket signaling', { webSocketOnly: true }, { ...DEAD, ice: 'disconnected' }, 2500],
  ['when its address has changed', { addresses: ['wifi', 'vpn'] }, { ...DEAD, nodeLives: true, addresses: ['mobile', 'vpn'] }, 1500],
  ['when its address has changed, despite a standby', { addresses: ['wifi'], standby: true }, { ...DEAD, addresses: ['mobile'] }, 1500],
  ['while offline', {}, { ...DEAD, online: false }, 9000],
]) {
  test(`reconnects after ${expectedMs} ms ${name}`, async () => {
    const world = await start(settings);
    const { connection } = world.client;
    await world.run(expectedMs + 1000, failure);
    assert.equal(world.losses[0] - 1000, expectedMs);
    assert.deepEqual(world.attempts[1].urls, URLS);
    assert.equal(connection.isOpen, false);
  });
}

for (const [name, settings, disturbance, durationMs] of [
  ['without media', {}, { receives: false }, 60_000],
  ['without media or data channels', { webSocketOnly: true }, DEAD, 60_000],
  ['in a background tab', {}, { receives: false, minDelayMs: 1000 }, 60_000],
  ['with one timer a minute', {}, { receives: false, minDelayMs: 60_000 }, 600_000],
  ['through 2 s of loss', {}, DEAD, 2000],
  ['through 8 s offline', {}, { ...DEAD, online: false }, 8000],
  ['while ICE switches to its second network', { addresses: ['wifi', 'mobile'] }, { ...DEAD, nodeLives: true, addresses: ['mobile'] }, 8000],
  ['through an outage after gaining an address', { addresses: ['wifi'] }, { ...DEAD, online: false, addresses: ['wifi', 'vpn'] }, 8000],
  ['through an outage with random mDNS names', { addresses: ['a.local'] }, { ...DEAD, online: false, addresses: ['b.local'] }, 8000],
  ['through an outage after an unused address has changed', { addresses: ['wifi', 'old'] }, { ...DEAD, online: false, addresses: ['wifi', 'new'] }, 8000],
  ['when an unused address changes', { addresses: ['wifi', 'vpn'] }, { receives: false, addresses: ['wifi', 'mobile'] }, 8000],
  ['until the standby takes over', { standby: true }, { ...DEAD, ice: 'disconnected' }, 8500],
]) {
  test(`keeps the connection ${name}`, async () => {
    const world = await start(settings);
    await world.run(durationMs, disturbance);
    await world.run(10_000, HEALTHY);
    assert.deepEqual(world.losses, []);
  });
}

test('reconnects without backoff when a new address follows a time without any', async () => {
  const world = await start({ addresses: ['wifi'] });
  await world.run(4000, { ...DEAD, online: false, gathering: never() });
  await world.run(1100, { addresses: ['mobile'], gathering: null });
  assert.deepEqual([world.attempts[1].atMs, world.gatherers], [world.losses[0], 0]);
});

test('does not count the time for which the page was frozen', async () => {
  const world = await start();
  await world.run(1000, DEAD);
  await world.run(0, { nowMs: 60_000 });
  await world.run(10_000, HEALTHY);
  assert.deepEqual(world.losses, []);
});

test('waits for a migration, but not after other re-offers', async () => {
  for (const [ufrag, expectedMs] of [['second', 5000], ['first', 2500]]) {
    const world = await start();
    world.client.connection.callbacks.signaling({ type: 'onmessage-re-offer', data: { sdp: `a=ice-ufrag:${ufrag}` } });
    await world.run(6000, DEAD);
    assert.equal(world.losses[0] - 1000, expectedMs);
  }
});

test('still asks its own node after an ICE restart, but not after a migration', async () => {
  for (const [host, expectedMs] of [['127.0.0.1', 9000], ['127.0.0.2', 2500]]) {
    const world = await start();
    const sdp = `a=ice-ufrag:second a=candidate:1 1 udp 1 ${host} 20000`;
    world.client.connection.callbacks.signaling({ type: 'onmessage-re-offer', data: { sdp } });
    await world.run(6000);
    await world.run(10_000, { ...DEAD, nodeLives: true });
    assert.equal(world.losses[0] - 7000, expectedMs);
  }
});

test('ignores a lost consent check only in an idle Firefox with WebSocket signaling', async () => {
  for (const [userAgent, silentMs, losses] of [['Firefox', 20_000, 0], ['Firefox', 10_000, 1], ['Chrome', 20_000, 1]]) {
    const world = await start({ userAgent, webSocketOnly: true });
    await world.run(silentMs, DEAD);
    await world.run(300, { ice: 'disconnected' });
    assert.equal(world.losses.length, losses);
  }
});

test('pings never while media arrives, and every 5 s while idle', async () => {
  const world = await start();
  await world.run(10_000);
  assert.equal(world.pings, 0);
  await world.run(10_000, { receives: false });
  await world.run(60_000, { pings: 0 });
  assert.equal(world.pings, 12);
});

for (const reason of ['DISCONNECTED-API', 'REMOVED spam', 'LIFETIME-EXPIRED', 'TYPE-DISCONNECT']) {
  test(`ends after ${reason}`, async () => {
    const world = await start();
    world.disconnect(reason);
    assert.deepEqual([world.ended.reason, world.timers.size], [reason, 0]);
  });
}

for (const [refusal, attempts] of [['bad token', 1], ['CHANNEL-LOCKED', 1], ['CONNECTION-LIMIT', 16]]) {
  test(`ends after ${attempts} refusals with ${refusal}`, async () => {
    const world = await start();
    world.disconnect('SERVER-SHUTDOWN');
    await world.run(600_000, { refusal });
    assert.deepEqual([world.ended.reason, world.attempts.length - 1], [refusal, attempts]);
  });
}

test('retries a first attempt only on request', async () => {
  assert.ok((await start({ refusal: '' })).ended.error);
  assert.equal((await start({ refusal: '' }, { shouldRetry: (cause, isTemporary) => isTemporary })).attempts.length, 3);
});

test('backs off with jitter', async () => {
  for (const [refusal, random, share] of [['', 0, 0.25], ['NODE-OVERLOADED', 1, 1]]) {
    const world = await start({ random });
    world.disconnect();
    await world.run(30_000, { refusal });
    assert.deepEqual(world.attempts.slice(1, 8).map(({ atMs }, i) => (atMs - world.losses[i]) / share), [250, 500, 1000, 2000, 4000, 8000, 8000]);
  }
});

test('resets the backoff only after a stable connection', async () => {
  const world = await start();
  for (const durationMs of [1000, 11_000, 1000]) {
    world.disconnect();
    await world.run(durationMs);
  }
  assert.deepEqual(world.attempts.slice(1).map(({ atMs }, i) => atMs - world.losses[i]), [250, 500, 250]);
});

test('replaces an attempt that hangs', async () => {
  const world = await start();
  world.disconnect();
  await world.run(1000, { connecting: never() });
  await world.run(15_000, { connecting: null });
  assert.ok(world.client.isConnected);
});

test('leaves nothing behind when closed during an attempt', async () => {
  let finish;
  const world = await start({ connecting: new Promise((resolve) => { finish = resolve; }) });
  const { connection } = world.client;
  await world.client.close();
  finish();
  await world.run(0);
  connection.callbacks.disconnect({ code: 1006 });
  assert.deepEqual([connection.isOpen, world.timers.size, world.ended], [false, 0, undefined]);
});

const HOURS_MS = 3 * 3600_000;
const LIMITED = { maxOfflineMs: 120_000 };

for (const [name, wake] of [
  ['the node is silent', (world) => world.run(10_000, DEAD)],
  ['the WebSocket closes before the first poll', (world) => world.disconnect()],
  ['buffered packets arrive first', (world) => world.run(1000).then(() => world.run(10_000, DEAD))],
]) {
  test(`does not rejoin after a long sleep when ${name}`, async () => {
    const world = await start({}, LIMITED);
    world.sleptMs = HOURS_MS;
    await wake(world);
    assert.deepEqual([world.ended?.offline, world.attempts.length, world.timers.size], [true, 1, 0]);
  });
}

test('does not rejoin after a long outage, or a sleep between attempts', async () => {
  for (const changes of [{ refusal: '' }, { sleptMs: HOURS_MS }]) {
    const world = await start({}, LIMITED);
    world.disconnect();
    await world.run(130_000, changes);
    assert.deepEqual([world.ended?.offline, world.timers.size], [true, 0]);
  }
});

test('does not finish an attempt that began before a sleep', async () => {
  let finish;
  const world = await start({}, LIMITED);
  world.disconnect();
  await world.run(1000, { connecting: new Promise((resolve) => { finish = resolve; }) });
  const { connection } = world.client;
  finish();
  await world.run(0, { sleptMs: HOURS_MS });
  assert.deepEqual([world.ended?.offline, connection.isOpen], [true, false]);
});

test('rejoins after a short sleep, after one that the call survived, and without a limit', async () => {
  for (const [options, sleptMs, awakeMs] of [[LIMITED, 60_000, 0], [LIMITED, HOURS_MS, 30_000], [{}, HOURS_MS, 0]]) {
    const world = await start({}, options);
    await world.run(awakeMs, { sleptMs });
    world.disconnect();
    await world.run(1000);
    assert.ok(world.client.isConnected);
  }
});

test('names its last established connection and its ticket, which is no push for the application', async () => {
  const pushed = [];
  const world = await start({}, { on: { push: ({ data }) => pushed.push(data) } });
  [{ starling_session_token: 'ticket' }, { data: 1 }].forEach((message) => world.client.connection.callbacks.push(message));
  world.disconnect();
  await world.run(5000, { refusal: '' });
  assert.deepEqual([world.connect.starling_resume, pushed], [{ previous_connection_id: 'id1', session_token: 'ticket' }, [1]]);
});

test('joins anew when shouldRetry overrides a deliberate end, which the node would repeat forever', async () => {
  for (const [reason, refusal] of [['LIFETIME-EXPIRED', undefined], [undefined, 'DISCONNECTED-API']]) {
    const world = await start({}, { shouldRetry: () => true });
    world.disconnect(reason);
    await world.run(1000, { refusal });
    assert.deepEqual(world.connect.starling_resume, {});
  }
});

test('awaits create, stream and shouldRetry', async () => {
  const world = await start({ token: async () => {} }, { stream: async () => 'camera', shouldRetry: async () => false });
  assert.deepEqual([world.client.isConnected, world.stream], [true, 'camera']);
  world.disconnect('REMOVED');
  await world.run(1000);
  assert.equal(world.ended.reason, 'REMOVED');
});

test('retries when create rejects or hangs', async () => {
  for (const token of [() => Promise.reject(new Error('offline')), never]) {
    const world = await start();
    world.disconnect();
    await world.run(1000, { token });
    await world.run(16_000, { token: async () => {} });
    assert.ok(world.client.isConnected);
  }
});

test('does not connect when closed during create', async () => {
  let finish;
  const world = await start({ token: () => new Promise((resolve) => { finish = resolve; }) });
  await world.client.close();
  finish();
  await world.run(0);
  assert.deepEqual([world.connect, world.timers.size], [undefined, 0]);
});

test('closes the peer connection before the page is gone, also during close()', async () => {
  for (const leave of [() => {}, (client) => client.close()]) {
    const world = await start();
    const { pc } = world.client.connection;
    leave(world.client);
    world.pageListeners.forEach((listener) => listener());
    assert.ok(pc.isClosed);
    await world.run(0);
    assert.equal(world.pageListeners.size, 0);
  }
});
