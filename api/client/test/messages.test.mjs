import assert from 'node:assert/strict';
import { advance, world } from './browser.mjs';
import { deliver, follow, meeting } from './messaging.mjs';
import { describe, joined, never, outcome, record, test } from './node.mjs';

const text = (packet) => Buffer.from(packet).toString();
const summary = ({ from, text, topic, isPrivate }) => [from?.clientId, text, topic, isPrivate].join();

test('sends to recipients and topics, and keeps the plain label plain', async () => {
  const [ada, ben, cleo] = await meeting('ada', 'ben', 'cleo');
  const [toBen, toCleo, to] = [record(ben, 'message'), record(cleo, 'message'), [ada.participants[0]]];
  await outcome(Promise.all([ada.send('a'), ada.send('b', { topic: '話' }), ada.send('c', { to }), ada.sendLossy('d', { topic: 'x' }), ada.sendLossy('e', { to })]));
  assert.deepEqual(toBen.map(summary).sort(), ['ada,a,,false', 'ada,b,話,false', 'ada,c,,true', 'ada,d,x,false', 'ada,e,,true']);
  assert.deepEqual(toCleo.map(({ text }) => text).sort(), ['a', 'b', 'd']);
  assert.ok(ada.node.sent.includes('a'));
});

test('sends nothing if the recipients are wrong, or the label lacks their header', async () => {
  const [ada] = await meeting('ada', 'ben');
  for (const options of [{ to: [] }, { to: null }, { to: [undefined] }, { to: ada.participants[0] }, { to: Array(256).fill(ada.participants[0]) }, { topic: 'x'.repeat(101) }]) {
    assert.equal((await outcome(ada.send('secret', options))).code, 'invalid-call');
  }
  assert.equal((await outcome(ada.sendLossy(new Uint8Array(16_001)))).code, 'invalid-call');
  world.offer = { data_channels: [{ label: '#messages/to', header: [{ type: 'sender_connection_id' }] }] };
  const other = await joined({ role: 'recvonly' });
  assert.equal((await outcome(other.send('secret', { to: ada.participants }))).code, 'unsupported');
  assert.deepEqual([ada.node.sent, world.node.sent], [[], []]);
});

for (const [name, end, code] of [
  ['an outage', () => advance(12_000), 'timeout'],
  ['a reconnection', (room) => room.node.end('SERVER-SHUTDOWN'), 'not-connected'],
  ['a removal', (room) => room.node.end('REMOVED'), 'not-connected'],
  ['leave()', (room) => void room.leave(), 'not-connected'],
]) {
  for (const noReceipts of [false, true]) {
    test(`reports no success for messages that ${name} has lost${noReceipts ? ', on an older node' : ''}`, async () => {
      world.noReceipts = noReceipts;
      const [ada] = await meeting('ada');
      assert.ifError(await outcome(ada.send('before')));
      Object.assign(world, { judge: () => ({ lost: true }), answer: never });
      const states = follow(Array.from({ length: 10 }, (_, i) => ada.send(`${i}`)));
      await advance(100);
      await end(ada);
      await advance(1000);
      assert.deepEqual(states, Array(10).fill(code));
    });
  }
}

test('sends a last message before leave()', async () => {
  const [ada] = await meeting('ada');
  const states = follow([ada.send('bye')]);
  await outcome(ada.leave());
  assert.deepEqual([ada.node.sent, states], [['bye'], ['not-connected']]);
});

test('takes no exception of the browser for the answer of an older node', async () => {
  world.noReceipts = true;
  const [ada] = await meeting('ada');
  ada.node.channels.rpc.send = () => assert.fail(new DOMException('closed', 'InvalidStateError'));
  assert.equal((await outcome(ada.send('lost'), 11_000)).code, 'timeout');
});

test('settles each message by its own receipt', async () => {
  const [ada] = await meeting('ada');
  const verdicts = { takeover: { lost: true }, forbidden: { outcome: 2 }, limit: { outcome: 3 } };
  world.judge = (packet) => verdicts[text(packet)];
  const states = follow(['first', 'takeover', 'forbidden', 'limit', 'last', 'last'].map((each) => ada.send(each)));
  await advance(100);
  assert.deepEqual(states, ['ok', 'timeout', 'not-permitted', 'request-failed', 'ok', 'ok']);
});

test('continues without receipts after a migration to an older node', async () => {
  const [ada] = await meeting('ada');
  world.noReceipts = true;
  assert.equal((await outcome(ada.send('unconfirmed'), 11_000)).code, 'timeout');
  assert.ifError(await outcome(ada.send('next')));
});

test('keeps to the window and the pauses of the node, and bounds its queue', async () => {
  const [ada] = await meeting('ada');
  world.judge = () => ({ pauseMs: 1000 });
  const part = new Uint8Array(250_000);
  const states = follow(Array.from({ length: 269 }, () => ada.send(part)));
  await advance(900);
  assert.deepEqual([ada.node.sent.length, states[3], states[4], states[267], states[268]], [4, 'ok', 'pending', 'pending', 'request-failed']);
  await advance(200);
  assert.equal(ada.node.sent.length, 8);
});

test('holds the first messages until their senders are known, and drops malformed ones', async () => {
  world.noNotify = true;
  const [room, id] = [await joined(), 'A'.repeat(26)];
  const messages = record(room, 'message');
  [Buffer.from([]), Buffer.from([9, 65]), Buffer.from('\x01twelcome')].forEach((bytes) => deliver(world.node, '#messages/all', id, bytes));
  await advance(100);
  world.node.notify('connection.created', { connection_id: room.local.connectionId, data: [describe(id, 'ada')] });
  await advance(0);
  assert.deepEqual(messages.map(summary), ['ada,welcome,t,false']);
});

test('merges changes of attributes into few calls, and restores them after a takeover and a reconnection', async () => {
  const room = await joined({ name: 'Ada' });
  const last = () => world.node.callsOf('SetAttributes').at(-1)?.attributes;
  assert.ifError(await outcome(Promise.all([room.setAttributes({ hand: 'up', name: 'A' }), room.setAttributes({ name: 'Lovelace' })])));
  assert.deepEqual(world.node.callsOf('SetAttributes')[0], { attributes: { hand: 'up', name: 'Lovelace' } });
  assert.ifError(await outcome(room.setAttributes({ hand: null })));
  assert.deepEqual([room.local.attributes, room.local.name], [{ name: 'Lovelace' }, 'Lovelace']);
  for (const lose of [() => world.node.notify('activity.changed', { initial: true }), () => world.node.end('SERVER-SHUTDOWN')]) {
    world.node.calls.length = 0;
    lose();
    await advance(2000);
    assert.deepEqual([last(), room.local.name], [{ name: 'Lovelace' }, 'Lovelace']);
  }
  await outcome(room.leave());
  assert.deepEqual(room.local.attributes, {});
});

test('keeps its attributes if a change is refused', async () => {
  const room = await joined();
  await outcome(room.setAttributes({ hand: 'up' }));
  assert.equal((await outcome(room.setAttributes({ hand: 1 }))).code, 'invalid-call');
  for (const [code, expected] of [[-32602, 'request-failed'], [-32601, 'unsupported']]) {
    world.answer = () => ({ error: { code, message: 'no' } });
    assert.equal((await outcome(room.setAttributes({ name: 'Eve' }))).code, expected);
  }
  assert.deepEqual(room.local.attributes, { hand: 'up' });
});

test('repeats a change of attributes that a migration has refused or a takeover has lost', async () => {
  const room = await joined();
  const answers = [{ error: { code: -32002, message: 'call again' } }, never()];
  world.answer = (method) => (method === 'starling/SetAttributes' ? answers.shift() : undefined);
  assert.ifError(await outcome(room.setAttributes({ hand: 'up' }), 11_000));
  assert.deepEqual([answers, room.local.attributes], [[], { hand: 'up' }]);
});

test('keeps the attributes of others through a reconnection, until the node has had time to report them', async () => {
  world.present = [describe('a', 'ada')];
  const room = await joined();
  world.node.notify('activity.changed', { attributes: [{ connection_id: 'a', attributes: { hand: 'up' } }] });
  world.node.end('SERVER-SHUTDOWN');
  await advance(2000);
  assert.deepEqual([room.state, room.participants[0].attributes], ['connected', { hand: 'up' }]);
  await advance(5000);
  assert.deepEqual(room.participants[0].attributes, {});
});

test('shows the attributes of others, and a changed name', async () => {
  const room = await joined();
  const set = (attributes) => world.node.notify('activity.changed', { attributes: [{ connection_id: 'a', attributes }] });
  set({ hand: 'up' });
  await world.node.add('a', 'ada', { name: 'Ada' });
  const [[ada], changes] = [room.participants, record(room, 'participantChanged')];
  assert.deepEqual([ada.attributes, ada.name], [{ hand: 'up' }, 'Ada']);
  set({ hand: 'up' });
  set({ name: 'Lovelace' });
  await advance(0);
  assert.deepEqual([ada.attributes, ada.name, changes.length], [{ name: 'Lovelace' }, 'Lovelace', 1]);
});
