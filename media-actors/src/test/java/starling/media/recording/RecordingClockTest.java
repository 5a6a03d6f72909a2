package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordingClockTest {
    private static final Instant BEGIN = Instant.parse("2026-01-02T03:04:05.250Z");

    @ParameterizedTest
    @CsvSource({"0, 0", "999, 0", "1000, 1000", "59999, 59000", "-20, 0"})
    void shouldFindTheSecondInWhichSomethingIs(long millis, long second) {
        RecordingClock clock = RecordingClock.of(BEGIN, BEGIN.plusMillis(2_500), -1_000_000_000);

        assertEquals(-3_500_000_000L + second * 1_000_000, clock.secondOf(-3_500_000_000L + millis * 1_000_000));
    }

    @ParameterizedTest
    @CsvSource({"60040, true", "47000, true", "61000, false", "29000, false"})
    void shouldTrustOnlyAHandoverThatIsNear(long millis, boolean trusted) {
        RecordingClock clock = RecordingClock.of(BEGIN, BEGIN, 0);

        assertEquals(trusted ? OptionalLong.of(millis * 1_000_000) : OptionalLong.empty(),
                clock.handoverNanos(BEGIN.plusMillis(millis), 60_000_000_000L));
    }

    @Test
    void shouldTellTheTimeOfDay() {
        RecordingClock clock = RecordingClock.of(BEGIN, BEGIN.plusSeconds(2), 7_000_000_000L);

        assertEquals(BEGIN.plusSeconds(3), clock.instant(8_000_000_000L));
    }

    /** Else everything up to there would have to be at the very beginning. */
    @Test
    void shouldBeginNowWhenAnotherNodesClockIsAhead() {
        RecordingClock clock = RecordingClock.of(BEGIN, BEGIN.minusSeconds(5), 7_000_000_000L);

        assertEquals(7_000_000_000L, clock.secondOf(7_500_000_000L));
        assertEquals(BEGIN, clock.instant(7_000_000_000L));
    }
}
