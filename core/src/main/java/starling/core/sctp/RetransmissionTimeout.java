package starling.core.sctp;

/** How long an acknowledgement may take, from those that came (RFC 9260 section 6.3.1). */
final class RetransmissionTimeout {
    static final long INITIAL_NANOS = 500_000_000L;
    static final long MIN_NANOS = 400_000_000L;
    static final long MAX_NANOS = 60_000_000_000L;
    /** However steady the line is: peers take their time with acknowledgements. */
    private static final long MIN_VARIATION_NANOS = 27_500_000L;

    private long roundTripNanos;
    private long variationNanos;
    private long nanos = INITIAL_NANOS;

    void onMeasured(long measuredNanos) {
        if (roundTripNanos == 0) {
            roundTripNanos = measuredNanos;
            variationNanos = measuredNanos / 2;
        } else {
            variationNanos += (Math.abs(roundTripNanos - measuredNanos) - variationNanos) / 4;
            roundTripNanos += (measuredNanos - roundTripNanos) / 8;
        }
        compute();
    }

    private void compute() {
        long wait = roundTripNanos + 4 * Math.max(variationNanos, MIN_VARIATION_NANOS);
        nanos = Math.max(MIN_NANOS, Math.min(wait, MAX_NANOS));
    }

    long nanos() {
        return nanos;
    }

    /** Smoothed; 0 before anything was measured. */
    long roundTripNanos() {
        return roundTripNanos;
    }

    SendingState.RoundTrip state() {
        return new SendingState.RoundTrip(roundTripNanos, variationNanos);
    }

    void resume(SendingState.RoundTrip state) {
        roundTripNanos = state.smoothedNanos();
        variationNanos = state.variationNanos();
        if (roundTripNanos > 0) {
            compute();
        }
    }
}
