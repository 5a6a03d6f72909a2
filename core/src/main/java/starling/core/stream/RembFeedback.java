package starling.core.stream;

import starling.core.rtcp.RtcpWriter;

/**
 * Tells a sender how much it may send at most, by REMB. A browser takes the smaller one of this and its own estimate, and keeps to it until
 * it is told another value: so a limit that has ended is taken back by a high one. Belongs to one event loop.
 */
public final class RembFeedback {
    static final long INTERVAL_NANOS = 1_000_000_000L;
    /** As long as it has no estimate of its own, a browser takes a limit for an invitation to send that much. */
    static final long FIRST_NANOS = 2_000_000_000L;
    /** Told when there is no limit. */
    static final long UNLIMITED_BPS = 100_000_000L;
    /** How often the end of a limit is told: packets get lost. */
    static final int TAKEN_BACK = 5;

    private final long firstNanos;
    private final boolean always;
    private long bitrateBps = UNLIMITED_BPS;
    private long nextNanos;
    private long left;

    /** @param estimates whether the sender has an estimate of its own; else it is told something from now on, limit or not */
    public RembFeedback(boolean estimates, long nowNanos) {
        always = !estimates;
        firstNanos = always ? nowNanos : nowNanos + FIRST_NANOS;
        nextNanos = firstNanos;
        left = always ? Long.MAX_VALUE : 0;
    }

    /** @param maxBitrateBps bits per second, everything included; 0 = no limit */
    public void limit(long maxBitrateBps, long nowNanos) {
        long told = maxBitrateBps > 0 ? maxBitrateBps : UNLIMITED_BPS;
        if (told == bitrateBps) {
            return;
        }
        bitrateBps = told;
        nextNanos = Math.max(firstNanos, nowNanos);
        left = always || maxBitrateBps > 0 ? Long.MAX_VALUE : TAKEN_BACK;
    }

    /** The sender may keep to a limit of another node: it is told what holds here, also if that is none. */
    public void resume() {
        left = Math.max(left, TAKEN_BACK);
    }

    /** Writes a REMB if one is due, else nothing (0). */
    public int writeFeedback(byte[] b, int off, long senderSsrc, long mediaSsrc, long nowNanos) {
        if (nowNanos < nextDeadlineNanos()) {
            return 0;
        }
        nextNanos = nowNanos + INTERVAL_NANOS;
        left--;
        return RtcpWriter.remb(b, off, senderSsrc, mediaSsrc, bitrateBps);
    }

    public long nextDeadlineNanos() {
        return left > 0 ? nextNanos : Long.MAX_VALUE;
    }
}
