package starling.core.pacing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PacerTest {
    private static final long MILLI = 1_000_000;
    private static final int BYTES = 1_000;

    private final Pacer pacer = new Pacer(100, 20 * MILLI);

    /** How many packets leave within a second if there are always more. */
    private int sendsWithin(long fromNanos) {
        int sent = 0;
        for (long now = fromNanos; now < fromNanos + 1_000 * MILLI; now += MILLI) {
            while (sent < 1_000 && pacer.admits(now)) {
                pacer.onSent(BYTES, now);
                sent++;
            }
        }
        return sent;
    }

    @Test
    void shouldTakeEverythingWithoutARate() {
        assertEquals(1_000, sendsWithin(-5_000 * MILLI));
    }

    @Test
    void shouldLetLeaveWhatTheLineCarries() {
        pacer.rate(400_000);

        assertEquals(51, sendsWithin(-5_000 * MILLI), "400 kbit and what may leave at once");
    }

    @Test
    void shouldNotSaveUpWhatWasNotUsed() {
        pacer.rate(400_000);
        pacer.onSent(BYTES, 0);

        assertTrue(sendsWithin(60_000 * MILLI) <= 51);
    }

    @Test
    void shouldTellWhenTheNextMayLeave() {
        pacer.rate(400_000);
        while (pacer.admits(0)) {
            pacer.onSent(BYTES, 0);
        }

        assertEquals(20 * MILLI, pacer.nextNanos());
    }

    @Test
    void shouldTakeTheWorstRates() {
        pacer.rate(1);
        pacer.onSent(1_500, 0);
        pacer.rate(Long.MAX_VALUE);
        pacer.onSent(1_500, 0);
        pacer.rate(-1);

        assertTrue(pacer.admits(0));
    }

    @Test
    void shouldPayOffAProbeAtTheRateThatItFound() {
        pacer.rate(40_000);
        pacer.onSent(25 * BYTES, 0);

        pacer.rate(2_000_000, 0);

        assertEquals(80 * MILLI, pacer.nextNanos());
    }
}
