package starling.core.stream;

/**
 * Saves a sender the last picture, which no feedback stops as {@link SenderCap} does the larger ones: while nobody takes it, it rests at the least
 * that encoders make. Belongs to one event loop.
 */
public final class UntakenPicture {
    /** Browsers send no less, whatever they are told. */
    public static final int KBPS = 30;

    private long sinceNanos = Long.MAX_VALUE;
    private boolean resting;

    /** Whether it is to rest now. To be asked once a second, and at once when somebody takes it. */
    public boolean rests(boolean taken, long nowNanos) {
        sinceNanos = taken ? Long.MAX_VALUE : Math.min(sinceNanos, nowNanos);
        resting = !taken && nowNanos - sinceNanos >= SenderCap.UNWATCHED_NANOS;
        return resting;
    }

    /** As it was said last. */
    public boolean isResting() {
        return resting;
    }
}
