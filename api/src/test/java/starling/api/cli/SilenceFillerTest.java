package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class SilenceFillerTest {
    private static final int SECOND = 48_000;
    private final SilenceFiller filler = new SilenceFiller(109);
    private final ByteBuffer silence = ByteBuffer.allocate(100);

    @Test
    void shouldFillAPauseAndContinueItsSequenceNumbers() {
        ByteBuffer before = receive(65_535, -100, 0);
        assertFalse(filler.fill(silence, SECOND * 2 / 5), "DTX");
        int count = fill(24 * SECOND);
        assertEquals(23.4, count * 0.02, 0.03);
        assertEquals(before.getInt(4) + count * 960, silence.getInt(4));

        ByteBuffer after = receive(0, 24 * SECOND - 100, 24 * SECOND);
        assertEquals(before.getShort(2) + count + 1, after.getShort(2));
        assertEquals(before.getInt(4) + 24 * SECOND, after.getInt(4));
        assertEquals(0, fill(24 * SECOND));
    }

    @Test
    void shouldKeepTheOrderOfRetransmittedPackets() {
        int first = receive(7, 0, 0).getShort(2);
        assertEquals(first + 2, receive(9, 1_920, 0).getShort(2));
        assertEquals(first + 1, receive(8, 960, 0).getShort(2));
        assertTrue(filler.fill(silence, SECOND));
        assertEquals(first + 3, silence.getShort(2));
    }

    @Test
    void shouldPutASenderThatStartsMutedOnTheTimelineOfTheSilence() {
        assertTrue(fill(20 * SECOND) > 0);
        ByteBuffer report = ByteBuffer.allocate(28).put(1, (byte) 200).putInt(16, 123_456_789);
        filler.rewrite(report, 20 * SECOND);
        assertEquals(0.6 * SECOND, report.getInt(16) - silence.getInt(4), 960);
        assertEquals(report.getInt(16), receive(5, 123_456_789, 20 * SECOND).getInt(4));
    }

    @Test
    void shouldFillOnlyWhileTheNodeForwards() {
        assertFalse(filler.fill(silence, 20 * SECOND), "nothing has arrived");
        receive(7, 0, 20 * SECOND);
        assertTrue(filler.fill(silence, 31 * SECOND), "one report is lost");
        assertFalse(filler.fill(silence, 33 * SECOND));
    }

    @Test
    void shouldIgnoreTruncatedPackets() {
        filler.rewrite(ByteBuffer.allocate(0), 0);
        filler.rewrite(ByteBuffer.allocate(11).put(1, (byte) 109), 0);
        filler.rewrite(ByteBuffer.allocate(19).put(1, (byte) 200), 0);
        assertEquals(0, fill(SECOND));
    }

    private ByteBuffer receive(int sequence, int timestamp, long nowTicks) {
        ByteBuffer packet = ByteBuffer.allocate(40).put(1, (byte) 109).putShort(2, (short) sequence).putInt(4,
                timestamp);
        filler.rewrite(packet, nowTicks);
        return packet;
    }

    private int fill(long nowTicks) {
        filler.rewrite(ByteBuffer.allocate(8).put(1, (byte) 201), nowTicks); // the node's RTCP
        int count = 0;
        while (filler.fill(silence, nowTicks)) {
            count++;
        }
        return count;
    }
}
