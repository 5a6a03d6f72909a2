package starling.core.stream;

/**
 * Merges everybody's wish for a key frame of one source into few picture loss indications: the first goes out at once,
 * the next not sooner than 550 ms later, so that the sender sees less than two a second however late the first was,
 * doubling towards 3 s while no key frame arrives. Remembers that somebody waits
 * until a key frame comes, or {@value #MAX_ATTEMPTS} PLIs since the latest wish were in vain. Belongs to one event loop.
 */
public final class KeyframeGate {
    static final long MIN_INTERVAL_NANOS = 550_000_000L;
    static final long MAX_INTERVAL_NANOS = 3_000_000_000L;
    /** They take 22 s, which is longer than an outage that a connection survives by default. */
    static final int MAX_ATTEMPTS = 10;
    /** A sender can fake an outage with each packet. */
    private static final long MIN_OUTAGE_INTERVAL_NANOS = 1_000_000_000L;

    private int attemptsLeft;
    private long nextOutageNanos = Long.MIN_VALUE;
    private boolean waiting;
    private long waitingSince;
    /** A PLI was sent and no key frame came since. */
    private boolean unanswered;
    private boolean sentBefore;
    private long sentAt;
    private long intervalNanos = MIN_INTERVAL_NANOS;

    /** Somebody needs a key frame. True: {@link #poll} says yes now. */
    public boolean request(long nowNanos) {
        attemptsLeft = MAX_ATTEMPTS;
        if (!waiting) {
            waiting = true;
            waitingSince = nowNanos;
        }
        return due(nowNanos);
    }

    /** A key frame began to arrive: everybody who waited has it. */
    public void onKeyFrame(long nowNanos) {
        waiting = false;
        unanswered = false;
        intervalNanos = MIN_INTERVAL_NANOS;
    }

    /**
     * The sender is back after an outage, in which the PLIs so far were lost: the next one need not wait.
     *
     * @return false if that was reported a moment ago, and changes nothing
     */
    public boolean onOutage(long nowNanos) {
        if (nowNanos < nextOutageNanos) {
            return false;
        }
        nextOutageNanos = nowNanos + MIN_OUTAGE_INTERVAL_NANOS;
        unanswered = false;
        sentBefore = false;
        intervalNanos = MIN_INTERVAL_NANOS;
        return true;
    }

    /** True: send a PLI now. */
    public boolean poll(long nowNanos) {
        if (!due(nowNanos)) {
            return false;
        }
        if (unanswered) {
            intervalNanos = Math.min(2 * intervalNanos, MAX_INTERVAL_NANOS);
        }
        unanswered = true;
        sentBefore = true;
        sentAt = nowNanos;
        waiting = --attemptsLeft > 0;
        return true;
    }

    /** Whether the sender had to be asked a third time for the next key frame: one request or its answer may be lost on the way. */
    public boolean isIgnored() {
        return intervalNanos > 2 * MIN_INTERVAL_NANOS;
    }

    /** Whether a key frame that comes now seems to be what was asked for. */
    public boolean isAnswer(long nowNanos) {
        return unanswered && !isIgnored() && nowNanos - sentAt < MIN_INTERVAL_NANOS;
    }

    /** When {@link #poll} says yes, perhaps in the past; {@link Long#MAX_VALUE} = nobody waits. */
    public long nextDeadlineNanos() {
        if (!waiting) {
            return Long.MAX_VALUE;
        }
        return sentBefore ? Math.max(waitingSince, sentAt + intervalNanos) : waitingSince;
    }

    private boolean due(long nowNanos) {
        return waiting && (!sentBefore || nowNanos - sentAt >= intervalNanos);
    }
}
