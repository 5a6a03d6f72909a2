package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.stun.StunHeader;
import starling.core.stun.StunType;
import starling.core.stun.StunWriter;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCloseReason;

/** Which client address belongs to which session. */
class FlowTableTest {
    private static final byte[] MEDIA = new byte[60];

    private SimulatedNode node;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
        MEDIA[0] = (byte) 0x80;
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private long received(SimulatedClient client) {
        return client.session().stats().value(ConnectionCounter.RECEIVED_PACKETS);
    }

    @Test
    void shouldNotRememberAddressesOfRefusedChecks() {
        SimulatedClient client = node.join(false);

        long sent = node.sent();
        for (int stranger = 0; stranger < 5_000; stranger++) {
            node.fromStranger(client.check(true), stranger);
        }
        node.turn();

        assertEquals(1, node.loop().sessions().flows().size());
        assertEquals(5_000, node.sent() - sent, "each is told of the conflict");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSayOnceThatAClientHasComeHere(boolean relayed) {
        SimulatedClient client = node.join(relayed);
        node.run(3_000);

        assertEquals(1, client.reached);
    }

    /** Its first request names nobody, and no answer gets back. */
    @Test
    void shouldNotTakeSomebodyForAClientWhoHasNotShownAPassword() {
        SimulatedClient client = new SimulatedClient(node, new Random(3), new InetSocketAddress("127.0.0.9", 9), true,
                "00");
        node.run(3_000);

        assertEquals(0, client.reached);
    }

    @Test
    void shouldLeaveAClientItsAddressWhenSomebodyForgesIt() {
        SimulatedClient victim = node.join(false);
        SimulatedClient attacker = node.join(false);

        for (int i = 0; i < 100; i++) {
            node.from(victim.address, attacker.check(false));
            victim.send(MEDIA);
            node.run(10);
        }

        assertEquals(100, received(victim));
        assertEquals(0, received(attacker));
    }

    @Test
    void shouldGiveAnAddressToWhoAnswersFromIt() {
        SimulatedClient before = node.join(false);
        before.vanish();

        SimulatedClient after = node.join(before.address, false);
        after.send(MEDIA);
        node.turn();

        assertNull(before.closed());
        assertEquals(1, received(after));
        node.loop().sessions().close(before.session(), MediaCloseReason.CLOSED);
        after.send(MEDIA);
        node.turn();
        assertEquals(2, received(after));
        node.loop().sessions().close(after.session(), MediaCloseReason.CLOSED);
        assertEquals(0, node.loop().sessions().flows().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeANewClientAtTheAddressOfOneThatHasLeft(boolean relayed) {
        SimulatedClient before = node.join(relayed);
        before.send(MEDIA);
        node.turn();
        node.loop().sessions().close(before.session(), MediaCloseReason.CLOSED);
        before.vanish();
        assertEquals(0, node.loop().sessions().flows().size());

        SimulatedClient after = node.join(before.address, relayed);
        after.send(MEDIA);
        node.turn();

        assertEquals(1, received(after));
    }

    @Test
    void shouldAnswerACrowdButNotAFlood() {
        byte[] allocate = new StunWriter(StunHeader.LENGTH).begin(StunType.ALLOCATE_REQUEST, 1, 2).bytes();
        long sent = node.sent();

        for (int i = 0; i < 4_000; i++) {
            node.fromStranger(allocate, i);
        }
        node.turn();
        assertEquals(4_000, node.sent() - sent);
        for (int i = 0; i < 10_000; i++) {
            node.fromStranger(allocate, i);
        }
        node.turn();

        assertEquals(4_096, node.sent() - sent);
        assertEquals(14_000 - 4_096, node.counters().get(LoopCounter.TURN_UNANSWERED));
        node.from(new InetSocketAddress("127.0.0.2", 9), allocate);
        node.turn();
        assertEquals(4_097, node.sent() - sent, "another address");
    }

    @Test
    void shouldForgetForgedAddressesWithTheirSession() {
        SimulatedClient victim = node.join(false);
        SimulatedClient attacker = node.join(false);
        node.from(victim.address, attacker.check(false));
        node.from(new InetSocketAddress(victim.address.getAddress(), 9), attacker.check(false));
        node.turn();

        assertEquals(3, node.loop().sessions().flows().size());
        node.loop().sessions().close(attacker.session(), MediaCloseReason.CLOSED);

        assertEquals(1, node.loop().sessions().flows().size());
        victim.send(MEDIA);
        node.turn();
        assertEquals(1, received(victim));
    }
}
