package starling.core.pacing;

/**
 * Pictures of one track that a thin line cannot take yet: a place among the packets that the source has kept, from where the track goes on
 * at the line's pace. So pictures wait here and not in front of the sound. Whole pictures that would come too late are left out, up to the next
 * key frame. Belongs to one event loop.
 */
public final class HeldPictures {
    static final int MOST = 128;
    /** Older ones are left out; a key frame may take so long on a line that is just wide enough. */
    static final long TOO_LATE_NANOS = 1_000_000_000L;
    /** Key frames cost everybody who watches the same sender. */
    static final long BETWEEN_KEY_FRAMES_NANOS = 2_000_000_000L;
    /** Nobody waits for packets that a sender leaves out by thousands. */
    private static final int MOST_MISSING = 1_000;

    private final long[] starts = new long[MOST];
    private final long[] arrivals = new long[MOST];
    private final boolean[] keyFrames = new boolean[MOST];
    private int first;
    private int count;
    /** The packet to send next, and the newest that came; without pictures what follows {@link #last} is new. */
    private long next;
    private long last = -1;
    private long timestamp;
    private boolean awaitsKeyFrame;
    private long awaitsSinceNanos;
    private long askNanos = Long.MIN_VALUE;

    public boolean isEmpty() {
        return count == 0;
    }

    /** Whether everything is left out up to the next key frame. */
    public boolean awaitsKeyFrame() {
        return awaitsKeyFrame;
    }

    /** Whether a packet belongs before what is held: it came late and need not wait. */
    public boolean isBehind(long sequence) {
        return (count > 0 || awaitsKeyFrame) && sequence < next;
    }

    /** Keeps the place of a packet that is not sent now. */
    public void add(long sequence, long rtpTimestamp, boolean keyFrame, long nowNanos) {
        boolean begins = count == 0 || sequence > last && rtpTimestamp != timestamp;
        if (begins && count == MOST || count > 0 && sequence - last > MOST_MISSING) {
            leaveOutAll(nowNanos);
            return;
        }
        if (begins) {
            int i = first + count++ & MOST - 1;
            starts[i] = sequence;
            arrivals[i] = nowNanos;
            keyFrames[i] = keyFrame;
            next = count == 1 ? sequence : next;
            timestamp = rtpTimestamp;
        }
        last = Math.max(last, sequence);
    }

    /** A number without media came; whoever waits leaves it out when its turn comes. */
    public void skip(long sequence) {
        last = Math.max(last, sequence);
    }

    /** The packet to send next, if there is any. */
    public long next() {
        return next;
    }

    /** When the picture came that {@link #next} belongs to. */
    public long arrivalNanos() {
        return arrivals[first];
    }

    /** {@link #next} has left, or is not to be had. */
    public void advance() {
        next++;
        if (count > 1 && next >= starts[first + 1 & MOST - 1]) {
            drop();
        }
        count = next > last ? 0 : count;
    }

    /** Whether the next packet begins a picture that would come too late. */
    public boolean isTooLate(long nowNanos) {
        return count > 0 && next == starts[first] && nowNanos - arrivals[first] > TOO_LATE_NANOS;
    }

    /** Whether frames are being dropped, or the one that is being sent is stale. */
    public boolean isStalled(long nowNanos) {
        return awaitsKeyFrame || (count > 0 && nowNanos - arrivals[first] > TOO_LATE_NANOS);
    }

    /** Leaves out what is too late: goes on with the newest key frame, if one came since; if not, nothing is left. */
    public void leaveOut(long nowNanos) {
        for (int i = count - 1; i > 0; i--) {
            if (keyFrames[first + i & MOST - 1]) {
                while (i-- > 0) {
                    drop();
                }
                next = starts[first];
                return;
            }
        }
        leaveOutAll(nowNanos);
    }

    private void leaveOutAll(long nowNanos) {
        next = last + 1;
        count = 0;
        awaitsKeyFrame = true;
        awaitsSinceNanos = nowNanos;
    }

    private void drop() {
        first = first + 1 & MOST - 1;
        count--;
    }

    /**
     * While it {@linkplain #awaitsKeyFrame() awaits} one: whether the track goes on with this packet.
     *
     * @param longestNanos after so long any packet will do, as key frames cannot always be recognised
     */
    public boolean resumes(boolean keyFrame, long longestNanos, long nowNanos) {
        if (keyFrame || nowNanos - awaitsSinceNanos > longestNanos) {
            awaitsKeyFrame = false;
        }
        return !awaitsKeyFrame;
    }

    /** Whether the sender is to be asked for a key frame now; it is not asked more often than others can bear. */
    public boolean asksForKeyFrame(long nowNanos) {
        if (nowNanos < askNanos) {
            return false;
        }
        askNanos = nowNanos + BETWEEN_KEY_FRAMES_NANOS;
        return true;
    }

    /** The track goes on with another numbering; what waited is given up. */
    public void clear() {
        count = 0;
        last = -1;
        awaitsKeyFrame = false;
    }
}
