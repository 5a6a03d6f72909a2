package starling.core.bwe;

/** The rate for a receiver with transport-wide feedback: what delay, loss and probes tell together. In kbit/s and microseconds. */
final class FeedbackRate {
    /** What arrives while the line is full is measured over a short time: before, it was not full. */
    private static final int RECENT = 200_000;
    private static final int RECENT_PACKETS = 10;
    private static final double HELD_UP = 0.85;
    private static final long STRAINED = 300_000;
    /** More arrives than leaves: the queue gets shorter, whatever the trend still says. */
    private static final double DRAINING = 1.05;

    private static final long QUEUEING = 2_000_000;
    private static final long OUTAGE = 1_000_000;
    /** No store keeps moving video for longer. */
    private static final long LONG_OUTAGE = 4_000_000;
    /** An outage of up to 15 s leaves the rate as it is, so that the key frame after it is not paced at a fraction of the bandwidth. */
    private static final long SILENCE = 16_000_000;
    private static final long FADE_INTERVAL = 1_000_000;
    private static final double FADE = 0.8;
    /** The smallest encoding flows in any case, or nothing would ever be measured again. */
    private static final double SMALLEST_ENCODING = 150;

    private final SentPackets sent;
    private final ProbePlan plan;
    private final VideoSuspension suspension;
    private final FeedbackReader report;
    private final QueueDelay queue = new QueueDelay();
    private final DelayDetector delay = new DelayDetector();
    private AckedRate acked = new AckedRate();
    private final SentRate sentRate = new SentRate();
    private LossShare loss = new LossShare();
    private final DelayRate delayRate = new DelayRate();
    private LossLimit lossLimit = new LossLimit();
    private long roundTrip = 100_000;
    private boolean heldUp;
    private long overuseAt = Long.MIN_VALUE / 2;
    private boolean started;
    /** Up to here reports have told. */
    private long reported;
    private long reportedAt;
    private long outageEnded = Long.MIN_VALUE / 2;
    private boolean longOutageEnded;
    private long newestSent;
    private long silenceCheck;

    FeedbackRate(SentPackets sent, ProbePlan plan, VideoSuspension suspension) {
        this.sent = sent;
        this.plan = plan;
        this.suspension = suspension;
        this.report = new FeedbackReader(sent);
    }

    /** Whether the receiver sends such reports at all. */
    boolean isUsable() {
        return started;
    }

    double kbps() {
        return Math.min(delayRate.kbps(), lossLimit.kbps());
    }

    /** Since when nothing has spoken against sending more; {@link Long#MAX_VALUE} = something does, or nobody tells. */
    long calmSince() {
        return delay.calmSince();
    }

    /** Whether what is sent now is too much, not only what could be sent. */
    boolean isCongested(long now) {
        return suspension.isActive() || heldUp || now - STRAINED >= delay.strainedSince();
    }

    boolean isQueueing(long now) {
        return suspension.isActive() || now - overuseAt < QUEUEING;
    }

    /** Heavy random loss also stalls video, but builds no queue. A full queue shows by its loss, as its delay has no trend. */
    boolean isOverloaded(boolean stalled, long now) {
        return (stalled && queue.wasLong(now)) || (queue.isLong() && loss.share() > LossLimit.HIGH);
    }

    long queueMicros(long now) {
        return queue.micros(now);
    }

    boolean isAfterOutage(long now) {
        return now - outageEnded < OUTAGE || isUnreported(OUTAGE, now); // a NACK may come before the first report
    }

    boolean pollLongOutage() {
        boolean ended = longOutageEnded;
        longOutageEnded = false;
        return ended;
    }

    private boolean isUnreported(long micros, long now) {
        return started && now - reportedAt >= micros && sent.leftBy(reported + 1, now - micros, now);
    }

    void onRoundTrip(long micros) {
        roundTrip = micros;
        delayRate.roundTrip(micros);
    }

    /** Begins with what another node has found. */
    void resume(double kbps) {
        delayRate.set(kbps, 0);
    }

    /** Starts over with a rate, after a time without video. */
    void restart(long now) {
        delayRate.set(DelayRate.START_KBPS, now);
    }

    void onFeedback(byte[] b, int off, int length, double target, long now) {
        if (!report.reset(b, off, length, now)) {
            return;
        }
        if (isUnreported(OUTAGE, now)) {
            longOutageEnded = isUnreported(LONG_OUTAGE, now);
            outageEnded = now;
            acked.skip();
        }
        reportedAt = now;
        int missing = 0;
        boolean news = false;
        while (report.next()) {
            if (!news && started && report.number() > reported + 1) {
                acked.skip();
            }
            news = true;
            reported = Math.max(reported, report.number());
            if (report.received()) {
                onReceived(now);
            } else {
                missing++;
                onMissing();
            }
        }
        if (news) {
            started = true;
            silenceCheck = now + SILENCE;
            acked.endReport();
            loss.endReport(outageEnded == now ? 0 : missing); // an outage says nothing about the bandwidth
            if (report.received()) {
                queue.update(report.sentMicros(), report.arrivalMicros(), now);
            }
            if (suspension.isActive()) {
                awaitRecovery(now);
            } else {
                evaluate(target, now);
            }
        }
    }

    /** Without video, only probes measure the bandwidth. After the recovery, the measurements of the collapse are void. */
    private void awaitRecovery(long now) {
        double kbps = suspension.onReport(reported, queue, now);
        if (kbps > 0) {
            delayRate.set(kbps, now);
            delay.restart();
            acked = new AckedRate();
            loss = new LossShare();
            lossLimit = new LossLimit();
            heldUp = false;
            overuseAt = now - QUEUEING;
            plan.suspend(now);
            plan.onReport(reported, false, now);
        }
    }

    void skipFeedback(byte[] b, int off, int length, long now) {
        if (!report.reset(b, off, length, now)) {
            return;
        }
        while (report.next()) {
            reported = Math.max(reported, report.number());
        }
        silenceCheck = now + SILENCE;
        reportedAt = now;
        plan.cancel(now);
        heldUp = false;
        acked.skip();
        delay.restart();
    }

    /** When to look whether reports still come. */
    long silenceCheck() {
        return started ? silenceCheck : Long.MAX_VALUE;
    }

    /** Lowers the rate while packets leave and no report comes. */
    void onTimer(long now) {
        if (now < silenceCheck()) {
            return;
        }
        silenceCheck = now + FADE_INTERVAL;
        if (sent.leftBy(reported + 1, now - SILENCE, now)) {
            delay.note(false, true, now);
            delayRate.set(Math.min(delayRate.kbps(), Math.max(FADE * delayRate.kbps(), SMALLEST_ENCODING)), now);
        }
    }

    private void onReceived(long now) {
        int bytes = report.bytes();
        long left = report.sentMicros();
        newestSent = Math.max(newestSent, left);
        long arrival = report.arrivalMicros();
        acked.add(bytes, left, arrival);
        loss.onReceived(report.wasMissing());
        if (report.probe() == 0) {
            delay.onReceived(left, arrival, now);
        } else if (report.probe() == plan.probe().id()) {
            plan.probe().onReceived(bytes, left, arrival);
        }
    }

    private void onMissing() {
        if (report.probe() == plan.probe().id()) {
            plan.probe().onMissing();
        }
    }

    private void evaluate(double target, long now) {
        boolean window = loss.endWindow(now);
        sentRate.update(sent.allBytes(), now);
        double ackedKbps = Math.min(acked.bps() / 1e3, sentRate.most());
        boolean recent = acked.measure(RECENT, RECENT_PACKETS);
        boolean settled = newestSent >= plan.settled();
        heldUp = settled && recent && acked.ackedBps() < HELD_UP * acked.sentBps();
        // a thin line brings so few packets that a trend takes seconds, and over TCP nothing gets lost that would tell
        boolean stuck = !delay.isKnown() && heldUp && now - STRAINED >= delay.strainedSince();
        LinkUse use = stuck ? LinkUse.OVER : delay.use();
        if (use == LinkUse.OVER && recent) {
            ackedKbps = Math.min(acked.ackedBps(), acked.sentBps()) / 1e3;
            use = settled && acked.ackedBps() <= DRAINING * acked.sentBps() ? use : LinkUse.UNDER;
        }
        overuseAt = use == LinkUse.OVER ? now : overuseAt;
        boolean strained = use == LinkUse.OVER || heldUp || loss.share() > LossLimit.HIGH;
        delay.note(use == LinkUse.NORMAL && !strained, strained && settled, now);
        double proven = plan.onReport(reported, strained, now);
        if (proven > 0) {
            delayRate.set(Math.max(proven, HELD_UP * ackedKbps), now);
            lossLimit.onCarried(proven);
        }
        delayRate.update(use, ackedKbps, plan.unproven(), now);
        if (window) {
            lossLimit.update(loss.share(), ackedKbps, target, roundTrip, now);
        }
    }
}
