package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.rtcp.ReportBlock;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.Rtx;

class ReceiveStreamTest {
    private static final long MILLIS = 1_000_000L;
    private static final int CYCLE = 65_536;

    private final ReceiveStream stream = new ReceiveStream(Tracks.receive(Codec.VP8), Tracks.SSRC);
    private final byte[] b = new byte[1_500];
    private int rtxSequence;

    @Test
    void shouldNumberPacketsAcrossTheWrap() {
        assertEquals(CYCLE + 65_535, rtp(65_535, 0));
        assertEquals(2 * CYCLE, rtp(65_536, 1));
        assertEquals(CYCLE + 65_534, rtp(65_534, 2));
        assertEquals(ReceiveStream.DUPLICATE, rtp(65_535, 3));
    }

    @Test
    void shouldRefuseWhatIsFarBehindOrMalformed() {
        rtp(10_000, 0);

        assertEquals(ReceiveStream.TOO_OLD, rtp(10_000 - SequenceWindow.SIZE, 0));
        PacketBuffer malformed = Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 10_001, 0, false);
        malformed.length = 2;
        assertEquals(ReceiveStream.MALFORMED, stream.onRtp(malformed, 0));
    }

    @Test
    void shouldTellMediaFromPaddingAndForeignCodecs() {
        PacketBuffer media = Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 1, 0, false);
        assertEquals(CYCLE + 1, stream.onRtp(media, 0));
        assertEquals(CYCLE + 1, media.sequence);
        assertFalse(media.isEmpty() || media.keyFrame);

        PacketBuffer padding = Tracks.padding(Tracks.VIDEO_PT, Tracks.SSRC, 2, 0);
        assertEquals(CYCLE + 2, stream.onRtp(padding, 0));
        assertTrue(padding.isEmpty());

        PacketBuffer foreign = Tracks.packet(98, Tracks.SSRC, 3, 0, true);
        assertEquals(CYCLE + 3, stream.onRtp(foreign, 0));
        assertTrue(foreign.isEmpty());
        assertFalse(foreign.keyFrame);

        PacketBuffer key = Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 4, 0, true);
        assertEquals(CYCLE + 4, stream.onRtp(key, 0));
        assertTrue(!key.isEmpty() && key.keyFrame);
        assertEquals(Long.MAX_VALUE, stream.nextNackDeadlineNanos());
    }

    @Test
    void shouldTurnRetransmissionsIntoOriginals() {
        rtp(1, 0);
        rtp(3, 0);

        PacketBuffer p = rtx(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 2, 9_000, true));
        assertEquals(CYCLE + 2, stream.onRtx(p, 50 * MILLIS));

        assertEquals(2, RtpHeader.sequenceNumber(p.bytes, p.offset));
        assertEquals(Tracks.SSRC, RtpHeader.ssrc(p.bytes, p.offset));
        assertEquals(Tracks.VIDEO_PT, RtpHeader.payloadType(p.bytes, p.offset));
        assertTrue(p.keyFrame);
        assertEquals(Long.MAX_VALUE, stream.nextNackDeadlineNanos());
        assertEquals(ReceiveStream.DUPLICATE,
                stream.onRtx(rtx(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 3, 0, false)), 0));
    }

    @Test
    void shouldDropProbesOnTheRetransmissionStream() {
        PacketBuffer early = rtx(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 2, 0, false));
        assertEquals(ReceiveStream.TOO_OLD, stream.onRtx(early, 0));
        rtp(1, 0);

        PacketBuffer probe = Tracks.padding(Tracks.VIDEO_RTX_PT, Tracks.RTX_SSRC, 9, 0);
        assertEquals(ReceiveStream.PADDING_ONLY, stream.onRtx(probe, 0));
        assertEquals(0, stream.packetsLost());
    }

    @Test
    void shouldReportLossOfTheIntervalAndInTotal() {
        assertEquals(0, stream.writeReceiverReportBlock(b, 0, 0));
        for (int i = 0; i < 8; i++) {
            if (i != 3 && i != 5) {
                rtp(65_530 + i, 20 * MILLIS * i);
            }
        }
        assertEquals(ReportBlock.SIZE, stream.writeReceiverReportBlock(b, 0, 200 * MILLIS));
        assertEquals(Tracks.SSRC, ReportBlock.ssrc(b, 0));
        assertEquals(64, ReportBlock.fractionLost(b, 0)); // 2 of 8
        assertEquals(2, ReportBlock.cumulativeLost(b, 0));
        assertEquals(65_537, ReportBlock.highestSequence(b, 0));
        assertEquals(0, ReportBlock.lastSenderReport(b, 0));

        rtp(65_538, 300 * MILLIS);
        rtp(65_533, 310 * MILLIS); // late
        stream.writeReceiverReportBlock(b, 0, 400 * MILLIS);
        assertEquals(0, ReportBlock.fractionLost(b, 0));
        assertEquals(1, ReportBlock.cumulativeLost(b, 0));
    }

    @Test
    void shouldNotCountRecoveredPacketsAsReceived() {
        rtp(1, 0);
        rtp(3, 0);
        stream.onRtx(rtx(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 2, 0, false)), 0);

        assertEquals(1, stream.packetsLost());
    }

    @Test
    void shouldTellWhenTheLastSenderReportCame() {
        rtp(1, 0);
        stream.onSenderReport(0x1111_2222_3333_4444L, 100 * MILLIS);

        stream.writeReceiverReportBlock(b, 0, 1_600 * MILLIS);

        assertEquals(0x2222_3333L, ReportBlock.lastSenderReport(b, 0));
        assertEquals(98_304, ReportBlock.delaySinceLastSenderReport(b, 0));
    }

    @Test
    void shouldNotTakeSilenceForLoss() {
        ReceiveStream audio = new ReceiveStream(Tracks.receive(Codec.OPUS), Tracks.SSRC);
        for (int i = 0; i < 20; i++) {
            PacketBuffer p = Tracks.packet(Tracks.AUDIO_PT, Tracks.SSRC, i, 19_200L * i, false);
            audio.onRtp(p, 400 * MILLIS * i);
            assertEquals(Long.MAX_VALUE, audio.nextNackDeadlineNanos());
        }

        audio.writeReceiverReportBlock(b, 0, 0);
        assertEquals(0, ReportBlock.fractionLost(b, 0));
        assertEquals(0, ReportBlock.jitter(b, 0));
        assertFalse(audio.pollKeyFrameRequest());
    }

    @Test
    void shouldAskForWhatIsMissing() {
        rtp(1, 0);
        rtp(4, 10 * MILLIS);
        rtp(20, 10 * MILLIS);
        assertEquals(15 * MILLIS, stream.nextNackDeadlineNanos());
        assertEquals(0, stream.pollNacks(b, 0, 1, 14 * MILLIS));

        RtcpReader r = new RtcpReader().reset(b, 0, stream.pollNacks(b, 0, 1, 15 * MILLIS));

        assertTrue(r.next());
        assertEquals(RtcpKind.NACK, r.kind());
        assertEquals(Tracks.SSRC, r.mediaSsrc());
        assertEquals(2, r.nackCount());
        assertEquals(2, r.nackSequence(0));
        assertEquals(0xFFFD, r.nackBitmask(0)); // 3, 5 to 18
        assertEquals(19, r.nackSequence(1));
        assertEquals(17, stream.packetsAskedFor());
    }

    @Test
    void shouldNotAskWithoutAgreement() {
        var track = Tracks.receive(Codec.VP8);
        var silent = new ReceiveStream(Tracks.receive(track.codec(), track.media(), track.rtx(), false), 1);
        PacketBuffer p = Tracks.packet(Tracks.VIDEO_PT, 1, 1, 0, false);
        silent.onRtp(p, 0);
        p = Tracks.packet(Tracks.VIDEO_PT, 1, 5, 0, false);
        silent.onRtp(p, 0);

        assertEquals(Long.MAX_VALUE, silent.nextNackDeadlineNanos());
    }

    @Test
    void shouldWantAKeyFrameInsteadOfAThousandPackets() {
        rtp(1, 0);
        rtp(1_002, 0);

        assertEquals(5 * MILLIS, stream.nextNackDeadlineNanos(), "the timer that requests the key frame");
        assertEquals(0, stream.pollNacks(b, 0, 1, 5 * MILLIS));
        assertEquals(Long.MAX_VALUE, stream.nextNackDeadlineNanos());
        assertTrue(stream.pollKeyFrameRequest());
        assertFalse(stream.pollKeyFrameRequest());
    }

    /** The frames are 33 ms apart. The last rows are a queue that delivered late, three lost packets, and loss after a still screen. */
    @ParameterizedTest
    @CsvSource({"30, 1000, 0, false", "60, 2000, 2000, true", "10, 2000, 2000, true", "60, 1, 2000, true",
            "4, 9000, 9000, false", "10, 9000, 0, false"})
    void shouldTellAnOutageFromLoss(int next, int millis, int silentMillis, boolean outage) {
        rtp(0, 0);
        if (silentMillis > 0) {
            stream.onSilence((millis - silentMillis) * MILLIS, millis * MILLIS);
        }

        rtp(next, millis * MILLIS);

        assertEquals(outage, stream.pollOutageNanos() > 0);
        assertEquals(outage, stream.pollKeyFrameRequest());
    }

    @Test
    void shouldAskForNothingIfAKeyFrameEndsTheOutage() {
        rtp(0, 0);
        stream.onSilence(0, 2_000 * MILLIS);

        stream.onRtp(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 60, 180_000, true), 2_000 * MILLIS);

        assertFalse(stream.pollKeyFrameRequest());
        assertEquals(0, stream.pollNacks(b, 0, 1, 2_100 * MILLIS));
    }

    private long rtp(int seq, long nowNanos) {
        PacketBuffer p = Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, seq, 3_000L * seq, false);
        return stream.onRtp(p, nowNanos);
    }

    private PacketBuffer rtx(PacketBuffer original) {
        PacketBuffer p = new PacketBuffer();
        p.length = Rtx.wrap(original.bytes, original.offset, original.length, p.bytes, p.offset, Tracks.VIDEO_RTX_PT,
                Tracks.RTX_SSRC, rtxSequence++);
        return p;
    }

    @Test
    void shouldGoOnAtAnotherNodeWithItsNumbersAndWhatItMisses() {
        assertEquals(Optional.empty(), stream.state());
        rtp(65_534, 0);
        rtp(65_535, 0);
        rtp(65_537, 0);

        ReceiveStream next = new ReceiveStream(stream.track(), stream.state().orElseThrow(), 0);

        assertEquals(2 * CYCLE + 3, next.onRtp(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 3, 0, false), 0));
        assertEquals(List.of(2L * CYCLE, 2L * CYCLE + 2), next.state().orElseThrow().missing());
        assertEquals(2 * CYCLE, next.onRtx(rtx(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 0, 0, false)), 0));
    }

    /** Browsers probe their line with repeats of old packets. */
    @Test
    void shouldTakeNothingAtAnotherNodeThatTheOneBeforeHasGot() {
        rtp(1, 0);
        rtp(2, 0);

        ReceiveStream next = new ReceiveStream(stream.track(), stream.state().orElseThrow(), 0);

        assertEquals(ReceiveStream.DUPLICATE,
                next.onRtx(rtx(Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, 1, 0, true)), 0));
    }
}
