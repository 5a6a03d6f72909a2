package starling.core.audio;

import org.jspecify.annotations.NullMarked;

/**
 * Decides how long a sender's audio waits at the node: as long as its recent retransmissions took, within a budget, and only while the uplink loses
 * bursts that neither RED nor FEC covers. Not thread safe.
 */
@NullMarked
public final class DelayControl {
    /** For the uplink and the wait together. Of 350 ms from mouth to ear, the rest is for the devices, the downlink and the jitter buffer. */
    private static final long BUDGET_NANOS = 220_000_000L;
    /** Shares of the packets that only a retransmission can bring. */
    private static final double START = 0.016;
    private static final double STOP = 0.008;
    /** Each second, so that about the last 15 count. */
    private static final double FADE = 0.93;
    private static final int MIN_PACKETS = 400;
    /** Longer gaps are outages, which no delay bridges. */
    static final int LONGEST_BURST = 10;
    private static final int WINDOW_SECONDS = 4;

    /** For each second, the latest retransmission that was within the budget. */
    private final long[] latestNanos = new long[WINDOW_SECONDS];
    private int second;
    private long limitNanos = BUDGET_NANOS;
    private double packets;
    private double uncovered;
    private double inTime;
    private boolean helps;

    /** @param gap the packets of audio that are missing just before the newest one, after RED */
    public void onAudio(int gap) {
        packets++;
        uncovered += gap > 1 && gap <= LONGEST_BURST ? gap - 1 : 0; // in-band FEC covers the last one
    }

    /** A missing packet has arrived, so long after it was due. */
    public void onLate(long latenessNanos) {
        if (latenessNanos <= limitNanos) {
            inTime++;
            latestNanos[second] = Math.max(latestNanos[second], latenessNanos);
        }
    }

    /** Returns the delay to aim for, in nanoseconds. */
    public long onSecond(long rttNanos) {
        limitNanos = Math.max(0, BUDGET_NANOS - rttNanos / 2);
        helps = uncovered / Math.max(packets, MIN_PACKETS) >= (helps ? STOP : START) && inTime >= uncovered / 4;
        long neededNanos = 0;
        for (long each : latestNanos) {
            neededNanos = Math.max(neededNanos, each);
        }
        second = (second + 1) % WINDOW_SECONDS;
        latestNanos[second] = 0;
        packets *= FADE;
        uncovered *= FADE;
        inTime *= FADE;
        return helps ? Math.min(neededNanos, limitNanos) : 0;
    }
}
