package starling.partition.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import starling.partition.system.Scenario.Fault;

@NullMarked
class ScenarioTest {
    @Test
    void shouldPlayEveryFaultInTwentyConsecutiveSeeds() {
        assertEquals(EnumSet.complementOf(EnumSet.of(Fault.OVERLOAD, Fault.LOSE_MESSAGES)),
                LongStream.range(-7, 13).mapToObj(Scenario::random).map(Scenario::fault).collect(Collectors.toSet()));
    }

    @Test
    void shouldSimulateEveryFaultWithinTheSeedsOfCi() {
        assertEquals(Set.of(Fault.values()), LongStream.range(0, 1_000).mapToObj(Scenario::simulated)
                .map(Scenario::fault).collect(Collectors.toSet()));
    }

    /** ShortSchedulesTest names these seeds. */
    @Test
    void shouldKeepTheFixedSeeds() {
        assertEquals("seed 31: KILL of TEMPORARY", Scenario.random(31).toString());
        assertEquals("seed 32: PAUSE of FOLLOWER", Scenario.random(32).toString());
    }
}
