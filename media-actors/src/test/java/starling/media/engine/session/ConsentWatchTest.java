package starling.media.engine.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ConsentWatchTest {
    private final ConsentWatch watch = new ConsentWatch();

    /** The seconds of a minute without checks in which it asks for a restart. */
    private List<Integer> restarts(int overloadedSeconds) {
        return IntStream.rangeClosed(1, 60)
                .filter(second -> watch.needsRestart(second <= overloadedSeconds, second * 1_000_000_000L)).boxed()
                .toList();
    }

    @Test
    void shouldCountFromTheEndOfAnOverload() {
        watch.onCheck(false, 0);

        assertEquals(List.of(32), restarts(20));
    }

    @Test
    void shouldNotRestartOverTcp() {
        watch.onCheck(false, -5_000_000_000L);
        watch.onCheck(true, 0);

        assertEquals(List.of(), restarts(0));
    }

    @Test
    void shouldKeepWatchingWhenTcpIsOnlyTried() {
        watch.onCheck(false, 0);
        watch.onCheck(true, 500_000_000L);

        assertEquals(List.of(12), restarts(0));
    }
}
