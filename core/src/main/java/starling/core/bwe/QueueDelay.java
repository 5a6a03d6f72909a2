package starling.core.bwe;

/** Measures how far the one-way delay is above its minimum. In microseconds. */
final class QueueDelay {
    private static final long EMPTY = 25_000;
    private static final long LONG = 200_000;
    private static final long SUDDEN = 400_000;
    /** The minimum rises by one part in so many, to follow clock drift and a longer route. */
    private static final int DRIFT = 2_000;

    /** Includes the offset between the two clocks. */
    private long minimum = Long.MAX_VALUE / 2;
    private long latest;
    private long updated;
    private long longAt = Long.MIN_VALUE / 2;

    /** Takes the newest packet of a report. */
    void update(long sent, long arrival, long now) {
        latest = arrival - sent;
        minimum = Math.min(latest, minimum + (now - updated) / DRIFT);
        updated = now;
        longAt = isLong() ? now : longAt;
    }

    boolean isEmpty() {
        return latest - minimum < EMPTY;
    }

    boolean isLong() {
        return latest - minimum > LONG;
    }

    /** Whether a long queue has emptied so fast that the bandwidth must have grown. */
    boolean hasDrainedSuddenly() {
        return isEmpty() && updated - longAt < SUDDEN;
    }
}
