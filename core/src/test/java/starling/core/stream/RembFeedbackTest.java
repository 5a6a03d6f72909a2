package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import starling.core.rtcp.RtcpReader;

class RembFeedbackTest {
    private static final long SECOND = 1_000_000_000L;

    private final byte[] b = new byte[64];

    @Test
    void shouldTellASenderWithoutAnEstimateOncePerSecond() {
        RembFeedback remb = new RembFeedback(false, 7);
        remb.limit(500_000, 7);

        assertEquals(7, remb.nextDeadlineNanos());
        assertEquals(500_000, bitrate(remb, 7));
        assertEquals(0, remb.writeFeedback(b, 0, 1, 2, 7 + SECOND - 1));
        assertEquals(500_000, bitrate(remb, 7 + SECOND));
    }

    @Test
    void shouldTellItAHighValueWithoutALimit() {
        assertEquals(RembFeedback.UNLIMITED_BPS, bitrate(new RembFeedback(false, 0), 0), 1_000);
    }

    @Test
    void shouldLeaveASenderWithAnEstimateAloneUnlessThereIsALimit() {
        RembFeedback remb = new RembFeedback(true, 0);
        assertEquals(Long.MAX_VALUE, remb.nextDeadlineNanos());

        remb.limit(300_000, SECOND);

        assertEquals(2 * SECOND, remb.nextDeadlineNanos());
        assertEquals(300_000, bitrate(remb, 2 * SECOND));
    }

    @Test
    void shouldTakeALimitBackAtOnceAndFallSilent() {
        RembFeedback remb = new RembFeedback(true, 0);
        remb.limit(300_000, 3 * SECOND);
        bitrate(remb, 3 * SECOND);

        remb.limit(0, 3 * SECOND + 5);

        for (int i = 0; i < RembFeedback.TAKEN_BACK; i++) {
            assertEquals(RembFeedback.UNLIMITED_BPS, bitrate(remb, (3 + i) * SECOND + 5), 1_000);
        }
        assertEquals(Long.MAX_VALUE, remb.nextDeadlineNanos());
    }

    private long bitrate(RembFeedback remb, long nowNanos) {
        RtcpReader r = new RtcpReader().reset(b, 0, remb.writeFeedback(b, 0, 1, 2, nowNanos));
        assertTrue(r.next());
        return r.rembBitrateBps();
    }

    @Test
    void shouldTakeBackWhatAnotherNodeMayHaveTold() {
        RembFeedback remb = new RembFeedback(true, 0);

        remb.resume();

        assertEquals(RembFeedback.UNLIMITED_BPS, bitrate(remb, 2 * SECOND), 1_000);
    }
}
