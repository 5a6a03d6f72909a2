package starling.api.log;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.limit.SharedRate;

/**
 * How much of one file clients may fill in a minute, all together: none can fill the disk. While half is left everybody writes;
 * then only who has written little, so that who writes most loses first and a stranger's noise hides nobody else. What is left
 * out is counted. Thread safe; never blocks for long.
 */
public final class ClientLines {
    private static final Logger LOG = LoggerFactory.getLogger(ClientLines.class);
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String what;
    private final int maxKib;
    private final LongSupplier nanoClock;
    private final SharedRate rate;
    private final AtomicLong suppressed = new AtomicLong();
    private long toldNanos;
    private boolean told;

    /**
     * @param what is written, for the operator
     * @param mibPerMinute of it
     * @param nanoClock monotonic time
     * @param random decides which addresses share a budget for a minute
     */
    public ClientLines(String what, int mibPerMinute, LongSupplier nanoClock, RandomGenerator random) {
        this.what = what;
        this.maxKib = mibPerMinute << 10;
        this.nanoClock = nanoClock;
        this.rate = new SharedRate(maxKib, MINUTE_NANOS, random);
    }

    /** Whether a client's line, or several at once, may be written. */
    public boolean pass(InetAddress client, int bytes) {
        int kib = Math.min(bytes + 1023 >> 10, maxKib / SharedRate.MODEST);
        if (take(client, kib)) {
            return true;
        }
        long total = suppressed.incrementAndGet();
        if (isToBeTold()) {
            LOG.warn(
                    "CLIENT-LINES-SUPPRESSED | clients cause more than {} MiB a minute of {}: who causes most is left out,"
                            + " {} times since the start",
                    maxKib >> 10, what, total);
        }
        return false;
    }

    /** Since the start. */
    long suppressed() {
        return suppressed.get();
    }

    private synchronized boolean take(InetAddress client, int kib) {
        return rate.pass(client.hashCode(), kib, nanoClock.getAsLong());
    }

    private synchronized boolean isToBeTold() {
        long now = nanoClock.getAsLong();
        if (told && now - toldNanos < MINUTE_NANOS) {
            return false;
        }
        told = true;
        toldNanos = now;
        return true;
    }
}
