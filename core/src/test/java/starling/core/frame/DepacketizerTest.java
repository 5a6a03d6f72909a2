package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.codec.DecoderSetup;
import starling.core.media.Codec;

class DepacketizerTest {
    private static final String VP8_KEY = "909c00 9d012a 8002 6801";
    private static final String VP9_KEY = "824983420027f016760a";
    private static final String SPS = "67 64001eacd940a02ff970";
    private static final String SPS_265 = "4201 01016000000300900000030000 03003fa00502016965959a";
    /** A frame of 1280x720 that refers to that key frame. */
    private static final String VP9_UPPER = "8702000009fe059e400154000010aa";
    private static final String SEQUENCE = "0000002d4cffb3ccaf9004";

    /** Payloads of one frame, with a slash between them, and what a file has of it. */
    @ParameterizedTest
    @CsvSource({ // codec, payloads, frame
            "VP8, 10" + VP8_KEY + "/00aabb/01cc, " + VP8_KEY + "aabbcc", // second partition
            "VP8, 9080923410" + "/, ''", // no key frame
            "VP9, 8c9234" + VP9_KEY + ", " + VP9_KEY, //
            "VP9, 08" + VP9_KEY + "/0411, " + VP9_KEY + "11", //
            "VP9, aa92340007 18 0280016802001401" + VP9_KEY + ", " + VP9_KEY, // with a scalability structure
            "VP9, ae92340007 30 02800168050002d0" + VP9_KEY + "/ac92340307" + VP9_UPPER + ", 804983420027f016760a"
                    + VP9_UPPER + "d1 0a0000 0f0000 d1", // two spatial layers: the first is hidden, and an index follows
            "H264, 78 000b" + SPS + "0002 68ce/6588, 00000001" + SPS + "00000001 68ce 00000001 6588", //
            "H264, 0910/" + SPS + "/68ce/06 aa/7c8588/7c0599/7c45aa/0cffff,"
                    + " 00000001" + SPS + "00000001 68ce 00000001 06aa 00000001 658899aa", // delimiter, fragments, filler
            "H265, 6001 0003 400180 001a" + SPS_265 + "0003 440180/4601aa/620193 80/620153 99,"
                    + " 00000001 400180 00000001" + SPS_265 + "00000001 440180 00000001 26018099", //
            "AV1, 28 0c 08" + SEQUENCE + "3010, 0a0b" + SEQUENCE + "320110", //
            "AV1, 38 021200 0c08" + SEQUENCE + "320110, 0a0b" + SEQUENCE + "320110", // delimiter; a size of its own
            "AV1, 08 0c08" + SEQUENCE + "023010 03 34aabb 0278ff, 0a0b" + SEQUENCE + "320110 36aa01bb", // extension; padding
            "AV1, 68 0c08" + SEQUENCE + "3010/d011/9022 , 0a0b" + SEQUENCE + "3203101122"})
    void shouldPutPayloadsTogether(Codec codec, String payloads, String frame) {
        TrackSender sender = new TrackSender(codec, true);

        sender.frame(payloads.split("/"));

        List<String> expected = frame.isEmpty() ? List.of() : List.of(frame.replace(" ", ""));
        assertEquals(expected, sender.hex());
    }

    @ParameterizedTest
    @CsvSource({ // codec, payloads of the frame in the middle
            "VP8, 90", "VP8, 0051", "VP9, 88", "VP9, 01 aa", "VP9, 58 01 01 01 01 aa", "VP9, 4a", "VP9, 4a 18 00 01", //
            "VP9, ec0100 0787/ec0102 0787", "VP9, ec0102 07" + VP9_UPPER + "/ec0100 0787", // unreadable layer; wrong order
            "VP9, ec0100 07" + VP9_UPPER + "/e40102 0787", // a layer without its beginning
            "VP9, 4a 08 05 0c 00", "H264, 41", "H264, 78 0009 419a", "H264, 78 0001 41", "H264, 7c 0199", "H264, 7c",
            "H264, 79 00 01 41 9a", "H265, 0201", "H265, 6201 13 80", "H265, 6401 80 80", "AV1, 90 3010",
            "AV1, 50 3010",
            "AV1, 00 05 3010", "AV1, 00 ffffffffff 3010", "AV1, 10 34", "AV1, 10 32 05 10", "AV1, 10 32 ff"})
    void shouldTakeAFrameForLostThatCannotBeRead(Codec codec, String payloads) {
        TrackSender sender = new TrackSender(codec, false);
        sender.frame(keyFrame(codec));
        sender.frame(payloads.split("/"));
        sender.frame(keyFrame(codec));

        assertEquals(2, sender.taken.size());
        assertEquals(1, sender.frames.droppedPictures());
    }

    @Test
    void shouldGiveAVp9KeyFrameTheSizeOfItsHighestLayerAndGoOnWithoutThatLayer() {
        TrackSender sender = new TrackSender(Codec.VP9, true);

        sender.frame("ac010007" + VP9_KEY, "ac010307" + VP9_UPPER);
        sender.frame("ec020007" + "87020009000550000040aa");

        assertEquals(List.of(1280, 0), sender.taken.stream().map(TrackSender.Taken::width).toList());
        byte[] key = sender.taken.get(0).bytes();
        assertEquals(720, DecoderSetup.of(Codec.VP9, key, 0, key.length).orElseThrow().height());
        assertEquals("87020009000550000040aa", sender.hex().get(1));
    }

    @ParameterizedTest
    @CsvSource({"VP8, 640, 360", "VP9, 640, 360", "H264, 640, 360", "H265, 640, 360", "AV1, 1280, 720"})
    void shouldTellTheSizeOfKeyFrames(Codec codec, int width, int height) {
        TrackSender sender = new TrackSender(codec, true);
        sender.frame(keyFrame(codec));
        sender.frame(deltaFrame(codec));

        assertEquals(List.of(true, false), sender.taken.stream().map(TrackSender.Taken::keyFrame).toList());
        assertEquals(List.of(width, 0), sender.taken.stream().map(TrackSender.Taken::width).toList());
        assertEquals(List.of(height, 0), sender.taken.stream().map(TrackSender.Taken::height).toList());
    }

    @ParameterizedTest
    @CsvSource({"H264, 00000001" + SPS + "00000001 68ce", "AV1, 0a0b" + SEQUENCE,
            "H265, 00000001 400180 00000001" + SPS_265 + "00000001 440180"})
    void shouldPutTheDecodersParametersIntoAKeyFrame(Codec codec, String parameters) {
        TrackSender sender = new TrackSender(codec, true);
        sender.frame(keyFrame(codec));

        String frame = sender.taken.get(0).hex();
        assertTrue(frame.contains(parameters.replace(" ", "")), frame);
    }

    @Test
    void shouldRepeatParametersThatTheSenderSentOnce() {
        TrackSender sender = new TrackSender(Codec.H264, true);
        sender.frame(SPS);
        sender.frame("68ce");
        sender.frame("6588");
        sender.frame("41e0");
        sender.frame("6589", "65 11");

        String sets = ("00000001" + SPS + "0000000168ce").replace(" ", "");
        assertEquals(
                List.of(sets + "000000016588", "0000000141e0", sets + "00000001658900000001 6511".replace(" ", "")),
                sender.hex());
    }

    @Test
    void shouldUseTheNewestParameters() {
        TrackSender sender = new TrackSender(Codec.H264, true);
        sender.frame(SPS, "68ce", "6588");
        sender.frame("68cf", "6588");

        String sps = ("00000001" + SPS).replace(" ", "");
        assertEquals(sps + "0000000168cf000000016588", sender.hex().get(1));
    }

    private static String[] keyFrame(Codec codec) {
        return switch (codec) {
            case OPUS -> new String[]{"fc"};
            case VP8 -> new String[]{"10" + VP8_KEY};
            case VP9 -> new String[]{"08" + VP9_KEY};
            case H264 -> new String[]{SPS, "68ce", "6588"};
            case H265 -> new String[]{"400180", SPS_265, "440180", "260180"};
            case AV1 -> new String[]{"28 0c08" + SEQUENCE + "3010"};
        };
    }

    private static String[] deltaFrame(Codec codec) {
        return new String[]{switch (codec) {
            case OPUS -> "fc";
            case VP8 -> "10 51";
            case VP9 -> "48 86";
            case H264 -> "41 e0";
            case H265 -> "0201 d0";
            case AV1 -> "10 3010";
        }};
    }
}
