package starling.core.bwe;

/**
 * Decides when to probe, and how fast. A server sends encodings of fixed sizes, so mostly less than the line carries: only probes tell
 * that there is room for the next one.
 *
 * A probe begins with a short look, which hardly fills a queue. Only if that promises enough, a longer one confirms it, and its result
 * counts. Nobody probes without an unmet wish. In kbit/s and microseconds.
 */
final class ProbePlan {
    static final long INTERVAL = 2_000_000;
    private static final long CALM = 1_000_000;
    private static final long RESULT_TIMEOUT = 1_000_000;
    /** Reports get lost, too. */
    private static final int ATTEMPTS = 3;

    private static final double START = 6 * DelayRate.START_KBPS;
    private static final long LOOK = 15_000;
    private static final long CONFIRM = 100_000;
    private static final long AFTERMATH = 300_000;
    private static final double STEP = 1.25;
    private static final double MIN_STEP = 200;
    private static final double PASSED = 0.7;
    private static final double CHAIN = 2;
    /** A look is short, so its result is rough: a little less than needed may be enough. */
    private static final double PROMISING = 0.7;
    /** Less may be due to packets that were held up one by one. */
    private static final double UNCLEAR = 0.35;
    /** To see whether a line carries a rate, a little more has to be sent. */
    private static final double ABOVE = 1.05;

    private enum Stage {
        IDLE, LOOK, CONFIRM
    }

    private final Probe probe = new Probe();
    private ConfirmGate gate = new ConfirmGate();
    private final Wishes wishes;
    private Stage stage = Stage.IDLE;
    /** The first packet of the present video. Before a report tells of it there is nothing to repeat, and perhaps nobody who reports. */
    private long first;
    private boolean ready;
    private boolean started;
    private int attempts;
    private double best;
    private long nextLook;
    private long timeout;
    private long settled;

    ProbePlan(Wishes wishes) {
        this.wishes = wishes;
    }

    Probe probe() {
        return probe;
    }

    /** A probe is under way, or its result. */
    boolean isActive() {
        return stage != Stage.IDLE;
    }

    /** What leaves before waits because of a probe, not because too much is sent. */
    long settled() {
        return settled;
    }

    /** A rate that would permit the next step, which only a probe may allow. */
    double unproven() {
        return wishes.needed() - 1;
    }

    /** Video begins, perhaps again, with that number: the first probe need not wait. */
    void restart(long number) {
        first = number;
        ready = false;
        started = false;
    }

    /** Stops probing until the next {@link #onReport}. Then the first probe need not wait, and earlier results do not count. */
    void suspend(long now) {
        end(now);
        restart(first);
        gate = new ConfirmGate();
    }

    /** The first probe, too, is to wait for calm. */
    void waitForCalm() {
        started = true;
    }

    /**
     * Begins and gives up probes.
     *
     * @param kbps what may be sent now
     * @param calmSince since when nothing has spoken against sending more
     */
    void onTimer(double kbps, long calmSince, long now) {
        probe.onTimer(now);
        if (isActive() && now >= timeout) {
            giveUp(now);
        }
        if (isActive() || !ready || !wishes.exceed(kbps)) {
            return;
        }
        if (!started) {
            started = true;
            best = 0;
            begin(Stage.LOOK, START, now);
        } else if (now >= nextLook && now - CALM >= calmSince) {
            best = 0;
            begin(Stage.LOOK, step(), now);
        }
    }

    long nextDeadline(double kbps, long calmSince) {
        if (probe.isSending()) {
            return probe.nextBurst();
        }
        if (isActive()) {
            return timeout;
        }
        boolean waits = ready && wishes.exceed(kbps) && calmSince < Long.MAX_VALUE;
        return waits ? Math.max(nextLook, calmSince + CALM) : Long.MAX_VALUE;
    }

    /**
     * Reports have told of everything up to that number.
     *
     * @param strained something speaks against sending more
     * @return a rate that is proven now, kbit/s, or 0
     */
    double onReport(long number, boolean strained, long now) {
        ready |= number >= first;
        if (!isActive() || !probe.isReported(number)) {
            return 0;
        }
        if (probe.isUntold()) {
            repeat(now);
            return 0;
        }
        settled = Math.max(settled, probe.settled(wishes.sent()));
        double result = probe.result();
        best = Math.max(best, result);
        boolean proof = stage == Stage.CONFIRM;
        if (proof && !wishes.exceed(result)) {
            gate.onConfirmed();
            end(now);
        } else if (proof || strained) {
            giveUp(now);
        } else {
            goOn(result > PASSED * probe.kbps(), now);
        }
        return proof ? result : 0;
    }

    /** Feedback on the probe was not read, so it proves and refutes nothing. */
    void cancel(long now) {
        if (isActive()) {
            end(now);
        }
    }

    private void giveUp(long now) {
        if (stage == Stage.CONFIRM) {
            gate.onRefuted(best, wishes.needed(), now);
        }
        end(now);
    }

    private void goOn(boolean passed, long now) {
        boolean forAll = best >= PROMISING * Wishes.ROOM * wishes.all();
        if (passed && !forAll) {
            proceed(Stage.LOOK, CHAIN * probe.kbps(), now);
        } else if (best >= PROMISING * wishes.needed() && gate.admits(best, wishes.needed(), now)) {
            proceed(Stage.CONFIRM, forAll ? wishes.useful() : Math.max(ABOVE * best, step()), now);
        } else if (attempts == 0 && best >= UNCLEAR * wishes.needed() && best < PROMISING * wishes.needed()) {
            repeat(now);
        } else {
            end(now);
        }
    }

    private void proceed(Stage next, double kbps, long now) {
        attempts = 0;
        begin(next, kbps, now);
    }

    private void repeat(long now) {
        if (++attempts < ATTEMPTS) {
            begin(stage, probe.kbps(), now);
        } else {
            end(now);
        }
    }

    private double step() {
        return Math.max(STEP * wishes.needed() / Wishes.ROOM, wishes.sent() + MIN_STEP);
    }

    private void begin(Stage next, double kbps, long now) {
        long duration = next == Stage.CONFIRM ? CONFIRM : LOOK;
        stage = next;
        probe.begin(probe.nextId(), Math.min(kbps, wishes.useful()), duration, now);
        timeout = now + duration + RESULT_TIMEOUT;
        settled = now + duration + AFTERMATH;
    }

    private void end(long now) {
        stage = Stage.IDLE;
        attempts = 0;
        nextLook = now + INTERVAL;
    }
}
