package starling.media.engine.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.ice.IceState.CHECKING;
import static starling.core.ice.IceState.CONNECTED;
import static starling.core.ice.IceState.DISCONNECTED;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.core.ice.IceState;

class SilentClientsTest {
    private static final long MILLI = 1_000_000;

    private final SilentClients silent = new SilentClients();

    private void change(int clients, IceState from, IceState to, long millis) {
        IntStream.range(0, clients).forEach(i -> silent.onStateChanged(from, to, 400, millis * MILLI));
    }

    private boolean postpones(IceState state, long millis) {
        return silent.postpones(state, millis * MILLI, millis * MILLI);
    }

    @Test
    void shouldPostponeRestartsWhileOneClientInTwentyIsSilentAndShortlyAfter() {
        change(19, CONNECTED, CHECKING, 0);
        assertFalse(postpones(CHECKING, 1_000));
        change(1, CONNECTED, CHECKING, 1_000);
        assertTrue(postpones(CHECKING, 60_000));

        change(19, CHECKING, CONNECTED, 60_000);
        assertTrue(postpones(CHECKING, 62_999));
        assertFalse(postpones(CHECKING, 63_000));
    }

    @Test
    void shouldStillRestartFiveDisconnectedClientsEachSecond() {
        change(100, CONNECTED, DISCONNECTED, 0);

        assertEquals(5, IntStream.range(0, 1_000).filter(millis -> !postpones(DISCONNECTED, millis)).count());
    }

    @Test
    void shouldSpreadClientsThatAreDueTogether() {
        change(100, CONNECTED, DISCONNECTED, 0);

        assertEquals(5, IntStream.range(0, 100).mapToLong(i -> silent.retryNanos(0) / MILLI).sorted()
                .filter(millis -> !postpones(DISCONNECTED, millis)).count());
    }

    @Test
    void shouldNotBlameAClientForALateLoop() {
        change(1, CONNECTED, CHECKING, 0);

        assertTrue(silent.postpones(CHECKING, 1_000 * MILLI, 1_300 * MILLI));
    }
}
