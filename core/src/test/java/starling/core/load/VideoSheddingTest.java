package starling.core.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VideoSheddingTest {
    private final List<List<FakeTrack>> receivers = new ArrayList<>();

    /** The limits afterwards, from 0, none, to 5, paused; receivers in the order of joining. */
    private String apply(int percent) {
        VideoShedding shedding = new VideoShedding();
        receivers.forEach(shedding::add);
        shedding.apply(percent);
        return receivers.stream().map(tracks -> tracks.stream().map(track -> String.valueOf(track.limit().ordinal()))
                .collect(Collectors.joining())).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({"100,00 00", "85,00 01", "70,01 01", "53,04 04", "30,14 14", "7,34 34", "5,44 45", "3,45 45", "2,45 55",
            "0,55 55"})
    void shouldTakeLayersOfLowPriorityFirstAndPauseLast(int percent, String limits) {
        for (int i = 0; i < 2; i++) {
            receivers.add(List.of(new FakeTrack(1, 2, 2), new FakeTrack(0, 2, 2)));
        }

        assertEquals(limits, apply(percent));
    }

    @Test
    void shouldNotLetAClientWinByHighPriorities() {
        receivers.add(List.of(new FakeTrack(0, 0, 0), new FakeTrack(0, 0, 0)));
        receivers.add(List.of(new FakeTrack(100, 0, 0), new FakeTrack(100, 0, 0)));

        assertEquals("05 05", apply(50));
        assertEquals("05 55", apply(50));
    }

    @Test
    void shouldRaiseByOneStepAtLeast() {
        for (int i = 0; i < 4; i++) {
            receivers.add(List.of(new FakeTrack(0, 0, 0)));
        }
        assertEquals("0 0 5 5", apply(70));

        assertEquals("0 0 5 5", apply(100));
        assertEquals("0 0 0 5", apply(104));
    }
}
