package starling.load.media;

import starling.core.media.Codec;
import starling.core.rtp.RtpHeader;
import starling.load.stats.EncodingStats;

/**
 * What one client gets of somebody's picture. Whichever simulcast encodings are behind it, it has to look like one stream: numbers,
 * picture ids and timestamps go on, and another encoding begins with a key frame. Belongs to one media loop.
 */
final class ReceivedPicture {
    private static final int NOTHING = -1;

    private final EncodingStats stats;
    private int encoding = NOTHING;
    /** Of the newest packet. */
    private int sequence;
    private int number;
    private boolean marker;
    private long timestamp;
    private int captureMicros;
    private int picture;
    /** Since the first frame: by the stamps, and by the timestamps. */
    private long capturedMicros;
    private long clockTicks;
    private int wanted;
    private long wantedNanos;
    private boolean granted;
    private boolean jumped;

    /** @param wanted the encoding that the client has asked for */
    ReceivedPicture(EncodingStats stats, int wanted, long nowNanos) {
        this.stats = stats;
        want(wanted, nowNanos);
    }

    /** Whether anything came: not if the track is sound. */
    boolean isSeen() {
        return encoding != NOTHING;
    }

    /** The client asks for another encoding. */
    void want(int other, long nowNanos) {
        if (encoding != NOTHING && !granted) {
            stats.unmet++;
        }
        wanted = other;
        wantedNanos = nowNanos;
        granted = other == encoding;
    }

    /** Whether the client still waits for the encoding that it has asked for so long ago. */
    boolean waits(long nanos, long nowNanos) {
        return encoding != NOTHING && !granted && nowNanos - wantedNanos > nanos;
    }

    /**
     * A packet came that is no duplicate.
     *
     * @param stamp position of its {@link PayloadStamp}
     * @param counts whether it is of the measured window
     */
    void onPacket(byte[] b, int off, int stamp, boolean counts, long nowNanos) {
        int sent = PayloadStamp.encoding(b, stamp);
        int steps = (short) (RtpHeader.sequenceNumber(b, off) - sequence);
        if (counts) {
            stats.of(sent).packets++;
        }
        if (encoding != NOTHING && steps <= 0) {
            stats.missing -= counts ? 1 : 0;
            return;
        }
        if (encoding != NOTHING && !jumped) {
            boolean complete = sent == encoding ? goesOn(b, stamp, steps, counts) : begins(b, stamp, steps);
            checkFrame(b, off, stamp, complete, sent != encoding);
        }
        if (sent != encoding) {
            onEncoding(sent, counts, nowNanos);
        }
        jumped = false;
        sequence = RtpHeader.sequenceNumber(b, off);
        number = PayloadStamp.number(b, stamp);
        marker = RtpHeader.marker(b, off);
        timestamp = RtpHeader.timestamp(b, off);
        captureMicros = PayloadStamp.captureMicros(b, stamp);
        picture = VideoPayload.picture(PayloadStamp.codec(b, stamp), b, RtpHeader.payloadOffset(b, off));
    }

    /** A standby continues the stream with this packet. Numbers and picture ids may jump, so it must begin a key frame. */
    void onJump(byte[] b, int stamp) {
        jumped = true;
        stats.keyFrameBreaks += PayloadStamp.isKeyFrame(b, stamp) ? 0 : 1;
    }

    /** Whether no packet is missing before the next one of the same encoding. */
    private boolean goesOn(byte[] b, int stamp, int steps, boolean counts) {
        int sentSince = PayloadStamp.number(b, stamp) - number;
        stats.missing += counts ? sentSince - 1 : 0;
        stats.numberBreaks += steps == sentSince ? 0 : 1;
        return sentSince == 1;
    }

    /** A frame that was cut off must not be glued to the new one: then a number is left out. */
    private boolean begins(byte[] b, int stamp, int steps) {
        boolean next = steps == (marker ? 1 : 2);
        stats.numberBreaks += next ? 0 : 1;
        stats.keyFrameBreaks += PayloadStamp.isKeyFrame(b, stamp) ? 0 : 1;
        return next;
    }

    private void checkFrame(byte[] b, int off, int stamp, boolean complete, boolean other) {
        int ticks = (int) (RtpHeader.timestamp(b, off) - timestamp);
        if (ticks == 0 && !other) {
            return;
        }
        stats.timestampBreaks += ticks > 0 ? 0 : 1;
        clockTicks += ticks;
        capturedMicros += PayloadStamp.captureMicros(b, stamp) - captureMicros;
        stats.longestClockErrorMicros = Math.max(stats.longestClockErrorMicros,
                Math.abs(clockTicks * 100 / 9 - capturedMicros));
        Codec codec = PayloadStamp.codec(b, stamp);
        int next = VideoPayload.picture(codec, b, RtpHeader.payloadOffset(b, off));
        stats.pictureBreaks += !complete || VideoPayload.isNext(codec, next, picture) ? 0 : 1;
    }

    private void onEncoding(int sent, boolean counts, long nowNanos) {
        if (counts && encoding != NOTHING) {
            stats.of(sent).switches++;
        }
        encoding = sent;
        if (sent == wanted && !granted) {
            granted = true;
            if (counts) {
                stats.of(sent).delay.add(nowNanos - wantedNanos);
            }
        }
    }
}
