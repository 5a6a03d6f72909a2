// One call from connect to its end. It outlives the node that serves it: then it goes on through another one.

import * as channel from './channel.js';
import * as figures from './figures.js';
import * as line from './line.js';
import * as log from './log.js';
import * as messages from './messages.js';
import * as own from './own.js';
import * as reach from './reach.js';
import { connectionFor } from './sdk.js';
import * as endings from './shared/endings.js';
import * as nodes from './shared/nodes.js';
import { resume } from './shared/reconnect.js';
import { t } from './shared/words.js';
import { byId, say, setState, setText } from './show.js';
import * as sources from './sources.js';
import { Sampler } from './stats.js';
import * as tiles from './tiles.js';

/**
 * What is open now, or null: what is `wanted`, its `source`, the SDK's `connection` (null: there is none at this moment), what that was
 * offered and its `ice` state, and when the last one was lost (`lostAt`).
 */
let call = null;

/** The connection that serves, its API and what is wanted of it; null if there is none. */
export const current = () => (call?.connection ? { connection: call.connection, api: call.wanted.api } : null);

export async function start(wanted) {
  say('');
  setState('connecting', t('connecting…'));
  const mine = { wanted, source: null, connection: null, attempts: 0, stop: () => {} };
  call = mine;
  messages.clear();
  tiles.setAsked((!wanted.spotlight && wanted.simulcastRequestRid) || '');
  try {
    mine.source = wanted.sends ? await sources.open(wanted) : null;
  } catch (e) {
    if (call === mine) {
      end('failed', e.name === 'NotAllowedError' ? t('The browser did not allow the camera or microphone.') : e.message);
    }
    return;
  }
  if (call !== mine) {
    mine.source?.stop();
    return;
  }
  own.show(mine.source, wanted);
  own.setId('');
  enter(mine, wanted.urls);
}

/** Says goodbye first, so that the others need not wait for a timeout. */
export async function leave() {
  const mine = call;
  if (mine === null || byId('state').dataset.state === 'disconnecting') {
    return;
  }
  setState('disconnecting', t('disconnecting…'));
  mine.stop();
  const { connection } = mine;
  mine.connection = null;
  await connection?.disconnect();
  if (call === mine) {
    end('idle', '');
  }
}

let awakeMs = Date.now();

/** Ends the call after a long sleep or outage, so that camera and microphone do not go live unexpectedly. */
function leaveIfAway() {
  const awayMs = Math.max(Date.now() - awakeMs, performance.now() - (call?.lostAt ?? Infinity));
  awakeMs = Date.now();
  if (call?.isUp && call.source && awayMs > endings.MAX_OFFLINE_MS) {
    call.connection?.disconnect();
    end('idle', '');
  }
}
setInterval(leaveIfAway, 1000);

async function enter(mine, urls) {
  leaveIfAway();
  if (call !== mine) {
    return;
  }
  const connection = connectionFor(mine.wanted, urls);
  if (mine.previousId) {
    resume(connection, { previous_connection_id: mine.previousId });
  }
  Object.assign(mine, { connection, offer: undefined, ice: undefined });
  wire(mine, connection);
  try {
    await (mine.source ? connection.connect(mine.source.stream) : connection.connect());
  } catch (e) {
    log.add('own', 'connect failed', { message: e.message, code: e.code, reason: e.reason });
    over(mine, connection, endings.ofError(e, urls));
    return;
  }
  if (mine.connection === connection) {
    mine.previousId = connection.connectionId;
    up(mine, connection);
  } else {
    connection.disconnect(); // somebody has left before it came up
  }
}

function wire(mine, connection) {
  const counts = () => mine.connection === connection;
  connection.on('signaling', (event) => {
    log.addSignaling(event);
    if (event.type === 'onmessage-offer' && counts()) {
      mine.offer = event.data;
      messages.open(event.data.data_channels, mine.wanted.labels);
    }
  });
  connection.on('timeline', (event) => {
    if (event.type === 'oniceconnectionstatechange' && counts()) {
      onIce(mine, event.data.iceConnectionState);
    }
    if (event.logType !== 'websocket' && byId('log-timeline').checked) {
      log.add('own', `${event.logType} ${event.type}`, event.data);
    }
  });
  connection.on('notify', (event, transport) => {
    log.add('in', `notify ${event.event_type}`, event, transport);
    if (counts()) {
      channel.onNotify(event, connection.connectionId);
    }
  });
  connection.on('push', (event, transport) => {
    log.add('in', 'push', event, transport);
    if (counts()) {
      channel.onPush(event);
    }
  });
  connection.on('message', (event) => counts() && messages.onMessage(event));
  connection.on('track', (event) => counts() && tiles.showStream(event.streams[0]));
  connection.on('removetrack', (event) => tiles.trackRemoved(event.target));
  connection.on('disconnect', (event) => {
    log.add('own', `disconnect ${event.type}`, { title: event.title, code: event.code, reason: event.reason, ...event.params });
    over(mine, connection, endings.ofEvent(event));
  });
}

/** The SDK goes on waiting for a call that does not come up; nobody else need. */
function onIce(mine, ice) {
  mine.ice = ice;
  if (ice === 'failed' && byId('state').dataset.state === 'connecting') {
    say(reach.unreached(mine.offer));
  }
}

function up(mine, connection) {
  setState('connected', t('connected'));
  const [contacted, served] = [connection.contactSignalingUrl, connection.connectedSignalingUrl].map((url) => new URL(url));
  setText('node', contacted.host === served.host ? served.host : t('{served}, redirected from {contacted}', { served: served.host, contacted: contacted.host }));
  byId('node').title = served.href;
  setText('connection-id', connection.connectionId);
  own.setId(connection.connectionId);
  byId('nobody').textContent = mine.wanted.role === 'sendonly'
    ? t('Sending only: the others are not shown.')
    : t('Nobody else is here. Open this page in a second window, or send the link to somebody.');
  if (mine.lostAt !== undefined) {
    say(t('Reconnected after {seconds} s through {node}.', { seconds: ((performance.now() - mine.lostAt) / 1000).toFixed(1), node: served.host }), 'info');
  }
  Object.assign(mine, { attempts: 0, lostAt: undefined, isUp: true });
  const [sampler, node] = [new Sampler(connection.pc), new line.NodeView(connection, mine.wanted.api)];
  const timer = setInterval(() => refresh(mine, connection, sampler, node), 1000);
  const unfollow = nodes.follow(served.href, 'devtools');
  mine.stop = () => {
    clearInterval(timer);
    unfollow();
  };
}

async function refresh(mine, connection, sampler, node) {
  const { streams, transport } = await sampler.sample();
  if (mine.connection !== connection) {
    return;
  }
  const seen = node.look();
  line.add(seen?.estimate_kbps || undefined, transport?.received);
  figures.showTransport(transport, connection.pc);
  figures.showStreams(streams, seen?.video ?? []);
}

/** A connection has ended or did not come up. Only of a call that was up is known that another attempt is worth it. */
function over(mine, connection, { text, again, normal, unreached }) {
  if (mine.connection !== connection) {
    return;
  }
  const { ice, offer, isUp } = mine;
  const silent = ice === 'failed' || unreached;
  const words = silent && isUp ? reach.lost(offer) : silent ? reach.unreached(offer) : text;
  if (!isUp || !again) {
    end(normal ? 'idle' : 'failed', words, normal ? 'info' : 'error');
    return;
  }
  clear(mine);
  mine.lostAt ??= performance.now();
  setState('connecting', t('reconnecting…'));
  say(`${words} ${t('Reconnecting…')}`, 'info');
  const wait = nodes.waitAfter(mine.attempts++);
  const timer = setTimeout(() => enter(mine, nodes.urls(mine.wanted.urls)), wait);
  mine.stop = () => clearTimeout(timer);
}

/** What came by a connection goes with it. */
function clear(mine) {
  mine.stop();
  mine.connection = null;
  channel.clear();
  figures.clear();
  messages.close();
  own.setId('');
  byId('nobody').textContent = t('Not connected.');
}

function end(state, words, kind) {
  clear(call);
  call.source?.stop();
  call = null;
  own.hide();
  setState(state, t('not connected'));
  say(words, kind);
}
