package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.layer.PacketEdits;
import starling.core.media.Codec;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpHeader;

/**
 * A receiver that has got packet 100 of encoding r0, a whole frame with time 90,000 and picture id 20, is given r1. Both have the
 * same NTP time and RTP clocks of their own. Timestamps of packets are given on r0's clock here.
 */
class EncodingSwitchTest {
    private static final int OFF = 64;
    private static final long MILLIS = 1_000_000L;
    /** What r1's RTP clock is ahead of r0's; it wraps between the first frames. */
    private static final long R1_CLOCK = 0xFFFF_FFFFL - 94_000;
    /** At 45,000 on r0's clock. */
    private static final long R0_REPORT = 0x1234_4000_0000L;
    private static final long QUARTER_SECOND = 1L << 30;

    private final byte[] out = new byte[2_200];
    private SendStream stream = new SendStream(Tracks.send(Codec.VP8), 100, 200);
    private long clock;

    @BeforeEach
    void receiveR0() {
        stream.onSourceReport(R0_REPORT, 45_000, 500 * MILLIS);
        assertEquals("100 90000 20", send(packet(700, 90_000, 20, true)));
    }

    @Test
    void shouldGoOnWithNumbersTimeAndPictureIds() {
        switchToR1();

        assertEquals("101 93000 21", send(packet(5_000, 93_000, 7, false)));
        assertEquals("102 93000 21", send(packet(5_001, 93_000, 7, true)));
        assertEquals("103 96000 22", send(packet(5_002, 96_000, 8, true)));
    }

    @Test
    void shouldLeaveANumberOutBehindHalfAFrame() {
        assertEquals("101 93000 21", send(packet(701, 93_000, 21, false)));
        switchToR1();

        assertEquals("103 96000 22", send(packet(5_000, 96_000, 7, true)));
    }

    @Test
    void shouldNotTakePaddingForHalfAFrame() {
        assertTrue(stream.skip(701));
        switchToR1();

        assertEquals("101 93000 21", send(packet(5_000, 93_000, 7, true)));
    }

    @Test
    void shouldSendAKeyFrameOfTheSameMomentRightBehindTheLastFrame() {
        switchToR1();

        assertEquals("101 90001 21", send(packet(5_000, 90_000, 7, false)));
        assertEquals("102 90001 21", send(packet(5_001, 90_000, 7, true)));
        assertEquals("103 93000 22", send(packet(5_002, 93_000, 8, true)));
    }

    @Test
    void shouldSendOldFramesInOrderUntilTheirTimeHasCaughtUp() {
        switchToR1();

        assertEquals("101 90001 21", send(packet(5_000, 87_000, 7, true)));
        assertEquals("102 90002 22", send(packet(5_001, 90_000, 8, true)));
        assertEquals("103 93000 23", send(packet(5_002, 93_000, 9, true)));
    }

    @Test
    void shouldKeepTheOrderOfOldFramesThatOvertakeEachOther() {
        switchToR1();

        assertEquals("101 90001 21", send(packet(5_000, 81_000, 7, true)));
        assertEquals("104 90004 23", send(packet(5_003, 87_000, 9, true)));
        assertEquals("102 90002 22", send(packet(5_001, 84_000, 8, false)));
        assertEquals("103 90002 22", send(packet(5_002, 84_000, 8, true)));
        assertEquals("106 93000 25", send(packet(5_005, 93_000, 11, true)));
        assertEquals("105 90005 24", send(packet(5_004, 90_000, 10, true)));
    }

    @Test
    void shouldKeepGapsOfTheEncoding() {
        switchToR1();
        send(packet(5_000, 93_000, 7, true));

        assertEquals("105 99000 24", send(packet(5_004, 99_000, 10, true)));
        assertEquals("104 96000 23", send(packet(5_003, 96_000, 9, true)));
    }

    @Test
    void shouldWrapAllNumbersAtOnce() {
        stream = new SendStream(Tracks.send(Codec.VP8), 0x7FFF, 0);
        send(payload(700, 87_000, "90f0" + "fffe" + "fe" + "3e"));
        assertEquals("65535 90000 32767", send(payload(700 + 32_768, 90_000, "90f0" + "ffff" + "ff" + "3f")));
        assertEquals("90f0" + "ffff" + "ff" + "3f", hex(6));
        switchToR1();

        assertEquals("0 93000 0", send(payload(5_000, 93_000, "90f0" + "9234" + "12" + "25")));
        assertEquals("90f0" + "8000" + "00" + "20", hex(6));
        assertEquals("1 96000 1", send(payload(5_001, 96_000, "90f0" + "9235" + "13" + "e5")));
        assertEquals("90f0" + "8001" + "01" + "e0", hex(6));
        assertEquals(5_000, stream.onNack(0, 0, 0));
        assertEquals(-1, stream.onNack(65_535, 0, 0));
    }

    @Test
    void shouldRepeatWhatItSentOfTheNewEncodingAlone() {
        switchToR1();
        PacketBuffer[] packets = {packet(5_000, 87_000, 7, false), packet(5_001, 87_000, 7, true),
                packet(5_002, 90_000, 8, true), packet(5_003, 96_000, 10, true)};
        for (PacketBuffer p : packets) {
            send(p);
            byte[] sent = out.clone();
            send(packet(5_100 + p.sequence, 200_000 + 3_000 * p.sequence, 90, true));
            int length = stream.rewriteAgain(p, PacketEdits.NONE, out, OFF);
            assertArrayEquals(Arrays.copyOf(sent, OFF + length), Arrays.copyOf(out, OFF + length));

            stream.rewriteRtx(p, PacketEdits.NONE, out, OFF);
            assertEquals(RtpHeader.sequenceNumber(sent, OFF), RtpHeader.sequenceNumber(out, OFF + 10));
            assertArrayEquals(Arrays.copyOfRange(sent, OFF + 12, OFF + length),
                    Arrays.copyOfRange(out, OFF + 14, OFF + 2 + length));
        }

        assertEquals(5_001, stream.onNack(102, 0, 9_000 * MILLIS));
        assertEquals(-1, stream.onNack(100, 0, 0));
        assertEquals(-1, stream.onNack(99, 0, 0));
    }

    @Test
    void shouldDropWhatIsFromBeforeTheKeyFrame() {
        switchToR1();
        send(packet(5_000, 93_000, 7, true));

        PacketBuffer late = packet(4_999, 90_000, 6, true);
        assertEquals(0, stream.rewrite(late, out, OFF));
        assertEquals(0, stream.rewriteAgain(late, PacketEdits.NONE, out, OFF));
        assertEquals(0, stream.rewriteRtx(late, PacketEdits.NONE, out, OFF));
        assertFalse(stream.skip(4_998));
        assertEquals(0, stream.fill(4_998, out, OFF));
    }

    @Test
    void shouldReportOnTheNewClock() {
        switchToR1();
        assertEquals(0, stream.writeSenderReport(out, 0, 1_000 * MILLIS));
        send(packet(5_000, 93_000, 7, true));

        RtcpReader r = new RtcpReader().reset(out, 0, stream.writeSenderReport(out, 0, 1_500 * MILLIS));

        assertTrue(r.next());
        assertEquals(R0_REPORT + 4 * QUARTER_SECOND, r.ntpTime());
        assertEquals(45_000 + 90_000, r.rtpTime());
    }

    @ParameterizedTest
    @CsvSource({ // what r1's reports are ahead, ms; when the frame of 93,000 comes, ms; its time
            "0, 1033, 93000", // as it should be
            "0, 1225, 93000", // late by 192 ms, the reports know better
            "0, 1240, 111600", // 207 ms: reports and arrival contradict each other
            "-150, 1033, 106500", "-210, 1033, 92970", "210, 1033, 92970"})
    void shouldTrustReportsOnlyNearTheTimeOfArrival(long aheadMillis, long arrivalMillis, long expected) {
        stream.onEncodingChanged();
        clock = R1_CLOCK;
        stream.onSourceReport(R0_REPORT + QUARTER_SECOND, R1_CLOCK + 67_500 + 90 * aheadMillis, 750 * MILLIS);

        PacketBuffer p = packet(5_000, 93_000, 7, true);
        p.arrivalNanos = arrivalMillis * MILLIS;

        assertEquals("101 " + expected + " 21", send(p));
    }

    @Test
    void shouldGoByTheTimeOfArrivalWhileAClockIsUnknown() {
        stream.onEncodingChanged();
        clock = R1_CLOCK;
        PacketBuffer first = packet(5_000, 93_000, 7, true);
        first.arrivalNanos = 1_040 * MILLIS;
        assertEquals("101 93600 21", send(first));
        assertEquals(0, stream.writeSenderReport(out, 0, 1_040 * MILLIS));

        stream.onEncodingChanged();
        clock = 0;
        stream.onSourceReport(R0_REPORT, 45_000, 500 * MILLIS);
        PacketBuffer second = packet(800, 96_000, 80, true);
        second.arrivalNanos = 1_080 * MILLIS;
        assertEquals("102 97200 22", send(second));
    }

    @Test
    void shouldNotMindAChangeBeforeAnythingWasSent() {
        stream.onEncodingChanged();
        stream.onSourceReport(R0_REPORT, 77, 500 * MILLIS);
        switchToR1();
        assertEquals("101 93000 21", send(packet(5_000, 93_000, 7, true)));

        SendStream fresh = new SendStream(Tracks.send(Codec.VP8), 100, 200);
        fresh.onEncodingChanged();
        stream = fresh;
        clock = 0;
        assertEquals("100 93000 7", send(packet(5_000, 93_000, 7, true)));
    }

    @Test
    void shouldGoOnAfterALongSilence() {
        switchToR1();
        long tenHours = 36_000L * 90_000;
        for (int i = 0; i < 40; i++) {
            long time = 90_000 + tenHours + 3_000L * i;
            assertEquals(101 + i + " " + (time & 0xFFFF_FFFFL) + " " + (21 + i),
                    send(packet(5_000 + i, time, 7 + i, true)));
        }
    }

    @Test
    void shouldContinuePictureIdsOfASenderThatStartsAnew() {
        stream.onSourceChanged();

        assertEquals("101 93000 21", send(packet(5_000, 93_000, 9_000, true)));
    }

    @ParameterizedTest
    @CsvSource({ // codec, last packet of r0, first and second of r1 as they come and as they are sent
            "VP8, 10, 90801250, 90801351, 90800150, 90800251", // nothing to go on from
            "VP8, 90809fff, 90807f50, 90800051, 90800050, 90800151", // the width is the source's
            "VP8, 90807e, 9080923450, 9080923551, 9080807f50, 9080808051", //
            "VP9, 887f, 8a1282, 8a1382, 8a0082, 8a0182", //
            "VP9, a8920520070a, a892340000ff, ec923540010082, a892060008ff, ec920740090082",
            "VP9, a892050007, b8923400ff, f892350002, b8920600ff, f892070002", // flexible: no TL0PICIDX
            "H264, 41ff, 6742, 6588, 6742, 6588", "AV1, 100a, 180a80, 100a80, 180a80, 100a80"})
    void shouldChangeNothingButPictureIds(Codec codec, String last, String first, String second, String sentFirst,
            String sentSecond) {
        stream = new SendStream(Tracks.send(codec), 1, 1);
        send(payload(1, 0, last));
        stream.onEncodingChanged();

        send(payload(70, 3_000, first));
        assertEquals(sentFirst, hex(sentFirst.length() / 2));
        send(payload(71, 6_000, second));
        assertEquals(sentSecond, hex(sentSecond.length() / 2));
    }

    /** The second case is encrypted VP8: only its dependency descriptor has marked the key frame. */
    @ParameterizedTest
    @CsvSource({"VP8, true, 10 50", "VP8, true, 10 51", "VP9, true, 08 00", "VP9, false, 48 00", "AV1, true, 18 0a",
            "AV1, false, 10 0a", "H264, true, 67 42", "H264, true, 78 0002 6742 0002 68ce 0002 6588",
            "H264, false, 65 88", "H264, false, 78 0002 06aa 0002 6588", "H264, false, 7c 85 88",
            "H265, true, 40 01 0c", "H265, true, 60 01 0003 460150 0003 40010c", "H265, false, 42 01 0c",
            "H265, false, 26 01 80", "H265, false, 60 01 0003 42010c 0003 260180"})
    void shouldSwitchWhereADecoderCanGoOn(Codec codec, boolean expected, String payload) {
        stream = new SendStream(Tracks.send(codec), 1, 1);
        PacketBuffer p = payload(5_000, 0, payload.replace(" ", ""));

        assertFalse(stream.canSwitchTo(p));
        p.keyFrame = true;
        assertEquals(expected, stream.canSwitchTo(p));
        p.reset();
        assertFalse(stream.canSwitchTo(p));
    }

    /** Where VP8 has a picture's number, H.264 has the picture. */
    @Test
    void shouldGoOnAsAnotherCodec() {
        stream.onSourceChanged();
        assertEquals("101 93000 21", send(packet(5_000, 93_000, 9_000, true)));
        SendTrack vp8 = Tracks.send(Codec.VP8);

        stream.follow(new SendTrack(vp8.source(), "1", Codec.H264, new RtpStream(77, vp8.media().ssrc()), vp8.rtx(),
                true, 0));
        assertTrue(stream.awaitsKeyFrame());
        String h264 = "90809234674288";
        stream.rewrite(payload(9, 96_000, h264), out, OFF);

        assertEquals(h264, hex(7));
        assertEquals(102, RtpHeader.sequenceNumber(out, OFF));
        assertEquals(96_000, RtpHeader.timestamp(out, OFF));
        assertEquals(77, RtpHeader.payloadType(out, OFF));

        stream.follow(vp8);
        assertEquals("103 99000 22", send(packet(20, 99_000, 400, true)));
    }

    private void switchToR1() {
        stream.onEncodingChanged();
        clock = R1_CLOCK;
        stream.onSourceReport(R0_REPORT + QUARTER_SECOND, R1_CLOCK + 67_500, 750 * MILLIS);
    }

    /** What is sent for a packet: number, timestamp, two-byte picture id. */
    private String send(PacketBuffer in) {
        assertTrue(stream.rewrite(in, out, OFF) > 0);
        return RtpHeader.sequenceNumber(out, OFF) + " " + RtpHeader.timestamp(out, OFF) + " "
                + ((out[OFF + 14] & 0x7F) << 8 | out[OFF + 15] & 0xFF);
    }

    private PacketBuffer packet(long seq, long timestamp, int pictureId, boolean marker) {
        PacketBuffer p = payload(seq, timestamp, "9080" + String.format("%04x", 0x8000 | pictureId) + "50");
        RtpHeader.setMarker(p.bytes, p.offset, marker);
        return p;
    }

    /** The last packet of its frame; it comes at once. */
    private PacketBuffer payload(long seq, long timestamp, String payload) {
        PacketBuffer p = new PacketBuffer();
        byte[] bytes = HexFormat.of().parseHex(payload);
        RtpHeader.writeFixed(p.bytes, p.offset, 96, true, (int) seq, timestamp + clock, 7);
        System.arraycopy(bytes, 0, p.bytes, p.offset + RtpHeader.FIXED_SIZE, bytes.length);
        p.length = RtpHeader.FIXED_SIZE + bytes.length;
        p.sequence = seq;
        p.arrivalNanos = timestamp * 100_000 / 9;
        return p;
    }

    private String hex(int payloadBytes) {
        int from = OFF + RtpHeader.FIXED_SIZE;
        return HexFormat.of().formatHex(out, from, from + payloadBytes);
    }
}
