package starling.core.ice;

import org.jspecify.annotations.NullMarked;

/**
 * When to repeat the response to the latest check of a peer that does not retransmit checks. Firefox waits at least 4 s for it. The gaps grow so
 * that one burst of loss does not take all copies.
 */
@NullMarked
final class RepeatedResponse {
    private static final long[] GAPS_NANOS = {100_000_000L, 300_000_000L, 900_000_000L};

    private int repeats;
    private long dueNanos = Long.MAX_VALUE;

    /** A new response replaces the earlier one, so a flood of checks is not multiplied. */
    void start(long nowNanos) {
        repeats = 0;
        dueNanos = nowNanos + GAPS_NANOS[0];
    }

    /** Returns whether a copy is due, and schedules the next one. */
    boolean poll(long nowNanos) {
        if (nowNanos < dueNanos) {
            return false;
        }
        repeats++;
        dueNanos = repeats < GAPS_NANOS.length ? nowNanos + GAPS_NANOS[repeats] : Long.MAX_VALUE;
        return true;
    }

    long dueNanos() {
        return dueNanos;
    }
}
