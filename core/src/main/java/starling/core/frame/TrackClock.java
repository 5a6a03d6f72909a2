package starling.core.frame;

/**
 * Tells when the frames of one track were captured, on the server's clock: by the sender's reports, so that sound and picture agree, and
 * where there are none by when frames come.
 */
final class TrackClock {
    /** So long frames wait for a report, */
    static final long MAX_WAIT_NANOS = 2_000_000_000L;
    /** and for the first one: browsers send that of sound up to four seconds after its beginning. */
    private static final long FIRST_WAIT_NANOS = 5_000_000_000L;
    /** A frame that comes so much later than its RTP time says, or earlier, may be of a track that replaced the former one. */
    private static final long SUDDEN_NANOS = 1_000_000_000L;
    /** Reports that suddenly differ by this much show a timestamp jump or a pause that RTP time skipped. Drift is far slower. */
    private static final long JUMP_NANOS = 100_000_000L;
    /** Late frames whose delay shrinks by this much while they wait are a backlog. The delay of a replaced track stays the same. */
    private static final long DRAINED_NANOS = 200_000_000L;
    /** No frame was captured so long before it came, nor after it, whatever the sender says. */
    private static final long MAX_WAY_NANOS = 10_000_000_000L;
    /** So far a frame is moved against the one before: so much, or this part of the time between them if that is more. */
    private static final long MAX_CORRECTION_NANOS = 1_000_000L;
    private static final int CORRECTED_PART = 50;
    /** The way of the frames may become longer, too: so much of that counts with each frame. */
    private static final int LONGER_PART = 256;
    private static final long NONE = Long.MIN_VALUE / 2;
    private static final long SECOND = 1_000_000_000L;

    private final ReportedOffset reported;
    private final int clockRate;
    private boolean started;
    private long ticks;

    /** What is added to RTP time. */
    private long offset;
    /** Whether any frame was told its time; and the RTP time of the last one. */
    private boolean placed;
    private long lastMediaNanos;
    /** Whether the offset has agreed with the reports since it was last guessed from arrival times. */
    private boolean inSync;
    /** The {@link #lag} of frames that were not held up, and how much of it their way was while their time was right. */
    private long leastLag = NONE;
    private long usualWay;

    TrackClock(SenderTime sender, int clockRate) {
        this.reported = new ReportedOffset(sender);
        this.clockRate = clockRate;
    }

    /**
     * @param ntp the sender's clock
     * @param timestamp the same moment as RTP time
     */
    void onReport(long ntp, long timestamp, long arrivalNanos) {
        reported.onReport(ntp, media(timestamp), arrivalNanos);
    }

    /** A frame is whole. */
    void onFrame(Frame frame, long timestamp, long arrivalNanos) {
        frame.arrivalNanos = arrivalNanos;
        frame.mediaNanos = media(timestamp);
        long more = lag(frame) - leastLag;
        leastLag += more < 0 || more > SUDDEN_NANOS ? more : more / LONGER_PART;
    }

    /** Whether the frame's time can be told now; else it waits for a report. */
    boolean knows(Frame frame, long nowNanos) {
        return isReported(frame) || placed && !isSudden(frame) || nowNanos - frame.arrivalNanos >= waitNanos();
    }

    /** So long a frame may wait at present. */
    private long waitNanos() {
        return placed ? MAX_WAIT_NANOS : FIRST_WAIT_NANOS;
    }

    /** Tells the frame its time; in the order of the frames. */
    void place(Frame frame) {
        boolean isReported = isReported(frame);
        boolean isSudden = placed && isSudden(frame);
        boolean isBacklog = leastLag > offset && lag(frame) - leastLag > DRAINED_NANOS;
        boolean isOfFormerClock = (isReported || isBacklog) && isPossible(frame, offset);
        if (reported.isKnown() && isPossible(frame, reported.nanos()) && (isReported || !isSudden)) {
            follow(frame);
        } else if (!placed || isSudden && !isOfFormerClock) {
            offset = leastLag - usualWay;
            inSync = false;
            reported.forget();
        }
        long way = leastLag - offset;
        usualWay = Math.abs(way) < SUDDEN_NANOS ? way : usualWay;
        placed = true;
        lastMediaNanos = frame.mediaNanos;
        frame.timeNanos = isPossible(frame, offset) ? frame.mediaNanos + offset : frame.arrivalNanos;
    }

    /** What comes now has another RTP clock. */
    void restart() {
        started = false;
        placed = false;
        leastLag = NONE;
        reported.forget();
    }

    /** RTP time in nanoseconds since some moment, without wrapping. */
    private long media(long timestamp) {
        ticks = started ? ticks + (int) (timestamp - ticks) : timestamp;
        started = true;
        return ticks / clockRate * SECOND + ticks % clockRate * SECOND / clockRate;
    }

    /** What lies between the frame's RTP time and its arrival. */
    private static long lag(Frame frame) {
        return frame.arrivalNanos - frame.mediaNanos;
    }

    private static boolean isPossible(Frame frame, long offset) {
        return Math.abs(lag(frame) - offset) < MAX_WAY_NANOS;
    }

    /** Whether the latest report is about the frame, too. */
    private boolean isReported(Frame frame) {
        boolean isBeforeReport = reported.arrivalNanos() - frame.arrivalNanos > 0;
        return reported.isKnown() && (isBeforeReport || Math.abs(lag(frame) - reported.nanos()) < SUDDEN_NANOS);
    }

    /** Whether the frame did not come when it should have, and no later one did either: else they were only held up. */
    private boolean isSudden(Frame frame) {
        return Math.abs(lag(frame) - offset) > SUDDEN_NANOS && Math.abs(leastLag - offset) > SUDDEN_NANOS;
    }

    /** Moves on towards what reports tell; at once if that is far away, and the frame closer to it: the track was replaced. */
    private void follow(Frame frame) {
        long target = reported.nanos();
        long difference = target - offset;
        inSync |= !placed || Math.abs(difference) < JUMP_NANOS;
        boolean isReplaced = Math.abs(difference) > (inSync ? JUMP_NANOS : SUDDEN_NANOS)
                && Math.abs(lag(frame) - target) < Math.abs(lag(frame) - offset);
        if (!placed || isReplaced) {
            offset = target;
            return;
        }
        long most = Math.max(MAX_CORRECTION_NANOS, (frame.mediaNanos - lastMediaNanos) / CORRECTED_PART);
        offset += Math.max(-most, Math.min(most, difference));
    }
}
