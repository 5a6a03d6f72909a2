package starling.media.engine.session;

import org.jspecify.annotations.NullMarked;
import starling.core.ice.ServerIceAgent;
import starling.core.srtp.IndexWatcher;
import starling.media.engine.MediaCheckpoint;
import starling.media.engine.track.SessionMedia;
import starling.media.engine.way.SessionTools;

/** What a session reports for the sake of a standby: on the owner that a checkpoint is due, on the standby that the client sends there. One loop's thread. */
@NullMarked
final class SessionStandby implements IndexWatcher {
    /** From a takeover to the client's answer. As for any offer; ICE ends the session of an absent client sooner. */
    private static final long ANSWER_NANOS = 30_000_000_000L;
    private static final long REPORT_NANOS = 1_000_000_000L;

    private final SessionTools session;
    private final SessionDeadline end;
    private final ServerIceAgent ice;
    private long duePackets = Long.MAX_VALUE;
    private int knownSsrcs;
    private int knownNetwork;
    private boolean waiting;
    private long nextReportNanos = Long.MIN_VALUE;

    SessionStandby(SessionTools session, SessionDeadline end, ServerIceAgent ice) {
        this.ice = ice;
        this.session = session;
        this.end = end;
    }

    void onCheckpoint(SessionMedia media, SessionDataChannels channels) {
        duePackets = packets(channels) + MediaCheckpoint.INTERVAL_PACKETS;
        knownSsrcs = media.clientSsrcs();
        knownNetwork = ice.peerNetwork();
    }

    /** A new SSRC counts, too, because a browser names a simulcast encoding only in its first packets. */
    void onTimer(SessionMedia media, SessionDataChannels channels) {
        if (duePackets != Long.MAX_VALUE && (packets(channels) >= duePackets || media.clientSsrcs() != knownSsrcs
                || ice.peerNetwork() != knownNetwork)) {
            duePackets = Long.MAX_VALUE;
            session.events().checkpointDue();
        }
    }

    @Override
    public void checkpointDue() {
        session.events().checkpointDue();
    }

    @Override
    public void indicesRunOut() {
        session.events().indicesRunOut();
    }

    void onResumedEarly() {
        session.events().resumedEarly();
    }

    /** Grows at least as fast as each of the 16-bit numbers. */
    private long packets(SessionDataChannels channels) {
        return session.out().sentPackets() + session.counters().heard() + channels.sentChunks();
    }

    /**
     * The session is a standby's, and waits for as long as its actor does. It answers only on the client's network in use. On any other, libwebrtc
     * would prune the spare pair to the owner in favour of the standby's.
     */
    void begin(int network) {
        ice.acceptOnly(network);
        waiting = true;
        end.setUpBy(Long.MAX_VALUE);
    }

    /** For each DTLS, RTP or RTCP packet while there is no media; returns whether it has to be dropped. */
    boolean drops(long nowNanos) {
        if (waiting && nowNanos >= nextReportNanos) {
            nextReportNanos = nowNanos + REPORT_NANOS;
            session.events().clientTurned();
        }
        return waiting;
    }

    void onTakeOver(long nowNanos) {
        waiting = false;
        ice.acceptOnly(0);
        end.setUpBy(nowNanos + ANSWER_NANOS);
    }
}
