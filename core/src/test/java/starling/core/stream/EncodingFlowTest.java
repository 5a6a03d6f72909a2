package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import starling.core.media.SentEncodings;

class EncodingFlowTest {
    private static final long MILLI = 1_000_000L;

    private final EncodingFlow flow = new EncodingFlow(3);
    private long millis;
    private int changes;

    /** One picture each 33 ms of the encodings whose bit is set; r0 only every so many. */
    private void pictures(int count, int encodings, int everyR0) {
        for (int i = 0; i < count; i++) {
            millis += 33;
            for (int encoding = 0; encoding < 3; encoding++) {
                boolean due = encoding > 0 || i % everyR0 == 0;
                if ((encodings >> encoding & 1) != 0 && due) {
                    changes += flow.onPacket(encoding, true, millis * MILLI) ? 1 : 0;
                }
            }
        }
    }

    @Test
    void shouldTellWhatIsSent() {
        pictures(1, 0b011, 1);
        assertEquals(0b011, flow.sent().sent());

        pictures(30, 0b110, 1);

        assertEquals(0b110, flow.sent().sent());
    }

    @Test
    void shouldNotTakeFewPicturesForNone() {
        pictures(600, 0b111, 30);

        assertEquals(0b111, flow.sent().sent());
        assertTrue(changes <= 5, changes + " changes");
    }

    @Test
    void shouldKnowNothingOfASenderThatShowsNothingNew() {
        pictures(10, 0b111, 1);
        millis += 10_000;

        pictures(1, 0b111, 1);

        assertEquals(3, changes);
    }

    @Test
    void shouldWaitLongerEachTimeForOneThatComesAndGoes() {
        for (int i = 0; i < 60; i++) {
            pictures(5, 0b111, 1);
            pictures(25, 0b011, 1);
        }

        assertTrue(changes < 16, changes + " changes in a minute");
    }

    @Test
    void shouldGiveWhatAnotherNodeFoundToBeSentItsTimeToCome() {
        EncodingFlow next = new EncodingFlow(3);
        long now = 100 * EncodingFlow.SILENCE_NANOS;
        next.resume(new SentEncodings(3, 0b011), now);

        for (int i = 0; i < EncodingFlow.PICTURES; i++) {
            next.onPacket(0, true, now + i);
        }
        assertEquals(new SentEncodings(3, 0b011), next.sent());

        next.onPacket(0, true, now + EncodingFlow.SILENCE_NANOS);
        assertEquals(new SentEncodings(3, 0b001), next.sent());
    }
}
