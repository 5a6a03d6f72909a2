package starling.cluster.channel;

import java.time.Duration;
import starling.core.member.ChannelCounts;
import starling.media.channel.Audience;

/**
 * Those of the audience who move, and of whom only one of the two branches has told so yet: they are in the numbers of both, or of neither. With
 * these added the sum stays what it is. Pure; not thread safe.
 */
final class MovingAudience {
    /** Both branches tell at once. One that has not after so long has told a bookkeeping before this one, or never will. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(3).toNanos();

    private ChannelCounts counts = ChannelCounts.NONE;
    private long changedNanos;

    /** What one branch has told before, and tells now. */
    void heard(Audience before, Audience now, long nowNanos) {
        if (!before.away().equals(now.away())) {
            counts = counts.plus(now.away().orElse(ChannelCounts.NONE)).minus(before.away().orElse(ChannelCounts.NONE));
            changedNanos = nowNanos;
        }
    }

    /** Less than none if arrivals were told first. */
    ChannelCounts counts() {
        return counts;
    }

    boolean isEmpty() {
        return counts.equals(ChannelCounts.NONE);
    }

    void expire(long nowNanos) {
        if (nowNanos - changedNanos >= PATIENCE_NANOS) {
            forget();
        }
    }

    void forget() {
        counts = ChannelCounts.NONE;
    }
}
