package starling.core.audio;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.core.rtp.RtpHeader;

class AudioReorderBufferTest {
    private final List<Integer> passed = new ArrayList<>();
    private final AudioReorderBuffer buffer = new AudioReorderBuffer(
            (b, offset, length, arrivalNanos) -> passed.add(RtpHeader.sequenceNumber(b, offset)));
    private long nowNanos;

    @Test
    void shouldNotWaitForLostPadding() {
        add(0);
        buffer.add(2, new byte[0], 0, 0, 0);
        addFrame(4, 1);
        assertEquals(List.of(4), passed);
    }

    @Test
    void shouldCountTheWaitFromTheFirstPacketBehindTheGap() {
        add(0, 3);
        nowNanos = AudioReorderBuffer.WAIT_NANOS - 1;
        assertEquals(List.of(), add(2));
        nowNanos++;
        assertEquals(List.of(2, 3, 4), add(4, 1));
    }

    @Test
    void shouldWaitOnlyWhileTheSenderRetransmits() {
        add(0, 2, 4, 6, 8, 10);
        buffer.release(AudioReorderBuffer.WAIT_NANOS);
        assertEquals(List.of(2, 4, 6, 8, 10, 12), add(12));
        assertEquals(List.of(13, 14), add(11, 14, 13));
    }

    @Test
    void shouldHoldNoMoreThanItsCapacity() {
        add(-1);
        assertEquals(List.of(), add(IntStream.range(1, AudioReorderBuffer.CAPACITY).toArray()));
        assertEquals(AudioReorderBuffer.CAPACITY, add(AudioReorderBuffer.CAPACITY).size());
    }

    @Test
    void shouldKeepWaitingThroughABurstOfPadding() {
        add(0);
        IntStream.range(2, 500).forEach(sequence -> buffer.add(sequence, new byte[0], 0, 0, 0));
        addFrame(500, 2);
        assertEquals(List.of(1, 500), add(1));
    }

    /** Returns what has passed since the last call. */
    private List<Integer> add(int... sequences) {
        IntStream.of(sequences).forEach(sequence -> addFrame(sequence, sequence));
        List<Integer> result = List.copyOf(passed);
        passed.clear();
        return result;
    }

    private void addFrame(int sequence, int frame) {
        byte[] b = new byte[RtpHeader.FIXED_SIZE + 3];
        RtpHeader.writeFixed(b, 0, 111, false, sequence, 960L * frame, 1);
        b[RtpHeader.FIXED_SIZE] = (byte) 0xF8;
        buffer.add(sequence, b, 0, b.length, nowNanos);
    }
}
