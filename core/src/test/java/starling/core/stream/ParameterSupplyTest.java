package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.KeyFrames;
import starling.core.media.Codec;
import starling.core.media.ParameterSets;
import starling.core.media.ReceiveTrack;
import starling.core.media.RtcpFeedback;
import starling.core.media.RtpStream;
import starling.core.rtp.RtpHeader;

/** Payloads begin as those of GStreamer's {@code rtph264pay} for a file of libx264 do. */
class ParameterSupplyTest {
    private static final int PT = 96;
    private static final String SPS = "6742c00dd90141fb0110000003001000000303c0f142a480";
    private static final String PPS = "68cb83cb20";
    private static final String SETS = "78" + "0018" + SPS + "0005" + PPS;
    /** Another size of the picture. */
    private static final String OTHER_SPS = "6742c01fda014016ec0440000003004000000f03c60ca8";
    private static final String INFO = "0605ffff6bdc45e9";
    private static final String KEY = "7c8588840bf26280";
    private static final String KEY_ENDS = "7c45481c00040690";
    private static final String PICTURE = "419a3817e19ec300";

    private final List<String> forwarded = new ArrayList<>();
    private ParameterSupply supply = supply(Codec.H264, SETS);

    private static ParameterSupply supply(Codec codec, String payload) {
        return new ParameterSupply(new ReceiveTrack("0", codec, new RtpStream(PT, 7), RtpStream.NONE,
                new RtcpFeedback(true, false, false), 0, 0, List.of(),
                new ParameterSets(HexFormat.of().parseHex(payload)), 0));
    }

    /** As the way in does it; notes number, time and payload of what is forwarded. */
    private void receive(Codec codec, long sequence, int picture, String payload) {
        PacketBuffer p = packet(codec, sequence, picture, payload);
        if (supply.isDue(p)) {
            PacketBuffer sets = new PacketBuffer();
            supply.write(p, sets);
            assertTrue(sets.keyFrame);
            assertEquals(p.arrivalNanos, sets.arrivalNanos);
            assertTrue(RtpHeader.isValid(sets.bytes, sets.offset, sets.length));
            assertEquals(PT, RtpHeader.payloadType(sets.bytes, sets.offset));
            assertFalse(RtpHeader.marker(sets.bytes, sets.offset));
            note(sets);
        }
        p.sequence = supply.number(sequence);
        note(p);
    }

    private void receive(long sequence, int picture, String payload) {
        receive(Codec.H264, sequence, picture, payload);
    }

    private void note(PacketBuffer p) {
        forwarded
                .add(p.sequence + " " + RtpHeader.timestamp(p.bytes, p.offset) + " " + HexFormat.of().formatHex(p.bytes,
                        RtpHeader.payloadOffset(p.bytes, p.offset), p.offset + p.length));
    }

    private static PacketBuffer packet(Codec codec, long sequence, int picture, String payload) {
        byte[] bytes = HexFormat.of().parseHex(payload);
        PacketBuffer p = new PacketBuffer();
        RtpHeader.writeFixed(p.bytes, p.offset, PT, true, (int) sequence, picture, 7);
        System.arraycopy(bytes, 0, p.bytes, p.offset + RtpHeader.FIXED_SIZE, bytes.length);
        p.length = RtpHeader.FIXED_SIZE + bytes.length;
        p.sequence = sequence;
        p.arrivalNanos = picture * 11_000_000L;
        p.keyFrame = KeyFrames.isKeyFrame(codec, bytes, 0, bytes.length);
        return p;
    }

    @Test
    void shouldGoBeforeEachKeyFrame() {
        receive(65_600, 0, INFO);
        receive(65_601, 0, KEY);
        receive(65_602, 0, KEY_ENDS);
        receive(65_603, 3, PICTURE);
        receive(65_604, 6, KEY);
        receive(65_605, 6, KEY_ENDS);

        assertEquals(List.of("65600 0 " + INFO, "65601 0 " + SETS, "65602 0 " + KEY, "65603 0 " + KEY_ENDS,
                "65604 3 " + PICTURE,
                "65605 6 " + SETS, "65606 6 " + KEY, "65607 6 " + KEY_ENDS), forwarded);
    }

    @Test
    void shouldKeepGapsAndFillThemWithWhatComesLate() {
        receive(65_600, 0, KEY);
        receive(65_602, 3, PICTURE);
        receive(65_605, 9, KEY);
        receive(65_604, 6, PICTURE);
        receive(65_601, 0, KEY_ENDS);
        receive(65_606, 9, KEY_ENDS);

        assertEquals(
                List.of("65600 0 " + SETS, "65601 0 " + KEY, "65603 3 " + PICTURE, "65606 9 " + SETS, "65607 9 " + KEY,
                        "65605 6 " + PICTURE, "65602 0 " + KEY_ENDS, "65608 9 " + KEY_ENDS),
                forwarded);
    }

    /** There is no number for them any more. */
    @Test
    void shouldNotGoBeforeAKeyFrameThatComesLate() {
        receive(65_600, 0, PICTURE);
        receive(65_602, 3, KEY_ENDS);
        receive(65_601, 3, KEY);

        assertEquals(List.of("65600 0 " + PICTURE, "65602 3 " + KEY_ENDS, "65601 3 " + KEY), forwarded);
    }

    /** As with {@code config-interval=1}. */
    @Test
    void shouldFillInForASenderThatSendsThemNowAndThen() {
        receive(65_600, 0, SPS);
        receive(65_601, 0, PPS);
        receive(65_602, 0, KEY);
        receive(65_603, 3, KEY);
        receive(65_604, 6, SETS);
        receive(65_605, 6, KEY);

        assertEquals(List.of("65600 0 " + SPS, "65601 0 " + PPS, "65602 0 " + KEY, "65603 3 " + SETS, "65604 3 " + KEY,
                "65605 6 " + SETS, "65606 6 " + KEY), forwarded);
    }

    @Test
    void shouldNotContradictASenderThatHasOthersByNow() {
        receive(65_600, 0, SETS);
        receive(65_601, 0, KEY);
        receive(65_603, 3, KEY); // they may be in what is missing
        receive(65_602, 3, OTHER_SPS);
        receive(65_604, 6, KEY);

        assertEquals(
                List.of("65600 0 " + SETS, "65601 0 " + KEY, "65603 3 " + KEY, "65602 3 " + OTHER_SPS,
                        "65604 6 " + KEY),
                forwarded);
    }

    @Test
    void shouldKnowH265() {
        String vps = "40010c01ffff01600000030090000003000003003c928090";
        String sps = "42010101600000030090000003000003003ca00a080f16592a4932bc05a020000003002000000303c1";
        String sets = "6001" + "0018" + vps + "0029" + sps + "0007" + "4401c172b46240";
        supply = supply(Codec.H265, sets);
        receive(Codec.H265, 65_600, 0, "620194af08482a5e");
        receive(Codec.H265, 65_601, 3, vps);
        receive(Codec.H265, 65_602, 3, sps);
        receive(Codec.H265, 65_603, 3, "620194af08482a5e");
        receive(Codec.H265, 65_604, 6, sps);
        receive(Codec.H265, 65_605, 6, "620194af08482a5e");

        assertEquals(List.of("65600 0 " + sets, "65601 0 620194af08482a5e", "65602 3 " + vps, "65603 3 " + sps,
                "65604 3 620194af08482a5e", "65605 6 " + sets, "65606 6 " + sps, "65607 6 620194af08482a5e"),
                forwarded);
    }

    /** Somebody who makes nothing but key frames, and too many of them. */
    @Test
    void shouldNotMultiplyWhatASenderSends() {
        for (int i = 0; i < 100; i++) {
            PacketBuffer p = packet(Codec.H264, 65_600 + i, i, KEY);
            p.arrivalNanos = i * 1_000_000L;
            if (supply.isDue(p)) {
                supply.write(p, new PacketBuffer());
                forwarded.add(SETS);
            }
            supply.number(p.sequence);
        }

        assertEquals(10, forwarded.size());
    }

    /** Only the last ones are remembered. */
    @Test
    void shouldHaveNoNumberForWhatIsFarTooLate() {
        receive(65_600, 0, KEY);
        for (int i = 0; i < SequenceMap.SEGMENTS + 8; i++) {
            receive(65_602 + i, 3 * i + 3, KEY);
        }

        assertEquals(-1, supply.number(65_601));
    }
}
