package starling.media.engine.loop;

import starling.core.load.LoopMeter;
import starling.core.load.ShedControl;

/** A loop's own load, for the parts that must not take its delays and losses for those of a client's network. Used by its thread alone. */
public final class LoopLoad {
    private static final int DELAYING_WINDOWS = 2;
    private static final long TWCC_NANOS = 1_000_000_000L;
    /** Receiver reports about audio come every five seconds. */
    private static final long REPORT_NANOS = 6_000_000_000L;

    private final LoopMeter meter;
    private long delaysUntilNanos = Long.MIN_VALUE;
    private long lossUntilNanos = Long.MIN_VALUE;

    LoopLoad(long nowNanos) {
        meter = new LoopMeter(nowNanos);
    }

    public LoopMeter meter() {
        return meter;
    }

    /** A window of the meter has ended. */
    public void onWindow(long nowNanos) {
        if (meter.overloadedWindows() >= DELAYING_WINDOWS) {
            delaysUntilNanos = nowNanos + TWCC_NANOS;
        }
        if (meter.overloadedWindows() >= ShedControl.OVERLOAD_WINDOWS) {
            lossUntilNanos = nowNanos + REPORT_NANOS;
        }
    }

    /** Whether the delays in TWCC feedback that arrives now may be the loop's. */
    public boolean explainsDelay(long nowNanos) {
        return nowNanos < delaysUntilNanos;
    }

    /** Whether the loss in reports that arrive now may be the loop's. */
    public boolean explainsLoss(long nowNanos) {
        return nowNanos < lossUntilNanos;
    }
}
