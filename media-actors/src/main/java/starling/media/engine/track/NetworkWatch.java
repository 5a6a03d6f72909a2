package starling.media.engine.track;

import org.jspecify.annotations.Nullable;
import starling.core.allocation.PictureReason;
import starling.core.health.FlowMemory;
import starling.core.health.LineState;
import starling.core.media.TrackKey;
import starling.core.stream.NetworkStability;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopHistogram;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.way.ConnectionCounters;
import starling.media.engine.way.SessionTools;

/**
 * Looks once a second at what one client gets, and how its network does. Operators are told by counters, the client itself when its network
 * has become better or worse. Used by the loop's thread alone.
 */
final class NetworkWatch {
    private static final long MILLI_NANOS = 1_000_000;
    private static final int ALL_PERCENT = 100;
    private static final long LATE_NANOS = 100_000_000;
    private static final ConnectionCounter[] LEVELS = {ConnectionCounter.UNSTABLE_LEVEL0,
            ConnectionCounter.UNSTABLE_LEVEL1, ConnectionCounter.UNSTABLE_LEVEL2, ConnectionCounter.UNSTABLE_LEVEL3};

    private final SessionTools session;
    private final IncomingTracks incoming;
    private final OutgoingTracks outgoing;
    private final LoopTools tools;
    private final NetworkStability network = new NetworkStability();
    private final FlowWatch flows;
    private long lookedNanos;
    private long sentBytes;

    NetworkWatch(SessionTools session, IncomingTracks incoming, OutgoingTracks outgoing, FlowMemory<TrackKey> memory) {
        this.flows = new FlowWatch(session, memory);
        this.session = session;
        this.incoming = incoming;
        this.outgoing = outgoing;
        this.tools = session.loop();
        this.lookedNanos = tools.nowNanos();
    }

    FlowWatch flows() {
        return flows;
    }

    /**
     * To be called once a second.
     *
     * @param videoLimitKbps what the client may send as video; 0: what it likes
     */
    void look(long videoLimitKbps, long nowNanos) {
        ConnectionCounters counters = session.counters();
        long bits = Byte.SIZE * (session.out().sentBytes() - sentBytes);
        counters.set(ConnectionCounter.SENT_KBPS, bits / Math.max(1, (nowNanos - lookedNanos) / MILLI_NANOS));
        lookedNanos = nowNanos;
        sentBytes = session.out().sentBytes();
        Downlink line = countPictures(counters) ? outgoing.line() : null;
        boolean queues = line != null && line.estimator().isCongested(nowNanos);
        boolean ownLoss = tools.load().explainsLoss(nowNanos);
        if (ownLoss) {
            network.excuse();
        }
        boolean judged = network.onSecond(queues, measure(line, counters));
        counters.increment(LEVELS[network.level()]);
        if (judged) {
            judge(counters);
        }
        boolean less = counters.get(ConnectionCounter.ESTIMATE_KBPS) < counters.get(ConnectionCounter.WANTED_KBPS);
        boolean thin = line != null && less && (line.isThin() || isAny(PictureReason.LINE));
        int state = (thin ? LineState.THIN : 0)
                | (ownLoss || tools.load().meter().lateNanos() >= LATE_NANOS || isAny(PictureReason.NODE_OVERLOADED)
                        ? LineState.NODE_LATE
                        : 0)
                | (incoming.areOffered() ? LineState.OFFERED : 0)
                | LineState.ofRedDepth((int) counters.get(ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH));
        flows.look(incoming.all(), outgoing.all(), state, (int) counters.get(ConnectionCounter.ESTIMATE_KBPS),
                videoLimitKbps, nowNanos);
    }

    private boolean isAny(PictureReason reason) {
        for (OutgoingTrack out : outgoing.all()) {
            if (out.isVideo() && out.reason() == reason) {
                return true;
            }
        }
        return false;
    }

    /** @return whether the client is to get any */
    private boolean countPictures(ConnectionCounters counters) {
        boolean any = false;
        int simulcast = 0;
        for (OutgoingTrack out : outgoing.all()) {
            if (out.isVideo()) {
                any |= out.isWanted();
                simulcast += out.isWanted() && out.isSimulcast() && out.share() != null ? 1 : 0;
                tools.counters().countPicture(out.reason());
            }
        }
        counters.set(ConnectionCounter.SIMULCAST_SENDERS, simulcast);
        return any;
    }

    /** @return what the line carries of what is chosen to go over it, percent; all of it where nobody knows */
    private int measure(@Nullable Downlink line, ConnectionCounters counters) {
        long kbps = line == null ? 0 : line.estimator().targetBps() / 1_000;
        long taken = line == null ? 0 : line.allocation().takenKbps();
        counters.set(ConnectionCounter.ESTIMATE_KBPS, kbps);
        counters.set(ConnectionCounter.TARGET_KBPS, taken);
        counters.set(ConnectionCounter.WANTED_KBPS, line == null ? 0 : line.allocation().wantedKbps());
        if (line == null) {
            return ALL_PERCENT;
        }
        tools.counters().observe(LoopHistogram.LINE_KBPS, kbps);
        return line.isThin() ? (int) (ALL_PERCENT * kbps / Math.max(1, taken)) : ALL_PERCENT;
    }

    private void judge(ConnectionCounters counters) {
        long sent = 0;
        long lostThere = 0;
        for (OutgoingTrack out : outgoing.all()) {
            sent += out.stream().counters().packets();
            lostThere += out.stream().counters().remoteLost();
        }
        long received = incoming.sum(stream -> stream.counters().packets());
        int before = network.level();
        network.judge(session.answers(), sent, lostThere, received, incoming.lost());
        if (network.level() != before) {
            counters.set(ConnectionCounter.UNSTABLE_LEVEL, network.level());
            session.events().networkChanged(network.level());
        }
    }
}
