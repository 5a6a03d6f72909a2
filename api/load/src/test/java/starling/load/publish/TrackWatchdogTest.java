package starling.load.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.MediaKind;

class TrackWatchdogTest {
    private final TrackWatchdog watchdog = new TrackWatchdog(List.of(MediaKind.VIDEO, MediaKind.AUDIO), 0);
    private final List<String> problems = new ArrayList<>();

    @Test
    void shouldReportAStoppedTrackOnce() {
        for (int second = 0; second < 60; second++) {
            receive(MediaKind.AUDIO, second, second);
        }
        assertEquals(List.of("no video for 10 s"), problems);
    }

    @ParameterizedTest
    @CsvSource({"1, 600, true", "1, -600, true", "0, 0, true", "1, -5, false", "1.05, 0, false", "0.95, 0, false"})
    void shouldReportABrokenClockButNoDrift(double rate, int jumpSeconds, boolean reported) {
        for (int second = 0; second < 3_600; second++) {
            receive(MediaKind.AUDIO, second, second);
            receive(MediaKind.VIDEO, second * rate + (second > 10 ? jumpSeconds : 0), second);
        }
        assertEquals(reported, !problems.isEmpty());
    }

    private void receive(MediaKind kind, double mediaSeconds, int nowSeconds) {
        problems.add(watchdog.onPacket(kind, (long) (mediaSeconds * (1L << 32)), nowSeconds * 1_000_000_000L));
        problems.removeIf(Objects::isNull);
    }
}
