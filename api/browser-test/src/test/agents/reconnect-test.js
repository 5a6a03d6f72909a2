// For AgentTest: how the JavaScript library reconnects, against mock nodes.
import assert from 'node:assert/strict';
import { on, once } from 'node:events';
import { createServer } from 'node:http';
import test from 'node:test';
import { connect } from 'starling-agent';
import { WebSocketServer } from 'ws';

const PACKET = Buffer.of(0x18); // 60 ms

/** Admits every agent unless it has `refusals`, and answers marks only after the first connection. */
async function mock(t) {
  const node = { requests: [], refusals: [], peers: [] };
  const http = createServer((request, response) => response.end(JSON.stringify(node.peers))).listen(0, '127.0.0.1');
  const server = new WebSocketServer({ server: http }).on('connection', (socket) => socket.once('message', (connect) => {
    const number = node.requests.push(JSON.parse(connect));
    if (node.refusals.length) return socket.close(4490, node.refusals.shift());
    node.socket = socket.on('message', (data) => data[0] === 3 && number > 1 && socket.send(Buffer.of(...data, 1)));
    return socket.send(JSON.stringify({ type: 'connected', connection_id: `C${number}`, client_id: 'bot' }));
  }));
  await once(http, 'listening');
  node.url = `ws://127.0.0.1:${http.address().port}/signaling`;
  t.after(() => {
    server.clients.forEach((socket) => socket.terminate());
    http.close().closeAllConnections();
  });
  return node;
}

async function join(t, url, options) {
  const agent = await connect(url, 'room', { reconnect: true, ...options });
  t.after(() => agent.close());
  return agent;
}

async function until(agent, type) {
  for await (const event of agent) if (event.type === type) return event;
  return undefined;
}

test('ends with its node unless asked to reconnect', async (t) => {
  const node = await mock(t);
  const agent = await connect(node.url, 'room');
  node.socket.close(1000, 'SERVER-SHUTDOWN');
  await assert.rejects(until(agent, 'reconnected'), /1000 SERVER-SHUTDOWN/);
  assert.equal(node.requests[0].starling_resume, undefined);
});

test('resumes on a discovered node with its identity', async (t) => {
  const [node, other] = [await mock(t), await mock(t)];
  node.peers = ['file:///not-a-node', 'ws://[', 7, other.url];
  const agent = await join(t, node.url, { token: 'invitation' });
  node.socket.send('{"type":"push","starling_session_token":"ticket","data":{}}');
  node.socket.send('{"type":"push","data":"next"}');
  assert.equal((await until(agent, 'push')).data, 'next');
  node.refusals = Array(100).fill('BLOCKED-NEW-CONNECTION');
  node.socket.close(1000, 'SERVER-SHUTDOWN');
  assert.equal((await until(agent, 'reconnecting')).reason, 'SERVER-SHUTDOWN');
  assert.equal((await until(agent, 'reconnected')).unplayedMs, 0);
  const [{ starling_resume: resume, client_id: id, metadata }] = other.requests;
  assert.deepEqual([resume, id, metadata], [{ previous_connection_id: 'C1', session_token: 'ticket' }, 'bot', { access_token: 'invitation' }]);
});

test('reports the audio that a crash has lost', async (t) => {
  const node = await mock(t);
  const agent = await join(t, node.url);
  const start = performance.now();
  for (let i = 0; i < 1000; i++) agent.sayOpus(PACKET, 30);
  const mark = agent.mark();
  for await (const [data] of on(node.socket, 'message')) if (data[0] === 3) break;
  node.socket.terminate();
  await until(agent, 'reconnecting');
  const playedMs = performance.now() - start;
  agent.sayOpus(Buffer.of(0xfb, 3), 30); // three frames of 20 ms
  assert.equal(agent.send('#chat', 'lost'), false);
  const { unplayedMs } = await until(agent, 'reconnected');
  assert.ok(60_100 - playedMs <= unplayedMs && unplayedMs <= 60_100, `${unplayedMs}`);
  assert.deepEqual([await mark, await agent.mark(), await agent.mark(), agent.connectionId, agent.clientId], [false, false, true, 'C2', 'bot']);
});

test('estimates a live backlog as the node skips it', async (t) => {
  // Two chunks of 6 s: the second finds a standing backlog, or comes when the first has ended.
  for (const [live, pauseMs, unplayedMs] of [[true, 610, 6840], [false, 610, 12_000], [true, 6000, 12_000]]) {
    const node = await mock(t);
    const agent = await join(t, node.url);
    const start = performance.now();
    for (const now of [start, start + pauseMs]) {
      const { mock: clock } = t.mock.method(performance, 'now', () => now);
      for (let i = 0; i < 100; i++) agent.sayOpus(PACKET, 30, { live });
      clock.restore();
    }
    node.socket.terminate();
    assert.equal((await until(agent, 'reconnected')).unplayedMs, unplayedMs);
  }
});

test('leaves a silent node, and answers clear and calls afterwards', async (t) => {
  const { mock: intervals } = t.mock.method(globalThis, 'setInterval');
  const agent = await join(t, (await mock(t)).url);
  for (let second = 0; second < 5; second++) intervals.calls[0].arguments[0]();
  assert.equal((await until(agent, 'reconnecting')).code, 1006);
  agent.sayOpus(PACKET, 30);
  const dropped = agent.clear();
  await assert.rejects(agent.call('starling/Choose'), /may not have run/);
  assert.deepEqual([await dropped, (await until(agent, 'reconnected')).unplayedMs], [60, 0]);
});

test('stays out after a removal, also if it was offline', async (t) => {
  for (const [reason, ...refusals] of [['REMOVED spam'], ['SERVER-SHUTDOWN', 'NODE-OVERLOADED', 'REMOVED spam']]) {
    const node = await mock(t);
    const agent = await join(t, node.url);
    node.refusals = [...refusals];
    node.socket.close(1000, reason);
    await assert.rejects(until(agent, 'reconnected'), /REMOVED spam/);
    assert.throws(() => agent.sayOpus(PACKET, 30), /REMOVED spam/);
    assert.equal(node.requests.length, 1 + refusals.length);
  }
});

test('gives up or leaves while offline', async (t) => {
  for (const maxOfflineMs of [10, Infinity]) {
    const node = await mock(t);
    const agent = await join(t, node.url, { maxOfflineMs });
    node.socket.close(1000, 'SERVER-SHUTDOWN');
    await until(agent, 'reconnecting');
    const mark = agent.mark();
    if (maxOfflineMs === Infinity) agent.close();
    await assert.rejects(mark, /SERVER-SHUTDOWN/);
    assert.equal(node.requests.length, 1);
  }
});
