package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.media.Codec;

class LostPicturesTest {
    private static final String LOST = TrackSender.LOST;
    private static final long SECOND = 1_000_000_000L;
    private static final String KEY = "909c009d012a80026801";

    private final TrackSender browser = new TrackSender(Codec.VP8, true);
    private final TrackSender obs = new TrackSender(Codec.VP8, false);

    @Test
    void shouldBeginWithAKeyFrame() {
        browser.frame("1051");
        browser.frame("1051");
        assertEquals(1, browser.keyFramesAskedFor);
        browser.frame("10" + KEY);
        browser.frame("1053");

        assertEquals(List.of(KEY, "53"), browser.hex());
    }

    @Test
    void shouldGiveOutNothingAfterALossUntilAKeyFrameComes() {
        browser.frame("10" + KEY);
        browser.frame("1051", LOST, "0052");
        browser.frame("1053");
        assertEquals(0, browser.keyFramesAskedFor);

        browser.pass(SECOND);
        assertEquals(1, browser.keyFramesAskedFor);
        browser.frame("1055");
        browser.frame("10" + KEY, "0001");
        browser.frame("1057");

        assertEquals(List.of(KEY, KEY + "01", "57"), browser.hex());
    }

    @Test
    void shouldAskAgainWhileNoKeyFrameComes() {
        for (int i = 0; i < 500; i++) {
            browser.frame("1051");
        }

        assertTrue(browser.keyFramesAskedFor >= 4 && browser.keyFramesAskedFor <= 6, "" + browser.keyFramesAskedFor);
    }

    @Test
    void shouldTakeAKeyFrameRightBehindALoss() {
        browser.frame("10" + KEY);
        browser.frame(LOST);
        browser.frame("10" + KEY);
        browser.pass(SECOND);

        assertEquals(List.of(KEY, KEY), browser.hex());
    }

    @Test
    void shouldNotTakeTheRestOfAKeyFrame() {
        browser.frame("10" + KEY);
        browser.frame(LOST, "0001");
        browser.frame("1053");
        browser.pass(SECOND);

        assertEquals(List.of(KEY), browser.hex());
    }

    @Test
    void shouldGoOnAfterALossIfTheSenderIgnoresRequests() {
        obs.frame("1051");
        obs.frame("10" + KEY);
        obs.frame("1051", LOST, "0053");
        obs.frame("1055");
        obs.frame(LOST, "0057");
        obs.frame("1059");
        obs.frame(LOST);
        obs.frame("105b", "005c");
        obs.pass(SECOND);

        assertEquals(List.of(KEY, "55", "59", "5b5c"), obs.hex());
        assertEquals(0, obs.keyFramesAskedFor);
    }

    @Test
    void shouldNotMissPacketsWithoutMedia() {
        browser.frame("10" + KEY, "", "0001");
        browser.frame("");
        browser.frame("", "1051");

        assertEquals(List.of(KEY + "01", "51"), browser.hex());
    }

    @Test
    void shouldEndAFrameWithoutMarkerWhereTheNextBegins() {
        browser.frame("10" + KEY, "");
        browser.frame("1051");

        assertEquals(List.of(KEY, "51"), browser.hex());
    }

    /** No number is missing then. */
    @Test
    void shouldLeaveOutAFrameWhoseEndTheSenderHasDiscardedForAKeyFrame() {
        browser.packet(1_000, 7, true, HexFormat.of().parseHex("10" + KEY));
        browser.packet(1_001, 8, false, HexFormat.of().parseHex("1051"));
        int asked = browser.keyFramesAskedFor;
        browser.pass(2_000_000_000L);
        browser.packet(1_002, 9, false, HexFormat.of().parseHex("10" + KEY));
        browser.packet(1_003, 9, true, HexFormat.of().parseHex("0077"));
        browser.finish();

        assertEquals(List.of(KEY, KEY + "77"), browser.hex());
        assertEquals(asked, browser.keyFramesAskedFor);
        assertEquals(1, browser.frames.droppedPictures());
    }

    @Test
    void shouldNotGrowWithAFrameThatNeverEnds() {
        byte[] payload = new byte[1_200];
        int packets = FrameBytes.MAX_FRAME / 1_199 + 10;
        obs.packet(1_000, 7, false, HexFormat.of().parseHex("10" + KEY));
        for (int i = 1; i <= packets; i++) {
            obs.packet(1_000 + i, 7, i == packets, payload);
        }
        obs.packet(1_001 + packets, 9, true, HexFormat.of().parseHex("10" + KEY));
        obs.finish();

        assertEquals(List.of(KEY), obs.hex());
        assertEquals(1, obs.frames.droppedPictures());
    }

    @Test
    void shouldLeaveAGapWhereSoundIsLost() {
        TrackSender sound = new TrackSender(Codec.OPUS, true);
        sound.frame("fc01");
        sound.frame(LOST);
        sound.frame("fc03");
        sound.frame("fc04");
        sound.pass(SECOND);

        assertEquals(List.of("fc01", "fc03", "fc04"), sound.hex());
        long between = sound.taken.get(1).timeNanos() - sound.taken.get(0).timeNanos();
        assertEquals(2 * TrackSender.INTERVAL_NANOS, between, 1);
        assertEquals(0, sound.keyFramesAskedFor);
    }
}
