package starling.core.bwe;

/** Watches how long packets wait on their way, and since when it has been normal. In microseconds. */
final class DelayDetector {
    private static final long SILENCE = 2_000_000;

    private final ArrivalGroups groups = new ArrivalGroups();
    private final DelayTrend trend = new DelayTrend();
    private long heard;
    private long calmSince = Long.MAX_VALUE;
    private long strainedSince = Long.MAX_VALUE;

    LinkUse use() {
        return trend.use();
    }

    /** Whether {@link #use} is more than a guess: the fewer packets a line carries, the longer it takes. */
    boolean isKnown() {
        return trend.isKnown();
    }

    /** Since when all has been well; {@link Long#MAX_VALUE} = it is not. */
    long calmSince() {
        return calmSince;
    }

    /** Since when something has been wrong; {@link Long#MAX_VALUE} = nothing is. */
    long strainedSince() {
        return strainedSince;
    }

    void onReceived(long sent, long arrival, long now) {
        if (now - heard > SILENCE) {
            groups.clear();
            trend.clear();
        }
        heard = now;
        if (groups.add(sent, arrival, now)) {
            trend.add(groups.sentDelta() / 1e3, groups.arrivalDelta() / 1e3, arrival / 1e3);
        }
    }

    /** Forgets the delays so far. */
    void restart() {
        groups.clear();
        trend.clear();
        calmSince = Long.MAX_VALUE;
        strainedSince = Long.MAX_VALUE;
    }

    /** What reports, or their absence, say altogether. Between well and wrong is a queue that gets shorter. */
    void note(boolean calm, boolean strained, long now) {
        calmSince = calm ? Math.min(calmSince, now) : Long.MAX_VALUE;
        strainedSince = strained ? Math.min(strainedSince, now) : Long.MAX_VALUE;
    }
}
