package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;

class BFrameTimingTest {
    private static final long MILLIS = 1_000_000L;
    private static final byte[] KEY_FRAME = HexFormat.of().parseHex("78000b6764001eacd940a02ff970000268ce0003658801");
    private static final byte[] DELTA_FRAME = {0x41, (byte) 0xE0};

    /** Frames arrive every 40 ms, in decode order. */
    @ParameterizedTest
    @CsvSource({"two B-frames, 0 120 40 80 240 160 200, 0 120 40 80 240 160 200",
            "pyramid, 0 160 80 40 120 320 240 200 280, 0 160 80 40 120 320 240 200 280",
            "leading frames, 0 -80 -40 120 40 80, 0 -80 -40 120 40 80",
            "a timestamp jump is no B-frame, 0 40 80 -200 -160 -120, 0 40 80 81 82 83"})
    void shouldPresentFramesByTheirTimestamps(String name, String timestampsMs, String expectedMs) {
        ConnectionFrames frames = new ConnectionFrames(List.of(Codec.H264), true);
        frames.onSenderReport(MediaKind.VIDEO, 1L << 32, 0, 0);
        List<Long> timestamps = numbers(timestampsMs);
        for (int i = 0; i < timestamps.size(); i++) {
            byte[] payload = i == 0 ? KEY_FRAME : DELTA_FRAME;
            frames.onPacket(MediaKind.VIDEO, i, 90 * timestamps.get(i) & 0xFFFF_FFFFL, true, payload, 0, payload.length,
                    40L * i * MILLIS);
        }
        frames.finish();

        List<Long> presented = new ArrayList<>();
        for (Frame frame = frames.poll(1_000 * MILLIS); frame != null; frame = frames.poll(1_000 * MILLIS)) {
            presented.add(Math.round((double) frame.presentationNanos() / MILLIS));
        }

        assertEquals(numbers(expectedMs), presented, name);
    }

    private static List<Long> numbers(String text) {
        return Stream.of(text.split(" ")).map(Long::valueOf).toList();
    }
}
