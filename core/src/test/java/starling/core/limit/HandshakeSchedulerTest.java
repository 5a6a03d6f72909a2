package starling.core.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.net.InetAddress;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import starling.core.settings.IpLiteral;

/** A connection's name begins with the letter of its address. */
class HandshakeSchedulerTest {
    private final HandshakeScheduler<String> scheduler = new HandshakeScheduler<>(6);

    @Test
    void shouldLetAddressesTakeTurns() {
        addNew("a1", "a2", "a3", "b1", "b2", "c1");

        assertEquals("a1 b1 c1 a2 b2 a3", drain());
    }

    @Test
    void shouldPreferHandshakesInProgressWithoutStarvingNewOnes() {
        addNew("c1", "c2");
        for (String name : new String[]{"a1", "a2", "a3", "a4", "b1"}) {
            scheduler.addInProgress(address(name), name);
        }

        assertEquals("a1 b1 a2 c1 a3 a4 c2", drain());
    }

    @Test
    void shouldRefuseTheNewestOfTheAddressThatHasMost() {
        addNew("a1", "a2", "a3", "a4", "a5", "a6");

        assertEquals("a7", scheduler.addNew(address("a"), "a7"));
        assertEquals("a6", scheduler.addNew(address("b"), "b1"));
        assertEquals("a1 b1 a2 a3 a4 a5", drain());
    }

    @Test
    void shouldRefuseTheLastArrivalAmongEquals() {
        addNew("a1", "b1", "c1", "d1", "e1", "f1");

        assertEquals("g1", scheduler.addNew(address("g"), "g1"));
        assertEquals("a1 b1 c1 d1 e1 f1", drain());
    }

    @Test
    void shouldForgetConnectionsThatHaveClosed() {
        addNew("a1", "a2", "b1");
        scheduler.addInProgress(address("c"), "c1");

        for (String name : new String[]{"a1", "b1", "c1", "a9", "d1"}) {
            scheduler.remove(address(name), name);
        }

        assertEquals("a2", drain());
    }

    private void addNew(String... names) {
        for (String name : names) {
            assertNull(scheduler.addNew(address(name), name));
        }
    }

    private String drain() {
        StringJoiner order = new StringJoiner(" ");
        while (!scheduler.isEmpty()) {
            order.add(scheduler.next());
        }
        return order.toString();
    }

    private static InetAddress address(String name) {
        return IpLiteral.of(new byte[]{(byte) 192, 0, 2, (byte) name.charAt(0)});
    }
}
