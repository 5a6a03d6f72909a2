package starling.core.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadLevelsTest {
    /** A load of -1 stands for a second in which video is reduced. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10 100 10 100 10 69 69          | nnnnnnn
            70 70 84 84 85 85               | nbbbbo
            90 90                           | no
            75 90 90                        | nbo
            90 90 75 75 75 75 75 75         | nooooooo
            90 90 74 74 74 74 74 60 60      | nooooobbb
            70 70 50 50 50 50 65 50 50      | nbbbbbbbb
            -1 -1 -1 -1 -1 -1 5 5 5 5 5     | oooooooooon""")
    void shouldRiseFastAndFallSlowly(String loads, String expected) {
        LoadLevels levels = new LoadLevels();

        assertEquals(expected, Arrays.stream(loads.split(" ")).map(Integer::parseInt)
                .map(load -> levels.onSecond(Math.max(0, load), load < 0).text().substring(0, 1))
                .collect(Collectors.joining()));
    }
}
