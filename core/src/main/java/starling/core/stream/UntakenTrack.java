package starling.core.stream;

/** Tells when a track that nobody takes may rest: not at once, as somebody may want it again in a moment. Belongs to one event loop. */
public final class UntakenTrack {
    private long sinceNanos = Long.MAX_VALUE;

    /** Whether it is to rest now. To be asked once a second, and at once when somebody takes it. */
    public boolean rests(boolean taken, long nowNanos) {
        sinceNanos = taken ? Long.MAX_VALUE : Math.min(sinceNanos, nowNanos);
        return !taken && nowNanos - sinceNanos >= SenderCap.UNWATCHED_NANOS;
    }
}
