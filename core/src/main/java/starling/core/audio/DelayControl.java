package starling.core.audio;

import org.jspecify.annotations.NullMarked;

/**
 * Decides how long a sender's audio waits at the node: as long as its recent retransmissions took, within a budget, and only while the uplink loses
 * audio that neither RED nor FEC covers. Not thread safe.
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
    public static final int LONGEST_BURST = 10;
    /** The mean length of a gap from which on most loss is in bursts. */
    private static final double BURST_PACKETS = 1.6;
    /** Each second. Slow, because the delay can rise only slowly again. */
    private static final long DECAY_NANOS = 5_000_000L;
    /** So long without a useful retransmission ends the delay. */
    private static final int IDLE_SECONDS = 3;

    /** For the slowest recent retransmission that was within the budget. */
    private long neededNanos;
    private int idleSeconds;
    private long limitNanos = BUDGET_NANOS;
    private double packets;
    private double lost;
    private double gaps;
    private double inTime;
    private boolean helps;

    /** @param gap the packets of audio that are missing just before the newest one, after RED */
    public void onAudio(int gap) {
        packets++;
        if (gap > 0 && gap <= LONGEST_BURST) {
            lost += gap;
            gaps++;
        }
    }

    /** A missing packet has arrived, so long after it was due. */
    public void onLate(long latenessNanos) {
        if (latenessNanos <= limitNanos) {
            inTime++;
            idleSeconds = 0;
            neededNanos = Math.max(neededNanos, latenessNanos + DECAY_NANOS);
        }
    }

    /** Returns the delay to aim for, in nanoseconds. */
    public long onSecond(long rttNanos) {
        limitNanos = Math.max(0, BUDGET_NANOS - rttNanos / 2);
        double uncovered = lost - gaps; // in-band FEC covers the last packet of a gap
        helps = uncovered / Math.max(packets, MIN_PACKETS) >= (helps ? STOP : START) && inTime >= uncovered / 4;
        neededNanos = ++idleSeconds > IDLE_SECONDS ? 0 : Math.max(0, neededNanos - DECAY_NANOS);
        packets *= FADE;
        lost *= FADE;
        gaps *= FADE;
        inTime *= FADE;
        return helps ? Math.min(neededNanos, limitNanos) : 0;
    }

    /** Whether the loss is in bursts, and retransmissions fill most of them in time. The latest may be under way. */
    public boolean repairsBursts() {
        return lost > BURST_PACKETS * gaps && inTime >= (lost - LONGEST_BURST) / 2;
    }
}
