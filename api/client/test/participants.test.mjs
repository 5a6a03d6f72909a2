import assert from 'node:assert/strict';
import { advance, click, world } from './browser.mjs';
import { describe, joined, outcome, record, shown, test } from './node.mjs';

test('waits for connection.created when tracks and events come first', async () => {
  const room = await joined();
  const events = record(room, 'participantJoined', 'trackAdded');
  world.node.addTracks('a1');
  world.node.notify('activity.changed', { connections: [{ connection_id: 'a1', audio_muted: true }] });
  await advance(500);
  assert.deepEqual(events, []);
  world.node.notify('connection.created', describe('a1', 'ada', { name: { not: 'text' } }));
  await advance(0);
  const [{ name, microphone, camera }] = room.participants;
  assert.deepEqual([events, name, microphone.muted, camera.muted], [['participantJoined', 'trackAdded', 'trackAdded'], 'ada', true, false]);
});

test('ignores the removal of a track that has been replaced', async () => {
  const room = await joined();
  const target = await world.node.add('a1');
  const video = room.participants[0].camera.attach();
  world.node.addTracks('a1');
  target.onremovetrack({ target, track: world.node.receivers[1].track });
  await advance(0);
  assert.equal(shown(video), 'a1');
  target.onremovetrack({ target, track: world.node.receivers[3].track });
  await advance(0);
  assert.equal(shown(video), undefined);
});

test('shows senders on a node without notify events', async () => {
  world.noNotify = true;
  const room = await joined();
  world.node.addTracks('a1');
  await advance(3500);
  assert.equal(shown(room.participants[0].camera.attach()), 'a1');
});

test('keeps a participant and its elements through its reconnection and screen share', async () => {
  const room = await joined();
  const first = await world.node.add('a1', 'ada');
  const [[ada], events] = [room.participants, record(room, 'participantJoined', 'participantLeft', 'trackRemoved')];
  const [camera, screen] = [Object.assign(ada.camera.attach(), { height: 90 }), ada.screen.attach()];
  first.isSilent = true;
  await advance(3500);
  assert.equal(ada.quality, 'lost');
  await world.node.add('a2', 'ada');
  await world.node.add('a3', 'ada', { screen: true });
  await advance(2000);
  assert.deepEqual([shown(camera), shown(screen), events], ['a2', 'a3', []]);
  ['a1', 'a3'].forEach((id) => world.node.notify('connection.destroyed', { connection_id: id }));
  await advance(0);
  assert.deepEqual([shown(camera), shown(screen), events], ['a2', undefined, ['trackRemoved', 'trackRemoved']]);
});

test('keeps the participants through its own reconnection, except those who left meanwhile', async () => {
  const room = await joined();
  await world.node.add('ada');
  await world.node.add('ben');
  const [video, events] = [room.participants[0].camera.attach(), record(room, 'participantJoined', 'participantLeft')];
  const before = video.srcObject;
  world.present = [describe('own1'), describe('ada')];
  world.node.end('SERVER-SHUTDOWN');
  await advance(1000);
  world.node.addTracks('ada');
  await advance(0);
  assert.deepEqual([events, shown(video), video.srcObject === before], [['participantLeft'], 'ada', false]);
});

test('does not let a connection with the same ids hide one that still sends', async () => {
  const room = await joined();
  await world.node.add('a1', 'ada');
  await world.node.add('phone', 'ada', { person: 'other' });
  assert.equal(room.participants.length, 2);
  await advance(400);
  await world.node.add('copy', 'ada');
  for (let tick = 0; tick < 10; tick++) {
    assert.equal(room.participants[0].connectionId, 'a1');
    await advance(200);
  }
  assert.deepEqual(room.participants.map(({ connectionId }) => connectionId), ['a1', 'copy', 'phone']);
});

test('applies speakers, quality and paused video', async () => {
  const room = await joined();
  await world.node.add('ada');
  const [ada] = room.participants;
  world.node.notify('activity.changed', {
    speakers: ['ada', 'own1'], connections: [{ connection_id: 'ada', unstable_level: 3 }], paused_video: [{ connection_id: 'ada' }],
  });
  await advance(0);
  assert.deepEqual([ada.speaking, room.local.speaking], [true, true]);
  world.node.notify('activity.changed', { speakers: [] });
  await advance(0);
  assert.deepEqual([ada.speaking, ada.quality, ada.camera.paused], [false, 'poor', true]);
  const changes = record(room, 'change');
  await advance(5000);
  assert.equal(changes.length, 0);
});

test('reports blocked autoplay, and plays each track once after a click', async () => {
  world.blocksAutoplay = true;
  const room = await joined();
  const events = record(room, 'audioBlocked');
  room.setSpeaker('headset');
  await world.node.add('ada');
  const [{ microphone }] = room.participants;
  const own = microphone.attach();
  await advance(200);
  assert.deepEqual([events.length, room.audioBlocked], [1, true]);
  world.blocksAutoplay = false;
  click();
  assert.deepEqual([room.audioBlocked, microphone.elements.length, own.paused, own.sinkId], [false, 1, false, 'headset']);
});

test('sends smaller spotlight video when it joins a large meeting', async () => {
  world.present = Array.from({ length: 25 }, (_, i) => describe(`other${i}`));
  await joined({ spotlight: true });
  const scale = () => world.node.senders.find(({ track }) => track.kind === 'video').encodings[0].scaleResolutionDownBy;
  assert.equal(scale(), 8);
  world.node.notify('connection.destroyed', { connection_id: 'other0' });
  await advance(0);
  assert.equal(scale(), 4);
});

test('updates the participants once for all tracks of an offer', async () => {
  world.present = [describe('ada'), describe('ben')];
  const changes = record(await joined(), 'change');
  // Browsers run microtasks between the events.
  await world.node.addTracks('ada');
  await world.node.addTracks('ben');
  await advance(0);
  assert.equal(changes.length, 1);
});

test('omits large encodings in a crowd while a participant is on an older node', async () => {
  await joined();
  const active = () => world.node.senders.find(({ track }) => track.kind === 'video').encodings.filter((encoding) => encoding.active).length;
  const counts = [];
  for (let i = 0; i < 12; i++) {
    await world.node.add(`other${i}`);
    if (i > 0) {
      world.node.notify('activity.changed', { connections: [{ connection_id: `other${i}`, unstable_level: 0 }] });
    }
    await advance(2000);
    counts.push(active());
  }
  assert.equal(counts.join(''), '333222222221');
  world.node.notify('connection.destroyed', { connection_id: 'other0' });
  await world.node.add('unreported');
  assert.equal(active(), 3);
});

for (const [name, fields, prepare] of [
  ['is a viewer', { role: 'recvonly' }],
  ['has no video', { role: 'sendrecv', video: false }],
  ['sends no track', { role: 'sendrecv' }],
  ['declares its video muted', { role: 'sendrecv' }, () => {
    world.node.addTracks('eve');
    world.node.notify('activity.changed', { connections: [{ connection_id: 'eve', video_muted: true }] });
  }],
]) {
  test(`lists a supposed screen share that ${name}`, async () => {
    world.present = [{ ...describe('a1', 'ada'), role: 'recvonly' }];
    const room = await joined();
    prepare?.();
    world.node.notify('connection.created', { ...describe('eve', 'ada', { screen: true }), ...fields });
    await advance(3500);
    assert.deepEqual(room.participants.map(({ connectionId, screen }) => [connectionId, screen.available]), [['a1', false], ['eve', false]]);
    assert.deepEqual(room.participants.map(({ role }) => role), ['recvonly', fields.role]);
  });
}

test('counts a connection that seems replaced, and lists it if the server keeps it', async () => {
  world.present = [describe('a1', 'ada'), describe('a2', 'ada')];
  const room = await joined();
  const listed = () => room.participants.map(({ connectionId, connectionCount }) => [connectionId, connectionCount]);
  const [ada] = room.participants;
  await advance(59_000);
  assert.deepEqual(listed(), [['a2', 2]]);
  await advance(2000);
  assert.deepEqual([listed(), ada.connectionId], [[['a1', 1], ['a2', 1]], 'a2']);
});

for (const key of ['name', 'display_name']) {
  test(`groups only connections to which the server gave the same ${key}`, async () => {
    const room = await joined();
    for (const [id, name, screen] of [['a1', 'Ada'], ['e1', 'Eve', true], ['e2', 'Eve'], ['a2', 'Ada', true]]) {
      const [own, given] = [{ person: 'tab', name: 'Ada', screen }, { [key]: name, issued: id }];
      world.node.addTracks(id);
      world.node.notify('connection.created', { ...describe(id, 'ada', { ...own, ...given }), authn_metadata: own, authz_metadata: given });
    }
    await advance(4000);
    assert.deepEqual(room.participants.map(({ name, camera, screen }) => [name, shown(camera.attach()), shown(screen.attach())]), [['Ada', 'a1', 'a2'], ['Eve', 'e2', 'e1']]);
  });
}

test('takes no text from the auth webhook for a name', async () => {
  const room = await joined();
  for (const [id, screen] of [['a1'], ['a2', true]]) {
    world.node.addTracks(id);
    world.node.notify('connection.created', { ...describe(id, 'ada', { screen }), authz_metadata: `issued for ${id}` });
  }
  await advance(4000);
  assert.equal(room.participants.length, 1);
});

for (const [name, options, server] of [
  ['the same option clientId', { clientId: 'ada' }, {}],
  ['tokens with the same sub', {}, { client_id: 'ada' }],
  ['the same option and sub', { clientId: 'tab' }, { client_id: 'ada' }],
  ['one bundle_id from the auth webhook', { clientId: 'ada' }, { bundle_id: 'ada' }],
]) {
  test(`tells two devices apart that have ${name}`, async () => {
    const [, phone] = [await joined(options), await joined(options)];
    assert.ifError(await outcome(phone.local.screen.setEnabled(true)));
    const [first, second, screen] = world.connects;
    // With signaling_bundle_id = true, the node keeps the connections of one bundle from each other.
    assert.deepEqual([first.bundle_id === second.bundle_id, second.bundle_id === screen.bundle_id], [false, true]);
    const room = await joined();
    for (const [id, connect] of Object.entries({ first, second, screen })) {
      world.node.addTracks(id);
      world.node.notify('connection.created', { ...connect, ...server, type: 'notify', connection_id: id, metadata: connect.signaling_notify_metadata });
    }
    await advance(200);
    assert.deepEqual(room.participants.map((each) => [shown(each.camera.attach()), shown(each.screen.attach())]), [['first', undefined], ['second', 'screen']]);
  });
}
