package starling.media.actor.connection.path;

import java.util.concurrent.TimeUnit;
import starling.media.move.Handover;
import starling.media.port.MediaMeter;

/** Adds up how long a connection's ICE state machine was in trouble. Thread safe; time is a parameter. */
public final class IceClock {
    private static final String CHECKING = "checking";
    public static final String DISCONNECTED = "disconnected";

    private String state = "new";
    private long sinceNanos;
    private long checkingNanos;
    private long disconnectedNanos;

    public synchronized void enter(String next, long nowNanos) {
        checkingNanos += inState(CHECKING, nowNanos);
        disconnectedNanos += inState(DISCONNECTED, nowNanos);
        state = next;
        sinceNanos = nowNanos;
    }

    /** The client has come from another node, which has counted this; what it took to get here was no trouble. */
    public synchronized void resume(Handover.IceTimes before, long nowNanos) {
        checkingNanos = TimeUnit.MILLISECONDS.toNanos(before.checkingMillis());
        disconnectedNanos = TimeUnit.MILLISECONDS.toNanos(before.disconnectedMillis());
        sinceNanos = nowNanos;
    }

    public Handover.IceTimes export(long nowNanos) {
        MediaMeter.IceTroubles troubles = troubles(nowNanos);
        return new Handover.IceTimes(troubles.checkingMillis(), troubles.disconnectedMillis());
    }

    public synchronized MediaMeter.IceTroubles troubles(long nowNanos) {
        return new MediaMeter.IceTroubles(
                TimeUnit.NANOSECONDS.toMillis(checkingNanos + inState(CHECKING, nowNanos)),
                TimeUnit.NANOSECONDS.toMillis(disconnectedNanos + inState(DISCONNECTED, nowNanos)));
    }

    public synchronized boolean isConnected() {
        return state.equals("connected");
    }

    private long inState(String asked, long nowNanos) {
        return state.equals(asked) ? nowNanos - sinceNanos : 0;
    }
}
