// Reconnects a sora-js-sdk connection through another node when its own node fails (docs/reconnect.md).
// This file has no imports, so that an application can copy it.

const POLL_MS = 250;
/** A longer gap between two polls means that the page was frozen or busy, which says nothing about the node. */
const MAX_STEP_MS = 1000;
const PING_AFTER_MS = 1000;
/** Applies once no media has flowed for this long: an audience that waits for a sender must not flood its node with pings. */
const IDLE_MS = 5000;
const PING_EVERY_MS = 500;
/** With PING_AFTER_MS this outlasts the 2 s for which a failed migration can silence a call. */
const PING_TIMEOUT_MS = 1500;
/** When the client's own network returns, HTTP may get through before the connection does. */
const RECOVERY_MS = 750;
const MAX_SILENCE_MS = 9000;
/** By default the cluster removes a frozen node after 7 s, and only then does its standby take over. */
const STANDBY_SILENCE_MS = 13_000;
/** The node allows 3 s for the ICE restart of a migration, and 2 s for the handover. */
const MIGRATION_MS = 5000;
/** Firefox is `disconnected` at most this long after its last answered consent check. */
const FIREFOX_CONSENT_MS = 12_000;
/** The SDK would wait a minute for an attempt that began in a network that is gone. */
const CONNECT_TIMEOUT_MS = 15_000;
/** Without a network, gathering may never complete. Chromium on Linux needs 2 s to notice a new address. */
const GATHER_TIMEOUT_MS = 3000;
const FIRST_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 8000;
/** A guest whose media does not connect gets one more try. Otherwise its host would have to admit it again and again. */
const OFFERS_AFTER_WAIT = 2;
/** A connection that ends sooner does not reset the backoff. */
const STABLE_MS = 10_000;
/** A longer gap between two polls by the wall clock counts as sleep. */
const SLEEP_MS = 10_000;
/** A connection that lasts this long after a sleep has survived it: the watchdog needs at most 17 s. */
const SURVIVED_MS = 20_000;
const DISCOVER_EVERY_MS = 30_000;
/** The SDK tries all URLs in parallel. */
const MAX_DISCOVERED = 10;

/** Close reasons after which another node, or a later attempt, may succeed. */
const FAILURES = ['SERVER-SHUTDOWN', 'CLUSTER-NO-MAJORITY', 'CHANNEL-UNAVAILABLE', 'BLOCKED-NEW-SESSION', 'BLOCKED-NEW-CONNECTION', 'NODE-OVERLOADED',
  'REGION-UNAVAILABLE',
  'MEDIA-NOT-REACHED', 'SIGNALING-TIMEOUT', 'ICE-CONNECTION-STATE-FAILED', 'DATA-CHANNEL-FAILED', 'DATA-CHANNEL-UNREAD', 'INVITATION-BUSY'];
/** Refusals that a crash can cause: the client's old connection holds the last place, or all clients reach the backend at once. */
const TRANSIENT = ['CONNECTION-LIMIT', 'AUTH-WEBHOOK-ERROR', 'SESSION-WEBHOOK-ERROR'];
/** About a minute. */
const MAX_TRANSIENT_REFUSALS = 15;

/**
 * Adds `starling_resume` to a connection's connect message, also after a redirect. The SDK has no option for further fields, and `metadata` belongs to the
 * application, so this wraps the SDK's method that sends the message.
 */
export function resume(connection, fields) {
  const { signaling } = connection;
  connection.signaling = (socket, ...rest) => {
    socket.send = (connect) => {
      delete socket.send;
      socket.send(JSON.stringify({ ...JSON.parse(connect), starling_resume: fields }));
    };
    return signaling.call(connection, socket, ...rest);
  };
}

/** Keeps a client in a channel through a series of SDK connections. docs/reconnect.md describes the options. */
export class Reconnector {
  /** The SDK's connection, also while it connects; null between attempts. */
  connection = null;
  isConnected = false;
  #options;
  #nodes;
  #watchdog;
  #timer;
  /** Also true after a wait in a waiting room: the node has accepted the client, so a failure is worth a retry. */
  #wasConnected = false;
  /** Three pings at the default interval. It doubles whenever it expires, because a node can be set to ping more rarely. */
  #waitSilenceMs = CONNECT_TIMEOUT_MS;
  #offersLeft = Infinity;
  #attempts = 0;
  #refusals = 0;
  /** Changes when an attempt or connection ends, so that its late results are ignored. */
  #generation = 0;
  #previousId;
  #ticket;
  /** By the wall clock, which also runs while the device sleeps. */
  #lastOnlineMs = Date.now();
  #unwatchPage;

  constructor(options) {
    this.#options = options;
    this.#ticket = options.ticket;
    this.#nodes = new Nodes([options.urls].flat(), options.nodesPath ?? 'nodes.json', options.discovered ?? []);
    // Deferred, so that no callback runs before the application has this object.
    this.#timer = setTimeout(() => this.#connect());
  }

  /** Leaves the channel. No callback follows. */
  async close() {
    const { connection } = this;
    const unwatchPage = this.#unwatchPage;
    this.#unwatchPage = undefined;
    this.#generation++;
    clearTimeout(this.#timer);
    this.#watchdog?.stop();
    this.#nodes.unfollow();
    this.connection = null;
    this.isConnected = false;
    await connection?.disconnect().catch(() => {});
    unwatchPage?.();
  }

  async #connect() {
    const { create, stream, on = {}, onConnected, onEnded, onTicket, onTransfer, onWaiting } = this.#options;
    const urls = this.#nodes.urls();
    const generation = this.#generation;
    const lost = (cause) => this.#generation === generation && this.#lost({ ...cause, urls });
    // The device can fall asleep at any step of an attempt.
    const mayContinue = () => {
      if (this.#isOfflineTooLong()) {
        lost({});
      }
      return this.#generation === generation;
    };
    if (!mayContinue()) {
      return;
    }
    let connection;
    try {
      connection = create(urls);
    } catch (error) {
      onEnded?.({ error, urls });
      return;
    }
    const onTimeout = () => lost({ error: new Error('Signaling connection timeout') });
    this.#timer = setTimeout(onTimeout, CONNECT_TIMEOUT_MS);
    // A token cannot be fetched while the network is down, so a rejection is a failed attempt.
    connection = await Promise.resolve(connection).catch((error) => lost({ error }));
    if (!mayContinue()) {
      return;
    }
    const watchdog = new Watchdog(connection, this.#nodes, (details) => lost({ silence: true, ...details }));
    this.connection = connection;
    this.#watchdog = watchdog;
    resume(connection, { previous_connection_id: this.#previousId, session_token: this.#ticket, waiting_room: onWaiting && true, transfer: onTransfer && true });
    // The SDK's disconnect() compresses its message asynchronously, which a closing page never finishes.
    const onPageHide = () => {
      lost({ error: new Error('The page was unloaded') });
      connection.pc?.close();
    };
    globalThis.addEventListener?.('pagehide', onPageHide);
    this.#unwatchPage = () => globalThis.removeEventListener?.('pagehide', onPageHide);
    const own = {
      signaling: (event) => (this.isConnected || mayContinue()) && watchdog.onSignaling(event),
      // Codes from 4999 on, and their reasons, are the SDK's own.
      disconnect: (event) => lost({ event, reason: event.code < 4999 ? event.reason : undefined }),
    };
    // The SDK keeps one callback for each event.
    for (const name of Object.keys({ ...on, ...own })) {
      connection.on(name, (event) => {
        if (this.connection === connection) {
          own[name]?.(event);
          on[name]?.(event, connection);
        }
      });
    }
    // Wrapped, because the application may have set its own callback in create().
    const onPush = connection.callbacks.push;
    connection.callbacks.push = (message, ...rest) => {
      if (onTransfer && message.starling_transfer_channel_id) {
        if (this.connection === connection) {
          this.#ticket = message.starling_transfer_token;
          this.#previousId = undefined;
          this.#wasConnected = true;
          onTransfer(message.starling_transfer_channel_id, this.#ticket);
          lost({ transfer: true });
        }
      } else if (!message.starling_session_token) {
        onPush?.(message, ...rest);
      } else if (this.connection === connection) {
        this.#ticket = message.starling_session_token;
        onTicket?.(this.#ticket);
      }
    };
    if (onWaiting) {
      this.#allowWaiting(connection, mayContinue, onTimeout);
    }
    try {
      const media = await stream?.();
      if (mayContinue()) {
        await connection.connect(media);
      }
    } catch (error) {
      // After a redirect, only the message has the reason.
      lost({ error, reason: /CloseEventReason:'(.*)'/s.exec(error?.message)?.[1] });
      return;
    }
    if (!mayContinue()) {
      // The SDK cannot cancel an attempt whose WebSocket is not open yet.
      connection.disconnect().catch(() => {});
      return;
    }
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => { this.#attempts = 0; }, STABLE_MS);
    this.#refusals = 0;
    this.#previousId = connection.connectionId;
    this.#wasConnected = true;
    this.isConnected = true;
    this.#nodes.follow(connection.connectedSignalingUrl);
    watchdog.start();
    this.#offersLeft = Infinity;
    onConnected?.(connection);
  }

  /** From the event that begins a wait until the offer, the node's pings take the place of both timeouts for connecting. */
  #allowWaiting(connection, mayContinue, onTimeout) {
    const { callbacks, signalingOnMessageTypePing: answerPing } = connection;
    const { notify, signaling } = callbacks;
    let isWaiting = false;
    const onSilence = () => {
      this.#waitSilenceMs *= 2;
      onTimeout();
    };
    const heard = (onExpired, timeoutMs) => {
      this.#lastOnlineMs = Date.now();
      clearTimeout(this.#timer);
      this.#timer = setTimeout(onExpired, timeoutMs);
    };
    callbacks.notify = (event, ...rest) => {
      if (event.event_type === 'waiting_room.waiting' && mayContinue()) {
        isWaiting = true;
        this.#offersLeft = Math.min(this.#offersLeft, OFFERS_AFTER_WAIT);
        this.#wasConnected = true;
        connection.clearConnectionTimeout();
        this.#nodes.follow(connection.ws.url);
        heard(onSilence, this.#waitSilenceMs);
        this.#options.onWaiting(true);
      }
      notify?.(event, ...rest);
    };
    // The SDK has no callback for pings.
    connection.signalingOnMessageTypePing = (ping) => {
      if (isWaiting && mayContinue()) {
        this.#attempts = 0;
        heard(onSilence, this.#waitSilenceMs);
      }
      return answerPing.call(connection, ping);
    };
    callbacks.signaling = (event) => {
      if (event.type === 'onmessage-offer' && mayContinue()) {
        if (isWaiting) {
          isWaiting = false;
          heard(onTimeout, CONNECT_TIMEOUT_MS);
        }
        this.#wasConnected &&= --this.#offersLeft > 0;
        // Also if the wait was on an earlier connection.
        this.#options.onWaiting(false);
      }
      signaling(event);
    };
  }

  #isOfflineTooLong() {
    return this.#wasConnected && Date.now() - this.#lastOnlineMs > (this.#options.maxOfflineMs ?? Infinity);
  }

  async #lost(cause) {
    const { shouldRetry, onReconnecting, onEnded } = this.#options;
    if (this.isConnected) {
      this.#lastOnlineMs = this.#watchdog.lastAwakeMs;
    }
    this.close();
    const generation = this.#generation;
    const word = cause.reason?.split(' ')[0];
    const isTemporary = !word || FAILURES.includes(word) || (TRANSIENT.includes(word) && this.#refusals++ < MAX_TRANSIENT_REFUSALS);
    if (!isTemporary) {
      // The application now knows the reason, so a retry is its own decision and a new join.
      this.#previousId = undefined;
    } else if (this.#isOfflineTooLong()) {
      onEnded?.({ ...cause, offline: true });
      return;
    }
    let retries = shouldRetry?.(cause, isTemporary);
    if (retries?.then) {
      retries = await retries.then(undefined, () => undefined);
    }
    if (this.#generation !== generation) {
      return;
    }
    if (retries ?? (isTemporary && this.#wasConnected)) {
      const ceilingMs = Math.min(FIRST_BACKOFF_MS * 2 ** this.#attempts++, MAX_BACKOFF_MS);
      this.#timer = setTimeout(() => this.#connect(), cause.addressChanged || cause.transfer ? 0 : ceilingMs * (0.25 + 0.75 * Math.random()));
      onReconnecting?.(cause);
    } else {
      onEnded?.(cause);
    }
  }
}

/** Returns the device's addresses. Browsers reveal them only to a page that may capture, which also sees device labels. */
async function localAddresses() {
  const addresses = [];
  let pc;
  let timer;
  try {
    if ((await navigator.mediaDevices.enumerateDevices()).some(({ label }) => label)) {
      pc = new RTCPeerConnection();
      pc.createDataChannel('');
      await new Promise((resolve, reject) => {
        timer = setTimeout(resolve, GATHER_TIMEOUT_MS);
        // Only a UDP candidate shows that the address can still be bound.
        pc.onicecandidate = ({ candidate }) => (candidate ? candidate.protocol === 'udp' && addresses.push(candidate.address) : resolve());
        pc.setLocalDescription().catch(reject);
      });
    }
  } catch {
    // The watchdog's timeouts still apply.
  }
  clearTimeout(timer);
  pc?.close();
  return addresses.filter((address) => !address?.endsWith('.local'));
}

/** Detects that a connection's node or the client's address is gone, several seconds before ICE does. */
class Watchdog {
  /** The wall clock at the last poll, or before a sleep that the connection may not have survived. */
  lastAwakeMs = Date.now();
  #survivedAtMs = 0;
  #connection;
  #nodes;
  #onSilence;
  #timer;
  #isStopped = false;
  /** No other candidate has the same. */
  #standbyPriorities = [];
  #canPing = false;
  #reachesStandby = false;
  #ufrag;
  /** The node's first candidate. A migration changes it, unlike a plain ICE restart. */
  #candidate;
  #hasMigrated = false;
  /** A promise of the device's addresses when the connection began. */
  #addresses;
  /** The local candidate in use, as far as the browser reveals it. */
  #local;
  #counters = new Map();
  /** Advances only while the page runs. All times below are on this clock. */
  #nowMs = 0;
  #mediaMs = 0;
  #migratesUntilMs = 0;
  /** Replaced at each sign of life: `sinceMs`, then `firstPingMs`, `lastPingMs`, and `onlineMs` when a node has answered by HTTP. */
  #silence = { sinceMs: 0 };

  constructor(connection, nodes, onSilence) {
    this.#connection = connection;
    this.#nodes = nodes;
    this.#onSilence = onSilence;
  }

  onSignaling({ type, data }) {
    const ufrag = /a=ice-ufrag:(\S+)/.exec(data?.sdp)?.[1];
    const candidate = /a=candidate:1 1 udp \d+ (\S+ \d+)/.exec(data?.sdp)?.[1];
    if (type === 'onmessage-re-offer') {
      this.#standbyPriorities = [...data.sdp.matchAll(/a=candidate:standby\S* 1 udp (\d+)/g)].map((match) => Number(match[1]));
    }
    if (type === 'onmessage-offer') {
      this.#ufrag = ufrag;
      this.#candidate = candidate;
    } else if (type === 'onmessage-re-offer' && ufrag !== this.#ufrag) {
      this.#migratesUntilMs = this.#nowMs + MIGRATION_MS;
      this.#hasMigrated ||= !candidate || candidate !== this.#candidate;
      this.#ufrag = ufrag;
    } else if (type === 'onmessage-switched') {
      this.#canPing = 'rpc' in this.#connection;
      this.#addresses = localAddresses();
    }
  }

  start() {
    const [startedMs, startedWallMs] = [performance.now(), Date.now()];
    this.#timer = setTimeout(async () => {
      const stats = await this.#connection.pc?.getStats().catch(() => null);
      if (!this.#isStopped) {
        this.#nowMs += Math.min(performance.now() - startedMs, MAX_STEP_MS);
        if (Date.now() - startedWallMs > SLEEP_MS) {
          this.#survivedAtMs = this.#nowMs + SURVIVED_MS;
        } else if (this.#nowMs >= this.#survivedAtMs) {
          this.lastAwakeMs = Date.now();
        }
        this.start();
        this.#read(stats ?? new Map());
        this.#judge();
      }
    }, POLL_MS);
  }

  stop() {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #read(stats) {
    const reports = [...stats.values()];
    const before = this.#counters;
    this.#counters = new Map();
    const grew = (type, counter) => {
      const ofType = reports.filter((report) => report.type === type);
      ofType.forEach((report) => this.#counters.set(report.id, report[counter]));
      return ofType.some((report) => report[counter] > (before.get(report.id) ?? 0));
    };
    // This counter excludes ICE checks, which a standby also answers when it cannot take over.
    const received = grew('candidate-pair', 'bytesReceived');
    if ([grew('inbound-rtp', 'packetsReceived'), grew('outbound-rtp', 'packetsSent')].includes(true)) {
      this.#mediaMs = this.#nowMs;
    }
    this.#reachesStandby = reports.some((pair) => pair.responsesReceived > 0 && this.#standbyPriorities.includes(stats.get(pair.remoteCandidateId)?.priority));
    if (received) {
      this.#local = stats.get(stats.get(reports.find(({ type }) => type === 'transport')?.selectedCandidatePairId)?.localCandidateId);
      this.#heard();
    }
  }

  #heard() {
    this.#silence = { sinceMs: this.#nowMs };
  }

  /** Browsers gather no candidates on a new network, and the node's offer of an ICE restart cannot reach them there. */
  async #checkAddresses(silence) {
    const [before, now] = await Promise.all([this.#addresses, localAddresses()]);
    silence.addressCheck = undefined;
    const keepsOwn = now.includes(this.#local?.relatedAddress || this.#local?.address);
    if (silence === this.#silence && !keepsOwn && before.some((address) => !now.includes(address)) && now.some((address) => !before.includes(address))) {
      this.#onSilence({ addressChanged: true });
    }
  }

  #judge() {
    const [nowMs, silence] = [this.#nowMs, this.#silence];
    const silentMs = nowMs - silence.sinceMs;
    if (!this.#canPing) {
      // Without pings only ICE can tell an idle connection from a dead one.
      const limitMs = this.#reachesStandby ? STANDBY_SILENCE_MS : PING_AFTER_MS + PING_TIMEOUT_MS;
      const isDisconnected = this.#connection.pc?.iceConnectionState === 'disconnected';
      // Checks were answered during this silence, so the call is idle. One lost check makes Firefox `disconnected`, so the SDK's timer decides.
      silence.isIdleFirefox ||= !isDisconnected && silentMs > FIREFOX_CONSENT_MS && navigator.userAgent?.includes('Firefox');
      if (silentMs >= limitMs && isDisconnected && !silence.isIdleFirefox) {
        this.#onSilence();
      }
      return;
    }
    if (silentMs < (silence.sinceMs - this.#mediaMs >= IDLE_MS ? IDLE_MS : PING_AFTER_MS)) {
      return;
    }
    silence.firstPingMs ??= nowMs;
    const unansweredMs = nowMs - silence.firstPingMs;
    // A client that is offline cannot reconnect anyway, and its connection may yet recover.
    const isOnline = nowMs - (silence.onlineMs ?? Infinity) >= RECOVERY_MS;
    const longestMs = this.#reachesStandby ? STANDBY_SILENCE_MS : MAX_SILENCE_MS;
    const timeoutMs = isOnline && !silence.nodeLives && nowMs >= this.#migratesUntilMs ? PING_TIMEOUT_MS : longestMs - PING_AFTER_MS;
    if (unansweredMs >= timeoutMs) {
      this.#onSilence();
    } else if (nowMs - (silence.lastPingMs ?? -Infinity) >= PING_EVERY_MS) {
      silence.lastPingMs = nowMs;
      // The node answers "no such method", which needs no permission and does not count against the rate limit.
      this.#connection.rpc('ping').catch(() => {}).then(() => this.#heard());
      if (unansweredMs > 0 && nowMs >= this.#migratesUntilMs) {
        silence.addressCheck ??= this.#checkAddresses(silence);
      }
      if (unansweredMs > 0 && !this.#reachesStandby) {
        silence.onlineCheck ??= this.#nodes.reachAny().then(() => { silence.onlineMs = this.#nowMs; }, () => {});
        // If the node lives, ICE may find another path to it. After a migration its URL is unknown.
        if (!this.#hasMigrated) {
          silence.nodeCheck ??= this.#nodes.answers(this.#connection.connectedSignalingUrl).then((lives) => { silence.nodeLives = lives; });
        }
      }
    }
  }
}

/** The signaling URLs that the application gave, and those that nodes reported. */
class Nodes {
  #given;
  #path;
  /** The application may share it between several clients. */
  #discovered;
  #timer;

  constructor(given, path, discovered) {
    this.#given = given;
    this.#path = path;
    this.#discovered = discovered;
  }

  urls() {
    return [...new Set([...this.#given, ...this.#discovered])];
  }

  follow(signalingUrl) {
    let source = signalingUrl;
    const discover = async () => {
      try {
        const reported = await (await this.#fetch(source)).json();
        // Earlier URLs stay, because a node that is cut off reports no others.
        this.#discovered.splice(0, Infinity, ...[...new Set([...reported, ...this.#discovered])].slice(0, MAX_DISCOVERED));
      } catch {
        // The call may have migrated, and its first node stopped.
        const urls = this.urls();
        source = urls[(urls.indexOf(source) + 1) % urls.length];
      }
    };
    this.unfollow();
    this.#timer = setInterval(discover, DISCOVER_EVERY_MS);
    discover();
  }

  unfollow() {
    clearInterval(this.#timer);
  }

  /** Resolves on any HTTP response, also a proxy's error without CORS headers. */
  reachAny() {
    return Promise.any(this.urls().map((url) => this.#fetch(url, 'no-cors')));
  }

  answers(signalingUrl) {
    return this.#fetch(signalingUrl).then(({ ok }) => ok, () => false);
  }

  async #fetch(signalingUrl, mode = 'cors') {
    return fetch(new URL(this.#path, signalingUrl.replace(/^ws/, 'http')), { mode, cache: 'no-store', signal: AbortSignal.timeout(MAX_SILENCE_MS) });
  }
}
