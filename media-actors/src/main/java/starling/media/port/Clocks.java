package starling.media.port;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The time as a node sees it; tests give their own. Thread safe.
 *
 * @param monotonic nanoseconds since whenever, for what takes time
 * @param ofDay for what others are told
 */
public record Clocks(LongSupplier monotonic, InstantSource ofDay, Timers timers) {
    /** The machine's. */
    public static final Clocks SYSTEM = new Clocks(System::nanoTime, InstantSource.system());

    /** With the machine's timers. */
    public Clocks(LongSupplier monotonic, InstantSource ofDay) {
        this(monotonic, ofDay, SystemTimers.INSTANCE);
    }

    public long nanos() {
        return monotonic.getAsLong();
    }

    public Instant instant() {
        return ofDay.instant();
    }

    /** The clock of day as it goes on from now if nobody sets it: by this one nothing that is kept becomes old at once. */
    public InstantSource steady() {
        Instant begin = instant();
        long beginNanos = nanos();
        return () -> begin.plusNanos(nanos() - beginNanos);
    }
}
