package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.media.Codec;
import starling.core.media.SentEncodings;

class SenderCapTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int[] NOTHING = new int[3];
    private static final int R0 = 0b001;
    private static final int R1 = 0b010;
    private static final int R2 = 0b100;

    private final SenderCap cap = new SenderCap(3);

    @BeforeEach
    void tellSizes() {
        cap.onSize(0, 320 << 16 | 180);
        cap.onSize(1, 640 << 16 | 360);
        cap.onSize(2, 1280 << 16 | 720);
    }

    private int kbps(int watched, int sent, long seconds) {
        return cap.kbps(Codec.VP8, watched, new SentEncodings(3, sent), NOTHING, seconds * SECOND);
    }

    @Test
    void shouldStopWhatNobodyWatchesAfterAWhileAndBringItBackAtOnce() {
        assertEquals(0, kbps(R0 | R2, 0b111, 0));
        assertEquals(0, kbps(R0 | R1, 0b111, 1));
        assertEquals(0, kbps(R0 | R1, 0b111, 5));
        assertEquals(850, kbps(R0 | R1, 0b111, 6));
        assertEquals(850, kbps(R1, 0b011, 60));

        assertEquals(0, kbps(R1 | R2, 0b011, 61));
    }

    @Test
    void shouldWaitAnewWhenSomebodyLookedMeanwhile() {
        kbps(R0, 0b111, 0);
        kbps(R2, 0b111, 4);

        assertEquals(0, kbps(R0, 0b111, 6));
        assertEquals(0, kbps(R0, 0b111, 10));
        assertTrue(kbps(R0, 0b111, 11) > 0);
    }

    @Test
    void shouldKeepTheSmallestForNobody() {
        kbps(0, 0b111, 0);

        assertEquals(200, kbps(0, 0b111, 5));
    }

    @Test
    void shouldLowerTheCapTwiceAndThenGiveUp() {
        kbps(R1, 0b111, 0);
        assertEquals(850, kbps(R1, 0b111, 5));
        assertEquals(850, kbps(R1, 0b111, 7));

        assertEquals(722, kbps(R1, 0b111, 8));
        assertEquals(612, kbps(R1, 0b111, 11));
        assertEquals(0, kbps(R1, 0b111, 14));
        assertEquals(0, kbps(R1, 0b111, 100));
    }

    @Test
    void shouldLeaveRoomForEncodingsThatAreLargerThanUsual() {
        int[] measured = {300, 1_000, 2_500};
        cap.kbps(Codec.VP8, R1, new SentEncodings(3, 0b111), measured, 0);

        assertEquals(1_430, cap.kbps(Codec.VP8, R1, new SentEncodings(3, 0b111), measured, 5 * SECOND));
    }

    @Test
    void shouldGiveUpWhenItStopsWhatIsWatched() {
        kbps(R1, 0b111, 0);
        kbps(R1, 0b111, 5);

        assertTrue(kbps(R1, 0b001, 7) > 0);
        assertEquals(0, kbps(R1, 0b001, 8));
        assertEquals(0, kbps(R1, 0b011, 20));
    }

    @Test
    void shouldSayNothingWhileSizesAreUnknown() {
        SenderCap blind = new SenderCap(3);
        blind.kbps(Codec.VP8, R0, new SentEncodings(3, 0b111), NOTHING, 0);

        assertEquals(0, blind.kbps(Codec.VP8, R0, new SentEncodings(3, 0b111), NOTHING, 9 * SECOND));
    }

    @Test
    void shouldHoldAtOnceOnAnotherNode() {
        kbps(R1, 0b111, 0);
        kbps(R1, 0b111, 5);
        SenderCap next = new SenderCap(3);

        next.resume(cap.state(), 70 * SECOND);

        assertEquals(850, next.kbps(Codec.VP8, R1, new SentEncodings(3, 0b111), NOTHING, 71 * SECOND));
    }
}
