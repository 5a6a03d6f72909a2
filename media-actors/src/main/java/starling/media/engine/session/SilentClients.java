package starling.media.engine.session;

import org.jspecify.annotations.NullMarked;
import starling.core.ice.IceState;

/**
 * Tells a client that has lost its path from a loop or a link that is overloaded. ICE restarts and quick checks would add to an overload, and a
 * restart costs the client its standby. Used by one loop's thread.
 */
@NullMarked
final class SilentClients {
    /** Silence has a common cause if it concerns so many clients, and one in {@link #SHARE}. */
    private static final int MANY = 10;
    private static final int SHARE = 20;
    /** Each client is checked once in this time, so the last ones have answered by then. */
    private static final long RECOVERY_NANOS = 3_000_000_000L;
    /** A loop that runs a timer so late has not read its socket in time either. */
    private static final long LATE_NANOS = 250_000_000L;
    private static final long RESTART_GAP_NANOS = 200_000_000L;
    private static final int RETRY_STEPS = 5;

    private int silent;
    private boolean many;
    private int postponed;
    private long recoveredNanos = Long.MIN_VALUE;
    private long nextRestartNanos = Long.MIN_VALUE;

    /** A session that closes has {@code FAILED}. */
    void onStateChanged(IceState before, IceState now, int sessions, long nowNanos) {
        silent += (isSilent(now) ? 1 : 0) - (isSilent(before) ? 1 : 0);
        recoveredNanos = many ? nowNanos + RECOVERY_NANOS : recoveredNanos;
        many = silent >= Math.max(MANY, sessions / SHARE);
    }

    private static boolean isSilent(IceState state) {
        return state == IceState.CHECKING || state == IceState.DISCONNECTED;
    }

    boolean areMany(long nowNanos) {
        return many || nowNanos < recoveredNanos;
    }

    /** When to decide again. The times differ, because only one of the clients that are due together gets its restart. */
    long retryNanos(long nowNanos) {
        postponed = (postponed + 1) % RETRY_STEPS;
        return nowNanos + (RETRY_STEPS + postponed) * RESTART_GAP_NANOS;
    }

    /** Whether to decide later about an ICE restart that was due at that time. Disconnected clients still get theirs, a few each second. */
    boolean postpones(IceState state, long dueNanos, long nowNanos) {
        if (!areMany(nowNanos) && nowNanos - dueNanos < LATE_NANOS) {
            return false;
        }
        if (state != IceState.DISCONNECTED || nowNanos < nextRestartNanos) {
            return true;
        }
        nextRestartNanos = nowNanos + RESTART_GAP_NANOS;
        return false;
    }
}
