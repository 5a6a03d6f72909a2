package starling.core.forwarding;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;

/**
 * Has the numbers and the time of a forwarded track go on from where another node has left them, and knows where they are for the next one.
 * Allocates nothing per packet.
 */
final class Continuation {
    /**
     * Left out, as the other node went on sending for a moment after it had told its position. Receivers take up to 3000 for a loss (RFC 3550,
     * A.1), but drop what has a number that they have seen.
     */
    static final int GAP = 1_000;
    /** A sender's time that is further from what is expected is another one. */
    private static final int DISTRUST_SECONDS = 60;
    private static final int REPORT_TIMESTAMP = 16;

    private final int clockRate;
    /** The newest packet that was sent, here or there: see {@link TrackPosition}. */
    private int number = -1;
    private long timestamp;
    private int encoding;
    private long sourceTimestamp;
    private long arrivalNanos;
    /** That was there. */
    private boolean pending;
    private int numberShift;
    private long timeShift;

    /** @param before null: the track begins here */
    Continuation(int clockRate, @Nullable TrackPosition before) {
        this.clockRate = clockRate;
        if (before != null && before.number() >= 0) {
            pending = true;
            number = before.number();
            timestamp = before.timestamp();
            encoding = before.encoding();
            sourceTimestamp = before.sourceTimestamp();
            arrivalNanos = before.arrivalNanos();
        }
    }

    /** Whether the receiver has had packets from another node, and none from this one. */
    boolean isPending() {
        return pending;
    }

    /**
     * Before a packet is sent.
     *
     * @param out the packet, from the array's beginning
     * @param source what it was made of
     */
    void shift(byte[] out, PacketBuffer source) {
        int own = RtpHeader.sequenceNumber(out, 0);
        long ownTime = RtpHeader.timestamp(out, 0);
        if (pending) {
            pending = false;
            numberShift = number + GAP - own;
            timeShift = timestamp + elapsed(source) - ownTime;
        }
        int shifted = own + numberShift & 0xFFFF;
        RtpHeader.setSequenceNumber(out, 0, shifted);
        RtpHeader.setTimestamp(out, 0, ownTime + timeShift);
        if (!source.isEmpty() && (number < 0 || (short) (shifted - number) > 0)) {
            number = shifted;
            timestamp = RtpHeader.timestamp(out, 0);
            encoding = source.encoding;
            sourceTimestamp = RtpHeader.timestamp(source.bytes, source.offset);
            arrivalNanos = source.arrivalNanos;
        }
    }

    /** By the sender's own time if that is the same as before, so that sound and picture stay in step without a report. */
    private long elapsed(PacketBuffer source) {
        long byArrival = Math.max(1, (source.arrivalNanos - arrivalNanos) / 1_000 * clockRate / 1_000_000);
        int bySender = (int) (RtpHeader.timestamp(source.bytes, source.offset) - sourceTimestamp);
        boolean same = source.encoding == encoding
                && Math.abs(bySender - byArrival) < (long) DISTRUST_SECONDS * clockRate;
        return same ? bySender : byArrival;
    }

    /** Before a sender report is sent. */
    void shiftReport(byte[] report) {
        BigEndian.put32(report, REPORT_TIMESTAMP, BigEndian.u32(report, REPORT_TIMESTAMP) + timeShift);
    }

    TrackPosition position(MediaKind kind, long ssrc) {
        return new TrackPosition(kind, ssrc, number, timestamp, encoding, sourceTimestamp, arrivalNanos);
    }
}
