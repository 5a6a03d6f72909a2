package starling.core.stream;

/**
 * How unstable a client's network is, from 0, stable, to 3, hardly of use: what the notify event {@code network.status} tells. Judged every
 * five seconds; it is as bad as the worse of the last two judgements, so that it gets worse at once and better after a while. Has no clock.
 */
public final class NetworkStability {
    private static final int WORST = 3;
    /** Seconds in one judgement. */
    static final int WINDOW = 5;
    /** A few packets tell nothing of a line. */
    private static final int ENOUGH_PACKETS = 50;
    private static final int NEVER = WINDOW + 1;

    /**
     * From where on a level begins; one of the three is enough.
     *
     * @param lostPercent of what goes to the client, or of what comes from it
     * @param queuedSeconds of the window in which what goes to the client queues up on its way
     * @param carriedPercent all the time, of what is chosen for the client: even the smallest pictures are too much for its line
     */
    private record Border(int lostPercent, int queuedSeconds, int carriedPercent) {
        boolean isReached(int lost, int queued, int carried) {
            return lost >= lostPercent || queued >= queuedSeconds || carried < carriedPercent;
        }
    }

    /** Of levels 1 to 3. Queues alone are never the worst: packets do arrive. */
    private static final Border[] BORDERS = {new Border(2, 2, 90), new Border(5, 4, 70), new Border(15, NEVER, 50)};

    private final Loss sent = new Loss();
    private final Loss received = new Loss();
    private int seconds;
    private int queuedSeconds;
    private int carriedPercent;
    private int latest;
    private int before;
    private boolean excused;

    /** Of one direction. */
    private static final class Loss {
        private long packets;
        private long lost;

        /** Since the last call; tracks that are gone take their packets with them. */
        int percent(long packetsNow, long lostNow) {
            long more = packetsNow - packets;
            long moreLost = Math.min(more, Math.max(0, lostNow - lost));
            packets = packetsNow;
            lost = lostNow;
            return more < ENOUGH_PACKETS ? 0 : (int) (100 * moreLost / more);
        }
    }

    /**
     * Once a second: what the line to the client does.
     *
     * @param queues whether packets queue up on it
     * @param carries of what is chosen to go over it, percent; at least 100 where nobody knows
     * @return whether a judgement is due
     */
    public boolean onSecond(boolean queues, int carries) {
        queuedSeconds += queues ? 1 : 0;
        carriedPercent = Math.max(carriedPercent, carries);
        seconds++;
        return seconds >= WINDOW;
    }

    /** The node has delayed or lost packets itself, so the next judgement is no worse than the last. */
    public void excuse() {
        excused = true;
    }

    /**
     * Judges, by totals of the present tracks.
     *
     * @param answers false: nothing has come from the client for seconds, so no line is worse
     */
    public void judge(boolean answers, long packetsSent, long lostThere, long packetsReceived, long lostHere) {
        int lostPercent = Math.max(sent.percent(packetsSent, lostThere), received.percent(packetsReceived, lostHere));
        before = latest;
        latest = !answers ? WORST : excused ? Math.min(before, level(lostPercent)) : level(lostPercent);
        excused = false;
        seconds = 0;
        queuedSeconds = 0;
        carriedPercent = 0;
    }

    private int level(int lostPercent) {
        int level = 0;
        while (level < WORST && BORDERS[level].isReached(lostPercent, queuedSeconds, carriedPercent)) {
            level++;
        }
        return level;
    }

    public int level() {
        return Math.max(latest, before);
    }
}
