package starling.core.audio;

/**
 * The audio loss of one direction that is worth repairing: the worst five seconds of the last ten, so that repair starts early and does not
 * flap. Loss during congestion does not count, since more packets would make it worse. Not thread safe.
 */
public final class LossMeter {
    /** Browsers report on audio every five seconds. */
    private static final int WINDOW_SECONDS = 5;
    private static final int HOLD_SECONDS = 5;
    /** A few packets, as with DTX, say little. */
    private static final int MIN_PACKETS = 150;
    /** An RTT so far above the lowest one means a full queue. */
    private static final long QUEUE_NANOS = 150_000_000L;
    /** Lets the lowest RTT follow a client to a slower path. */
    private static final long BASE_RISE_NANOS = 1_000_000L;
    /** More loss than any radio link has: a policer drops the excess. */
    private static final int POLICED_PERCENT = 40;
    /** Heavy loss also hits too many retransmissions and blocks. It begins and ends at these values. */
    private static final int HEAVY_PERCENT = 8;
    private static final int LIGHT_PERCENT = 5;
    /** Retransmissions arrive in time up to about this RTT. */
    private static final long SHORT_RTT_NANOS = 100_000_000L;
    private static final long UNKNOWN = Long.MAX_VALUE / 2;

    private final int[] expected = new int[WINDOW_SECONDS];
    private final int[] lost = new int[WINDOW_SECONDS];
    private final byte[] percents = new byte[HOLD_SECONDS];
    private int second;
    private long baseRttNanos = UNKNOWN;
    private boolean congested;
    private boolean heavy;
    private int percent;

    /**
     * Takes the counts of the last second.
     *
     * @param rttNanos 0 or less: unknown
     * @param queueing whether other signs show a growing queue
     */
    public void onSecond(long expectedPackets, long lostPackets, long rttNanos, boolean queueing) {
        if (rttNanos > 0) {
            baseRttNanos = Math.min(baseRttNanos + BASE_RISE_NANOS, rttNanos);
        }
        congested = queueing || rttNanos > baseRttNanos + QUEUE_NANOS;
        second = (second + 1) % HOLD_SECONDS;
        expected[second % WINDOW_SECONDS] = (int) expectedPackets;
        lost[second % WINDOW_SECONDS] = congested ? 0 : (int) lostPackets;
        long allExpected = 0;
        long allLost = 0;
        for (int i = 0; i < WINDOW_SECONDS; i++) {
            allExpected += expected[i];
            allLost += lost[i];
        }
        int now = (int) Math.max(0, Math.min(100, 100 * allLost / Math.max(allExpected, MIN_PACKETS)));
        congested |= now > POLICED_PERCENT;
        percents[second] = (byte) now;
        percent = 0;
        for (byte each : percents) {
            percent = Math.max(percent, each);
        }
        heavy = percent >= HEAVY_PERCENT || (heavy && percent > LIGHT_PERCENT);
    }

    public int percent() {
        return percent;
    }

    public boolean isCongested() {
        return congested;
    }

    public boolean isHeavy() {
        return heavy;
    }

    /** By the RTT without queues: a queue is no reason for redundancy. */
    public boolean hasShortRtt() {
        return baseRttNanos <= SHORT_RTT_NANOS || baseRttNanos == UNKNOWN;
    }
}
