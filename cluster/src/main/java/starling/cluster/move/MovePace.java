package starling.cluster.move;

import java.time.Duration;

/**
 * How many connections may be under way at a time. Nodes that are given more than they can do miss the time limits of all moves at once, and
 * each move that waits for a processor has a longer pause: so it begins with few, and follows how long they take. Not thread safe.
 */
final class MovePace {
    static final int FEWEST = 8;
    static final int MOST = 48;
    /** Some round trips to a client on another continent and the wait for its pictures; half of the time that it has to get through. */
    static final long QUICK_NANOS = Duration.ofMillis(1_500).toNanos();

    private int sideBySide = FEWEST;

    int sideBySide() {
        return sideBySide;
    }

    /** Only those that have moved count: a client that does not follow says nothing of the nodes. */
    void moved(long tookNanos) {
        sideBySide = Math.max(FEWEST, Math.min(MOST, sideBySide + (tookNanos < QUICK_NANOS ? 1 : -1)));
    }
}
