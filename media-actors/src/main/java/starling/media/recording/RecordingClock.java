package starling.media.recording;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Places what happens on the time line of a recording, whose beginning all nodes know by their clocks of day. Programs that put several
 * connections' files together know each one's place in whole seconds: so files begin at such, however little later their first frame comes.
 * Only a file that continues another one begins where that one ends.
 *
 * @param begin of the recording
 * @param beginNanos the same moment on this node's monotonic clock
 */
record RecordingClock(Instant begin, long beginNanos) {
    private static final long SECOND = 1_000_000_000;
    /** A handover is announced slightly ahead, and an overloaded node may learn of it late. Other times come from a clock that is wrong. */
    private static final Duration MAX_HANDOVER_AHEAD = Duration.ofMillis(200);
    private static final Duration MAX_HANDOVER_AGO = Duration.ofSeconds(30);

    /**
     * @param begin by the clock of the node that was asked for the recording, which may be ahead
     * @param now the same moment as {@code nowNanos}
     */
    static RecordingClock of(Instant begin, Instant now, long nowNanos) {
        return new RecordingClock(begin, nowNanos - Math.max(0, Duration.between(begin, now).toNanos()));
    }

    /** The whole second in which this is, or that of the beginning. */
    long secondOf(long nanos) {
        return beginNanos + Math.max(0, (nanos - beginNanos) / SECOND) * SECOND;
    }

    /** The time of a connection's handover between two nodes on this clock; empty if there is none, or it is implausible. */
    OptionalLong handoverNanos(@Nullable Instant handover, long nowNanos) {
        Instant now = instant(nowNanos);
        boolean plausible = handover != null && !handover.isBefore(begin)
                && !handover.isBefore(now.minus(MAX_HANDOVER_AGO)) && !handover.isAfter(now.plus(MAX_HANDOVER_AHEAD));
        return plausible
                ? OptionalLong.of(beginNanos + Duration.between(begin, handover).toNanos())
                : OptionalLong.empty();
    }

    /** Where a file with that start begins. Not in the future, since earlier frames would have no place in it. */
    static long timeZero(long startNanos, long nowNanos) {
        return startNanos - nowNanos < 0 ? startNanos : nowNanos;
    }

    Instant instant(long nanos) {
        return begin.plusNanos(nanos - beginNanos);
    }
}
