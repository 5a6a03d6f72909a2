package starling.core.load;

/**
 * Measures how busy and how late one media loop is. It goes by the wall clock, so time that the loop loses to other processes, to a
 * container's CPU limit or to the garbage collector counts like its own work. Belongs to one event loop.
 */
public final class LoopMeter {
    private static final long WINDOW_NANOS = 100_000_000L;
    private static final long SECOND_NANOS = 1_000_000_000L;
    /** A loop that wakes up a few milliseconds late loses no capacity: it finds more packets, and sends them in one batch. */
    private static final long WAKE_UP_NANOS = 10_000_000L;
    /** A saturated loop can still take more, in larger batches. It is overloaded only when packets wait noticeably, too. */
    private static final int SATURATED_PERCENT = 95;
    private static final long OVERLOADED_LATE_NANOS = 50_000_000L;
    /** A hundredth of what a core forwards. A loop that is slow with fewer is starved or still cold, and less media would not help it. */
    private static final long LEAST_DATAGRAMS_PER_SECOND = 2_000;
    /** The JVM is still loading and interpreting the packet path. The socket's buffer bridges that, while a cut would pause video for seconds. */
    private static final long COLD_DATAGRAMS = 15_000;
    private static final long NONE = Long.MAX_VALUE;

    /**
     * About one second of the loop.
     *
     * @param lateNanos the longest that a packet or a timer may have waited
     * @param forwarding whether there was enough media to explain a high load
     * @param totalBusyNanos since the loop started
     */
    public record Second(int busyPercent, long lateNanos, boolean forwarding, long totalBusyNanos) {}

    /** The totals at the start of a window or a second, and its longest delay. */
    private final class Span {
        private long startNanos = endedNanos;
        private long startBusyNanos;
        private long startDatagrams;
        private long lateNanos;

        long nanos() {
            return endedNanos - startNanos;
        }

        int busyPercent() {
            return (int) (100 * (busyNanos - startBusyNanos) / nanos());
        }

        boolean isForwarding(long datagrams) {
            return datagrams - startDatagrams >= LEAST_DATAGRAMS_PER_SECOND * nanos() / SECOND_NANOS;
        }

        void restart(long datagrams) {
            startNanos = endedNanos;
            startBusyNanos = busyNanos;
            startDatagrams = datagrams;
            lateNanos = 0;
        }
    }

    private final Span window;
    private final Span second;
    private long endedNanos;
    private long busyNanos;
    private long dueNanos = NONE;
    /** Since when each turn has left packets unread. */
    private long behindNanos = NONE;
    private int overloadedWindows;
    private int warmOverloadedWindows;
    private Second latest = new Second(0, 0, false, 0);

    public LoopMeter(long nowNanos) {
        endedNanos = nowNanos;
        window = new Span();
        second = new Span();
    }

    /** The loop goes to sleep, until then at the latest. */
    public void sleepsUntil(long nanos) {
        dueNanos = nanos;
    }

    /**
     * @param drained whether the turn has read all packets that waited
     * @param datagrams sent and received since the loop started
     * @return whether a window of at least 100 ms has ended
     */
    public boolean onTurn(long beganNanos, long nowNanos, boolean drained, long datagrams) {
        long overslept = dueNanos == NONE ? 0 : Math.max(0, beganNanos - Math.max(dueNanos, endedNanos));
        behindNanos = Math.min(behindNanos, beganNanos - overslept);
        window.lateNanos = Math.max(window.lateNanos, nowNanos - behindNanos);
        busyNanos += nowNanos - beganNanos + Math.max(0, overslept - WAKE_UP_NANOS);
        behindNanos = drained ? NONE : behindNanos;
        dueNanos = NONE;
        endedNanos = nowNanos;
        if (window.nanos() < WINDOW_NANOS) {
            return false;
        }
        endWindow(datagrams);
        return true;
    }

    private void endWindow(long datagrams) {
        boolean overloaded = window.busyPercent() >= SATURATED_PERCENT && window.lateNanos >= OVERLOADED_LATE_NANOS
                && window.isForwarding(datagrams);
        overloadedWindows = overloaded ? overloadedWindows + 1 : 0;
        warmOverloadedWindows = overloaded && datagrams >= COLD_DATAGRAMS ? warmOverloadedWindows + 1 : 0;
        second.lateNanos = Math.max(second.lateNanos, window.lateNanos);
        window.restart(datagrams);
        if (second.nanos() >= SECOND_NANOS) {
            latest = new Second(second.busyPercent(), second.lateNanos, second.isForwarding(datagrams), busyNanos);
            second.restart(datagrams);
        }
    }

    /** How many windows in a row the loop has been overloaded. A single pause, however long, is one window. */
    public int overloadedWindows() {
        return overloadedWindows;
    }

    /** The same without the loop's first packets. Video is reduced by this count. */
    public int warmOverloadedWindows() {
        return warmOverloadedWindows;
    }

    /** The latest whole second. */
    public Second second() {
        return latest;
    }

    /** The longest delay in this second and the one before. */
    public long lateNanos() {
        return Math.max(latest.lateNanos(), second.lateNanos);
    }
}
