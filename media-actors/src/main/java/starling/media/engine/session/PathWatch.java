package starling.media.engine.session;

import starling.core.ice.IceState;
import starling.media.engine.way.ConnectionCounters;

/**
 * Whether a client whose path has died finds another one. Some do not: Firefox keeps one path alone, and sends by that until ICE begins anew.
 * Time is a parameter.
 */
final class PathWatch {
    /** Who has found another path answers and sends at least reports within this time. */
    private static final long NANOS = 1_000_000_000L;
    /** After ICE has begun anew, the client needs so long at most to have done with it, too. */
    private static final long SETTLE_NANOS = 1_000_000_000L;

    /** A client that has not called by the new names by then stays with the former ones. */
    private static final long AWAITED_NANOS = 4_000_000_000L;
    /** A restart may change the path this late on a lossy network. Restarting again then can cost Firefox its only working path. */
    private static final long RESTART_NANOS = 15_000_000_000L;
    /** Further seconds for a quiet client, whose packets cannot show that it has only lost a few checks. */
    private static final int QUIET_ROUNDS = 2;

    private final ConnectionCounters counters;
    private long dueNanos = Long.MAX_VALUE;
    /** Whether the client may still be sending on the former path. */
    private boolean changed;
    /** Whether the next path is the first one after a takeover, and so no change. */
    private boolean arriving;
    private int quietRounds;
    private long heardBefore;
    private long heardUntilRestart = -1;
    private long settledNanos = Long.MIN_VALUE;
    private long restartedNanos = Long.MIN_VALUE;

    PathWatch(ConnectionCounters counters) {
        this.counters = counters;
    }

    /** Media takes another path from now on. */
    void onPathChanged(boolean firefox, long nowNanos) {
        if (arriving) {
            arriving = false;
            return;
        }
        changed = !firefox || nowNanos >= restartedNanos + RESTART_NANOS;
        begin(nowNanos);
    }

    /** The client has not answered a check. */
    void begin(long nowNanos) {
        quietRounds = 0;
        heardBefore = counters.heard();
        dueNanos = nowNanos + NANOS;
    }

    /** The client begins ICE anew, and sends by the path that it takes then: who stays silent has nothing to send. */
    void restart(long nowNanos) {
        settledNanos = nowNanos + SETTLE_NANOS;
        restartedNanos = nowNanos;
        heardUntilRestart = counters.heard();
    }

    /** The client has come from another node, by a path that is known to work. A standby has still to select it. */
    void arrive(boolean hasPath, long nowNanos) {
        arriving = !hasPath;
        changed = false;
        dueNanos = Long.MAX_VALUE;
        settledNanos = nowNanos + SETTLE_NANOS;
    }

    /**
     * Whether ICE has not begun anew just now.
     *
     * @param awaited whether the client has still to call by the new names
     */
    boolean isSettled(boolean awaited, long nowNanos) {
        return nowNanos >= settledNanos + (awaited ? AWAITED_NANOS : 0);
    }

    /** The silence may not be the client's fault. */
    void postpone(long untilNanos) {
        dueNanos = untilNanos;
    }

    /** When {@link #isLost} wants to be asked; {@link Long#MAX_VALUE}: not at all. */
    long dueNanos() {
        return dueNanos;
    }

    /**
     * Whether it has not found one; said once.
     *
     * @param quiet the client normally sends nothing for seconds, and {@link ConsentWatch} notices if it sends on a dead path
     */
    boolean isLost(IceState state, boolean quiet, long nowNanos) {
        if (nowNanos < dueNanos) {
            return false;
        }
        dueNanos = Long.MAX_VALUE;
        long heard = counters.heard();
        if (state == IceState.CHECKING && heard != heardBefore) {
            begin(nowNanos); // packets still arrive, so a few lost checks are no reason for a restart
            return false;
        }
        if (state == IceState.CHECKING && quiet && quietRounds++ < QUIET_ROUNDS) {
            dueNanos = nowNanos + NANOS;
            return false;
        }
        // A receiver of audio is silent for seconds. That is no sign of trouble if it answers on the same path again.
        boolean sendsElsewhere = changed && !quiet && heard == heardBefore && heard != heardUntilRestart;
        changed = false;
        return state != IceState.CONNECTED || sendsElsewhere;
    }
}
