package starling.core.load;

/**
 * Decides by how much one media loop changes the video that it forwards. It cuts within half a second of an overload. It gives back in
 * growing steps, and waits twice as long each time that this has overloaded the loop again. Belongs to one event loop.
 */
public final class ShedControl {
    /** The result of {@link #onWindow} when nothing is to be done. */
    public static final int NO_CHANGE = -1;
    /** A key frame for a thousand viewers keeps a loop busy for two or three windows. */
    public static final int OVERLOAD_WINDOWS = 4;

    /** Time for a cut to show: queues drain, and a smaller simulcast encoding needs a key frame. */
    private static final int WINDOWS_BETWEEN_CUTS = 3;
    private static final int FIRST_CUT_PERCENT = 70;
    private static final int FURTHER_CUT_PERCENT = 50;
    /** Above the load at which clients are refused: whoever was admitted gets the video back. */
    private static final int AIM_BUSY_PERCENT = 92;
    private static final int FIRST_GROWTH_PERCENT = 10;
    private static final int MOST_GROWTH_PERCENT = 100;
    private static final int LEAST_GROWTH_PERCENT = 4;
    /** The meter has a whole second of the new load by then. */
    private static final long STEP_NANOS = 2_200_000_000L;
    private static final long FIRST_HOLD_NANOS = 4_000_000_000L;
    private static final long LONGEST_HOLD_NANOS = 128_000_000_000L;
    /** An overload so soon after a raise is put down to it. */
    private static final long FAILED_RAISE_NANOS = 10_000_000_000L;
    /** Of the load that remained after a cut: with less than this the cause has gone, and there is no need to wait. */
    private static final int RELIEVED_PERCENT = 66;

    private long holdNanos = FIRST_HOLD_NANOS;
    private long holdUntilNanos;
    private long nextStepNanos;
    private long raiseFailsUntilNanos = Long.MIN_VALUE;
    private int growthPercent = FIRST_GROWTH_PERCENT;
    /** The load after the latest cut had shown; -1 until then. */
    private int settledBusyPercent = -1;

    /**
     * @param shedding whether any video is reduced at present
     * @return how much of the present video is to be forwarded, in percent, or {@link #NO_CHANGE}. 100 asks for the same amount, shared
     *     anew, as tracks and priorities change.
     */
    public int onWindow(int overloadedWindows, int busyPercent, boolean shedding, long nowNanos) {
        if (overloadedWindows >= OVERLOAD_WINDOWS) {
            return cut(overloadedWindows - OVERLOAD_WINDOWS, nowNanos);
        }
        if (!shedding || overloadedWindows > 0 || nowNanos < nextStepNanos) {
            return NO_CHANGE;
        }
        nextStepNanos = nowNanos + STEP_NANOS;
        if (settledBusyPercent < 0) {
            settledBusyPercent = busyPercent;
        } else if (100 * busyPercent < RELIEVED_PERCENT * settledBusyPercent) {
            holdUntilNanos = nowNanos;
        }
        int growth = Math.min(growthPercent, 100 * AIM_BUSY_PERCENT / Math.max(1, busyPercent) - 100);
        if (nowNanos < holdUntilNanos || growth < LEAST_GROWTH_PERCENT) {
            return 100;
        }
        growthPercent = Math.min(MOST_GROWTH_PERCENT, 2 * growth);
        raiseFailsUntilNanos = nowNanos + FAILED_RAISE_NANOS;
        return 100 + growth;
    }

    private int cut(int windowsSinceFirst, long nowNanos) {
        if (windowsSinceFirst == 0) {
            boolean failedRaise = nowNanos < raiseFailsUntilNanos;
            holdNanos = failedRaise ? Math.min(LONGEST_HOLD_NANOS, 2 * holdNanos) : FIRST_HOLD_NANOS;
        }
        holdUntilNanos = nowNanos + holdNanos;
        nextStepNanos = nowNanos + STEP_NANOS;
        growthPercent = FIRST_GROWTH_PERCENT;
        settledBusyPercent = -1;
        if (windowsSinceFirst % WINDOWS_BETWEEN_CUTS != 0) {
            return NO_CHANGE;
        }
        return windowsSinceFirst == 0 ? FIRST_CUT_PERCENT : FURTHER_CUT_PERCENT;
    }
}
