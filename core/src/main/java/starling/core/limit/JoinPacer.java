package starling.core.limit;

import java.util.concurrent.TimeUnit;

/**
 * Decides how fast a node begins set-ups, and how many clients may wait for that. Its input is how long set-ups wait for the CPU. It does
 * not count set-ups in progress, so slow networks, slow webhooks and clients that never answer have no influence.
 *
 * <p>
 * A backlog is first treated as a burst: set-ups begin whenever the CPU has room, and the other clients wait. If it lasts, set-ups are
 * paced and the queue is kept short. Pacing is needed because a set-up reaches its DTLS handshake several RTTs after it began: switching on
 * and off with that dead time would alternate between a long queue and an idle CPU. Not thread safe; time is a parameter.
 */
public final class JoinPacer {
    /** The queue's limit during a burst. */
    public static final int MAX_WAITING = 10_000;

    /** The pace holds the CPU delay here: long enough to keep the CPU busy, too short for a DTLS retransmission. */
    private static final long TARGET_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    /** A longer wait in the queue is a backlog, too. */
    private static final long NOTICEABLE_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** A backlog has ended after this time without a sign of it. */
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The measured rate is too low in a cold JVM, and after the node was idle between two waves of retries. */
    private static final int MIN_WAITING = 750;
    private static final int QUEUE_SECONDS = 4;
    private static final double AVERAGE_SECONDS = 3;
    /** The pace relative to the average rate: at most this, without any CPU delay. */
    private static final double MAX_GAIN = 1.5;
    /** With {@link #MIN_RATE}: five set-ups begin each second, whatever else uses the CPU. */
    private static final double MIN_GAIN = 0.25;
    private static final double MIN_RATE = 20;
    /** Unused pace is kept this long, because the caller's timer is late on a busy node. */
    private static final double CREDIT_SECONDS = 0.1;

    private boolean backlog;
    private long beganNanos;
    private long seenNanos;
    private long updatedNanos;
    private long delayNanos;
    private long longestWaitNanos;
    /** Since the backlog began; all three decay exponentially, so that their quotients are average rates. */
    private double started;
    private double finished;
    private double seconds;
    private double credit;

    /** @param waitNanos how long the first client in the queue has waited; 0 if there is none */
    public void onWait(long waitNanos, long nowNanos) {
        if (waitNanos > NOTICEABLE_WAIT_NANOS) {
            // A wait that reaches back to the last sign continues that backlog, however long nobody has looked.
            seeBacklog(hasBacklog(nowNanos - waitNanos), nowNanos);
            longestWaitNanos = Math.max(longestWaitNanos, waitNanos);
        }
    }

    /** @param cpuDelayNanos how long a set-up waits for the CPU at present */
    public void update(long cpuDelayNanos, long nowNanos) {
        backlog = hasBacklog(nowNanos);
        delayNanos = cpuDelayNanos;
        if (backlog) {
            double elapsed = (nowNanos - updatedNanos) / 1e9;
            double decay = Math.exp(-elapsed / AVERAGE_SECONDS);
            started *= decay;
            finished *= decay;
            seconds = seconds * decay + AVERAGE_SECONDS * (1 - decay);
            double gain = Math.pow(MAX_GAIN, 1 - (double) delayNanos / TARGET_DELAY_NANOS);
            double pace = rate() * Math.max(MIN_GAIN, gain);
            credit = Math.min(credit + pace * elapsed, 1 + pace * CREDIT_SECONDS);
        }
        updatedNanos = nowNanos;
        if (delayNanos > TARGET_DELAY_NANOS) {
            seeBacklog(backlog, nowNanos);
        }
    }

    private void seeBacklog(boolean continues, long nowNanos) {
        backlog = true;
        seenNanos = nowNanos;
        if (!continues) {
            beganNanos = nowNanos;
            updatedNanos = nowNanos;
            longestWaitNanos = 0;
            started = 0;
            finished = 0;
            seconds = 0;
        }
    }

    /** Whether a set-up may begin at the time of the last {@link #update}; if so, it is counted. */
    public boolean tryStart() {
        boolean allowed = lastedNanos(updatedNanos) < BURST_NANOS ? delayNanos <= TARGET_DELAY_NANOS : credit >= 1;
        if (allowed) {
            credit = Math.max(0, credit - 1);
            started++;
        }
        return allowed;
    }

    /** A set-up has ended with connected media. */
    public void onFinished() {
        finished++;
    }

    /** Whether clients have had to wait for a second or more, until lately. A single pause of the node does not count. */
    public boolean isBacklogged(long nowNanos) {
        return hasBacklog(nowNanos) && seenNanos - beganNanos >= LASTING_NANOS && longestWaitNanos >= LASTING_NANOS;
    }

    private boolean hasBacklog(long nowNanos) {
        return backlog && nowNanos - seenNanos < CALM_NANOS;
    }

    /** How many clients may wait: after a burst, enough to keep the node busy until refused ones try again. */
    public int queueLimit(long nowNanos) {
        return lastedNanos(nowNanos) < BURST_NANOS
                ? MAX_WAITING
                : (int) Math.min(MAX_WAITING, Math.max(MIN_WAITING, rate() * QUEUE_SECONDS));
    }

    private long lastedNanos(long nowNanos) {
        return hasBacklog(nowNanos) ? nowNanos - beganNanos : 0;
    }

    /** While the CPU works off a long queue, few set-ups begin; then those that finish show what the node can take. */
    private double rate() {
        return Math.max(MIN_RATE, Math.max(started, finished) / Math.max(1, seconds));
    }
}
