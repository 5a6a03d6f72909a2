package starling.media.engine.relay;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.relay.RelayBody;
import starling.media.engine.RelayPeerStats.Reach;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.wire.DatagramPort;

/**
 * Selects the path of a {@link RelayLink}: direct, or a detour through one other node (ADR 12). It probes only while subscriptions are
 * unanswered or a detour is in use. Time counts in ticks, so that a stall of this loop blames no link. Used by the loop's thread alone.
 */
@NullMarked
final class RelayPath implements TimerWheel.Expiry {
    private static final long TICK_NANOS = 250_000_000L;
    /** Longer than the interval of subscriptions plus an RTT, so one lost datagram starts nothing. */
    private static final int PROBE_TICKS = 4;
    private static final int SEARCH_TICKS = 6;
    private static final int SILENT_TICKS = 12;
    /** Ends a detour without answers, and a search without further subscriptions. */
    private static final int EXPIRY_TICKS = 6;
    private static final int CANDIDATES_PER_TICK = 8;
    private static final long NEVER = Long.MAX_VALUE;

    private final RelayHost host;
    private final RelayPeers peers;
    private final RelayLink link;
    private final int node;
    private final int loop;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private boolean ticking;
    private long tick;
    private long unansweredTick = NEVER;
    private long subscribedTick;
    private long confirmedTick;
    private int candidate;
    /** Null: direct. */
    private @Nullable RelayPeer via;

    /** @param node and {@code loop}: the link's other end */
    RelayPath(RelayHost host, RelayPeers peers, RelayLink link, int node, int loop) {
        this.host = host;
        this.peers = peers;
        this.link = link;
        this.node = node;
        this.loop = loop;
    }

    Reach reach() {
        return via != null ? Reach.DETOUR : isUnanswered(SILENT_TICKS) ? Reach.SILENT : Reach.DIRECT;
    }

    /** A subscription was sent, which the other end should answer. */
    void onSubscribed() {
        subscribedTick = tick;
        unansweredTick = Math.min(unansweredTick, tick);
        keepTicking();
    }

    void onAnswered() {
        unansweredTick = NEVER;
    }

    /** A probe is answered on its own path, so an answer proves both directions. The first answer wins. */
    void onProbe(int flags, int viaKey) {
        boolean direct = (flags & RelayBody.INDIRECT) == 0;
        RelayPeer third = direct || viaKey == node ? null : peers.get(viaKey);
        if (!direct && third == null) {
            return;
        }
        if ((flags & RelayBody.ANSWER) == 0) {
            probe(third, RelayBody.ANSWER);
            if ((flags & RelayBody.NOMINATED) != 0 && via == null) {
                use(third);
            }
        } else if (direct) {
            reset();
        } else if (third == via) {
            confirmedTick = tick;
        } else if (via == null && isUnanswered(SEARCH_TICKS)) {
            use(third);
            probe(third, RelayBody.NOMINATED);
        }
    }

    /** Returns to the direct path, and stops probing. */
    void reset() {
        onAnswered();
        use(null);
    }

    @Override
    public void onTimer(long nowNanos) {
        tick++;
        if (tick - subscribedTick > EXPIRY_TICKS) {
            unansweredTick = NEVER;
        }
        if (via != null && tick - confirmedTick > EXPIRY_TICKS) {
            use(null);
        }
        if (via != null || isUnanswered(PROBE_TICKS)) {
            probe(null, 0);
        }
        if (via != null) {
            // Not always nominated: after a repair, the two ends would keep each other on the detour.
            probe(via, isUnanswered(PROBE_TICKS) ? RelayBody.NOMINATED : 0);
        } else if (isUnanswered(SEARCH_TICKS)) {
            search();
        }
        ticking = false;
        keepTicking();
    }

    private void search() {
        RelayPeer[] all = peers.all();
        for (int i = 0; i < Math.min(all.length, CANDIDATES_PER_TICK); i++) {
            candidate = (candidate + 1) % all.length;
            if (all[candidate].key() != node) {
                probe(all[candidate], 0);
            }
        }
    }

    private boolean isUnanswered(int ticks) {
        return tick - unansweredTick >= ticks;
    }

    private void use(@Nullable RelayPeer third) {
        via = third;
        confirmedTick = tick;
        link.use(port(third));
        keepTicking();
    }

    private void probe(@Nullable RelayPeer third, int flags) {
        link.sendBy(port(third), RelayBody.PROBE, third == null ? flags : flags | RelayBody.INDIRECT,
                RelayBody.writeProbe(host.tools().scratch(), RelayLink.BODY_AT, third == null ? 0 : third.key()));
    }

    private DatagramPort port(@Nullable RelayPeer third) {
        return third == null
                ? host.port()
                : new DetourPort(host, third.link(host.index() % third.endpoint().ports().size()), node, loop);
    }

    private void keepTicking() {
        if (!ticking && (via != null || unansweredTick != NEVER)) {
            ticking = true;
            host.tools().timers().schedule(timer, host.tools().nowNanos() + TICK_NANOS);
        }
    }
}
