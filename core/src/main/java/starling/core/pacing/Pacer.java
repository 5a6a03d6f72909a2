package starling.core.pacing;

/**
 * Lets packets go no faster than a line takes them. Counts time instead of bytes: until when the line is busy with what has left already.
 * Belongs to one event loop.
 */
public final class Pacer {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long SCALE = 1_000;

    private final int percent;
    private final long burstNanos;
    /** How long a byte takes, in billionths of a millisecond; 0 = no time at all. */
    private long byteTime;
    private long busyUntilNanos = Long.MIN_VALUE / 2;

    /**
     * @param percent of the line's rate that may be used
     * @param burstNanos so much of the line's time may be used at once
     */
    public Pacer(int percent, long burstNanos) {
        this.percent = percent;
        this.burstNanos = burstNanos;
    }

    /** @param bitsPerSecond that the line carries; 0 = whatever comes */
    public void rate(long bitsPerSecond) {
        byteTime = bitsPerSecond <= 0 ? 0 : 8 * NANOS_PER_SECOND * SCALE / bitsPerSecond * 100 / percent;
    }

    /** Also applies a higher rate to the bytes that have left. Otherwise the probe that found the rate would block video for seconds. */
    public void rate(long bitsPerSecond, long nowNanos) {
        long before = byteTime;
        rate(bitsPerSecond);
        if (byteTime < before && busyUntilNanos > nowNanos) {
            busyUntilNanos = nowNanos + (long) ((double) (busyUntilNanos - nowNanos) * byteTime / before);
        }
    }

    /** Whether one more packet may leave now. */
    public boolean admits(long nowNanos) {
        return byteTime == 0 || nowNanos >= nextNanos();
    }

    public void onSent(int bytes, long nowNanos) {
        busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + bytes * byteTime / SCALE;
    }

    /** When the next packet may leave. */
    public long nextNanos() {
        return busyUntilNanos - burstNanos;
    }
}
