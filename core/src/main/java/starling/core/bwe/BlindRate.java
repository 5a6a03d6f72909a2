package starling.core.bwe;

/**
 * The rate for a receiver without transport-wide feedback: grows from the start value while its reports tell of no loss, as far as there
 * are wishes, and heeds REMB. In kbit/s and microseconds.
 */
final class BlindRate {
    private static final double HIGH_LOSS = 0.1;
    private static final double LOW_LOSS = 0.02;
    private static final double GROWTH_PER_SECOND = 1.08;
    private static final long MAX_STEP = 5_000_000;
    /** A receiver never allows more than one and a half times of what it gets: such a REMB limits nothing. */
    private static final double AMPLE = 1.35;

    private double kbps = DelayRate.START_KBPS;
    private long updated;
    private boolean full;

    double kbps() {
        return kbps;
    }

    /** Begins with what another node has found. */
    void resume(double found) {
        kbps = found;
    }

    /** Whether much of what is sent gets lost. */
    boolean isFull() {
        return full;
    }

    /**
     * A receiver report.
     *
     * @param lost share, 0..1
     * @param sent what was sent meanwhile
     * @param useful more than this is not needed
     */
    void onLoss(double lost, double sent, double useful, long now) {
        double seconds = Math.min(now - updated, MAX_STEP) / 1e6;
        updated = now;
        full = lost > HIGH_LOSS;
        if (full) {
            kbps = Math.max(kbps * (1 - lost / 2), DelayRate.MIN_KBPS);
        } else if (lost < LOW_LOSS && kbps < useful) {
            kbps = Math.min(Math.max(kbps * Math.pow(GROWTH_PER_SECOND, seconds), sent), useful);
        }
    }

    /** What the receiver allows while so much is sent. */
    void onRemb(double allowed, double sent) {
        if (allowed < AMPLE * sent) {
            kbps = Math.max(Math.min(kbps, allowed), DelayRate.MIN_KBPS);
        }
    }
}
