package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameOrderTest {
    /** The timestamps wrap around after two frames. */
    private static long timestamp(int frame) {
        return (frame - 2) * 3_600L & 0xFFFF_FFFFL;
    }

    /** @param frames in the order of arrival, each as its sequence number and its place in the order of display */
    @ParameterizedTest
    @CsvSource({"two B-frames, 0:0 1:3 2:1 3:2 4:6 5:4 6:5 7:9 8:7, true",
            "with loss, 0:0 1:3 3:2 4:6 6:5 7:9 9:8, true",
            "reordered or retransmitted, 1:1 0:0 3:3 2:2 5:5 4:4 7:7 6:6, false",
            "source changed, 0:5 1:6 2:1 3:2 4:3, false",
            "clip in a loop, 0:0 1:50 2:0 3:50 4:0 5:50 6:0, false",
            "marker on each slice, 0:1 1:1 2:1 3:1 4:2, false"})
    void shouldDetectBFramesUntilTheyEnd(String name, String frames, boolean expected) {
        FrameOrder order = new FrameOrder();

        for (String frame : frames.split(" ")) {
            order.onFrame(Integer.parseInt(frame.split(":")[0]), timestamp(Integer.parseInt(frame.split(":")[1])));
        }
        assertEquals(expected, order.hasBFrames(), name);

        for (int frame = 100; frame < 400; frame++) {
            order.onFrame(frame, timestamp(frame));
        }
        assertFalse(order.hasBFrames(), name);
    }
}
