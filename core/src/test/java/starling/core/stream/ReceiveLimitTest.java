package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiveLimitTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int KBPS = 60_000;
    private static final int PACKETS = 10_000;

    private final ReceiveLimit limit = new ReceiveLimit(KBPS, PACKETS, 0);

    /** How many of the packets that come evenly in ten seconds are admitted. */
    private long admitted(int bytes, int perSecond) {
        long admitted = 0;
        for (long i = 0; i < 10L * perSecond; i++) {
            long now = i * SECOND / perSecond;
            if (limit.admits(now)) {
                limit.onPacket(bytes, now);
                admitted++;
            }
        }
        return admitted;
    }

    @ParameterizedTest
    @CsvSource({"1200, 6000", "100, 9900", "1200, 100"})
    void shouldAdmitEverythingWithinTheLimit(int bytes, int perSecond) {
        assertEquals(10L * perSecond, admitted(bytes, perSecond));
    }

    @ParameterizedTest
    @CsvSource({"1200, 50000, 6250", "100, 50000, 10000"})
    void shouldAdmitTheHighestRateAndOneSecondInAdvance(int bytes, int perSecond, int rate) {
        assertEquals(11.0 * rate, admitted(bytes, perSecond), rate * 0.01);
    }

    @ParameterizedTest
    @CsvSource({"256000, 4", "10, 256"})
    void shouldAdmitEachWindowOfAClientThatPausesAndStillLimitItsRate(int bytes, int window) {
        ReceiveLimit slow = new ReceiveLimit(1000, 100, 0);
        long now = 0;
        for (int i = 0; i < 10 * window; i++) {
            assertTrue(slow.admits(now, 1 << 20, 256), "message " + i);
            slow.onPacket(bytes, now);
            now += (i + 1) % window == 0 ? slow.pauseNanos(now) : 0;
        }
        for (int i = 0; i < 2 * window; i++) {
            slow.onPacket(bytes, now);
        }
        assertFalse(slow.admits(now, 1 << 20, 256));
    }

    @Test
    void shouldAdmitAtOnceWhatCameDuringAPauseOfASecond() {
        long now = 5 * SECOND;
        for (int i = 0; i < 5_200; i++) {
            assertTrue(limit.admits(now), "packet " + i);
            limit.onPacket(1_200, now);
        }
        for (int i = 0; i < 1_100; i++) {
            limit.onPacket(1_200, now);
        }
        assertFalse(limit.admits(now));
    }
}
