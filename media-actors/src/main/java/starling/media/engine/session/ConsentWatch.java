package starling.media.engine.session;

import org.jspecify.annotations.NullMarked;

/**
 * Detects that Firefox's consent checks get lost while the call is otherwise alive. It sends one every 4 to 6 s and never retransmits it. The
 * JavaScript SDK hangs up 18 s after the last answered one at the earliest, unless an ICE restart renews the consent first.
 */
@NullMarked
final class ConsentWatch {
    /** At least two checks in a row are lost. */
    private static final long GAP_NANOS = 12_000_000_000L;
    /** ICE wakes a session every 2.5 s, so a longer interval means that the node was paused. */
    private static final long PAUSE_NANOS = 3_500_000_000L;
    /** While ICE starts, Firefox tries all paths. A check over TCP shows that it has selected TCP only this long after one over UDP. */
    private static final long TRYING_NANOS = 3_000_000_000L;

    private long dueNanos = Long.MAX_VALUE;
    private long polledNanos;
    private long restartingUntilNanos = Long.MIN_VALUE;

    /** @param stream TCP loses no checks, and a restart would only queue behind them */
    void onCheck(boolean stream, long nowNanos) {
        restartingUntilNanos = Long.MIN_VALUE;
        if (!stream) {
            dueNanos = nowNanos + GAP_NANOS;
        } else if (nowNanos >= dueNanos - GAP_NANOS + TRYING_NANOS) {
            suspend();
        }
        polledNanos = nowNanos;
    }

    /** Until the next check. A second restart would make Firefox give up its working path. */
    void suspend() {
        dueNanos = Long.MAX_VALUE;
    }

    /** Whether it has caused a restart, and Firefox has sent no check since. */
    boolean isRestarting(long nowNanos) {
        return nowNanos < restartingUntilNanos;
    }

    long dueNanos() {
        return dueNanos;
    }

    /**
     * Returns true once for each gap. Call it at each timer of the session.
     *
     * @param overloaded the node may have dropped the checks itself, and restarts would add to its load
     */
    boolean needsRestart(boolean overloaded, long nowNanos) {
        if (dueNanos != Long.MAX_VALUE && (overloaded || nowNanos - polledNanos > PAUSE_NANOS)) {
            dueNanos = nowNanos + GAP_NANOS;
        }
        polledNanos = nowNanos;
        if (nowNanos < dueNanos) {
            return false;
        }
        suspend();
        return true;
    }

    void onRestart(long nowNanos) {
        restartingUntilNanos = nowNanos + GAP_NANOS;
    }
}
