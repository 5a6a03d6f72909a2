package starling.core.sctp;

/** Runs until there is an answer: waits twice as long each time, and gives up after {@link #GIVE_UP_NANOS}. */
final class RetryTimer {
    /** So long without any progress, and the association is over. */
    static final long GIVE_UP_NANOS = 60_000_000_000L;
    static final long MAX_BACKOFF_NANOS = 3_000_000_000L;

    private long deadlineNanos = Long.MAX_VALUE;
    private long sinceNanos;
    private int expiries;

    void start(long nowNanos, long waitNanos) {
        sinceNanos = nowNanos;
        expiries = 0;
        deadlineNanos = nowNanos + waitNanos;
    }

    void stop() {
        deadlineNanos = Long.MAX_VALUE;
    }

    /** There is some answer, though not what it waits for. */
    void progress(long nowNanos) {
        sinceNanos = nowNanos;
    }

    boolean isRunning() {
        return deadlineNanos != Long.MAX_VALUE;
    }

    /** Whether there has been no answer for so long. */
    boolean hasWaited(long nowNanos, long nanos) {
        return nowNanos - sinceNanos >= nanos;
    }

    boolean isDue(long nowNanos) {
        return isRunning() && nowNanos >= deadlineNanos;
    }

    /**
     * Runs once more.
     *
     * @param waitNanos what it waited at first
     * @return false: it is time to give up
     */
    boolean again(long nowNanos, long waitNanos) {
        if (nowNanos - sinceNanos >= GIVE_UP_NANOS) {
            return false;
        }
        expiries = Math.min(expiries + 1, 8);
        deadlineNanos = nowNanos + Math.max(waitNanos, Math.min(waitNanos << expiries, MAX_BACKOFF_NANOS));
        return true;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
