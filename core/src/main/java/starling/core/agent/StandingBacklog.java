package starling.core.agent;

import org.jspecify.annotations.NullMarked;

/**
 * Measures the part of a queue that is only delay: the smallest backlog that arriving audio finds during a window. A chunk of any size has
 * drained when the next one arrives, but the burst after a network stall has not. Not thread safe.
 */
@NullMarked
final class StandingBacklog {
    /** Longer than one chunk takes to arrive. */
    private static final long WINDOW_NANOS = 500_000_000L;

    private long windowStartNanos;
    private long windowMinNanos;
    private long standingNanos;

    StandingBacklog(long nowNanos) {
        windowStartNanos = nowNanos;
    }

    /** The arrival that ends a window also counts in the next one. */
    void onArrival(long backlogNanos, long nowNanos) {
        windowMinNanos = Math.min(windowMinNanos, backlogNanos);
        standingNanos = Math.min(standingNanos, backlogNanos);
        if (nowNanos - windowStartNanos >= WINDOW_NANOS) {
            standingNanos = windowMinNanos;
            windowMinNanos = backlogNanos;
            windowStartNanos = nowNanos;
        }
    }

    void onSkipped(long nanos) {
        standingNanos -= nanos;
        windowMinNanos -= nanos;
    }

    long nanos() {
        return standingNanos;
    }
}
