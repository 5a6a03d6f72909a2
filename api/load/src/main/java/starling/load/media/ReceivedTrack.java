package starling.load.media;

import starling.core.media.SourceKey;
import starling.core.rtp.SeqUnwrapper;
import starling.load.stats.LoopStats;

/** What one client saw of one track it receives. Belongs to one media loop. */
final class ReceivedTrack {
    final long ssrc;
    /** One of them looks at its packets: it is video or sound. */
    final ReceivedPicture picture;
    final ReceivedSpeech speech;
    /** Duplicates and late packets by the number in the stamp, for each encoding. */
    private final NumberWindow[] numbers = new NumberWindow[SourceKey.ENCODINGS];
    /** Of the authentic packets. */
    final SeqUnwrapper sequence = new SeqUnwrapper();
    final Playback playback = new Playback();
    long lastArrivalNanos;
    /** {@link LoopStats#stalledNanos} at that time. */
    long stalledBeforeNanos;
    /** Of the last packet's stamp. */
    int lastNumber;
    long lastSendNanos;
    boolean keyFrameSeen;
    /** A standby has nominated its path, and the track has not jumped since. */
    boolean mayJump;
    long lastKeyFrameRequestNanos = Long.MIN_VALUE / 2;
    /** Middle 32 bits of the last sender report's NTP time, and when it came. */
    long lastSenderReport;
    long lastSenderReportNanos;

    ReceivedTrack(long ssrc, ReceivedPicture picture, ReceivedSpeech speech) {
        this.ssrc = ssrc;
        this.picture = picture;
        this.speech = speech;
    }

    NumberWindow numbers(int encoding) {
        if (numbers[encoding] == null) {
            numbers[encoding] = new NumberWindow();
        }
        return numbers[encoding];
    }
}
