package starling.core.bwe;

/** Measures how far the one-way delay is above its minimum. In microseconds. */
final class QueueDelay {
    private static final long EMPTY = 25_000;
    private static final long LONG = 200_000;
    private static final long SUDDEN = 400_000;
    private static final long STALE = 3_000_000;
    /** The minimum is that of the last one or two windows, so it follows a longer route and a jump of the receiver's clock. */
    private static final long WINDOW = 30_000_000;

    /** Includes the offset between the two clocks. */
    private long minimum = Long.MAX_VALUE / 2;
    private long windowMinimum = minimum;
    private long windowBegan;
    private long latest;
    private long updated;
    private long longAt = Long.MIN_VALUE / 2;

    /** Takes the newest packet of a report. */
    void update(long sent, long arrival, long now) {
        latest = arrival - sent;
        if (now - windowBegan >= WINDOW) {
            minimum = windowMinimum;
            windowMinimum = latest;
            windowBegan = now;
        }
        windowMinimum = Math.min(windowMinimum, latest);
        minimum = Math.min(minimum, latest);
        updated = now;
        longAt = isLong() ? now : longAt;
    }

    long micros(long now) {
        return now - updated < STALE ? Math.max(0, latest - minimum) : 0;
    }

    boolean isEmpty() {
        return latest - minimum < EMPTY;
    }

    boolean isLong() {
        return latest - minimum > LONG;
    }

    boolean wasLong(long now) {
        return now - longAt < STALE;
    }

    /** Whether a long queue has emptied so fast that the bandwidth must have grown. */
    boolean hasDrainedSuddenly() {
        return isEmpty() && updated - longAt < SUDDEN;
    }
}
