package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.ice.IceCredentials;
import starling.core.media.TransportRoles;

/** What the node does for a client that sends each consent check only once, and for no other. */
@NullMarked
class ConsentTest {
    private static final int SECOND = 1_000;

    private final SimulatedNode node = new SimulatedNode();

    ConsentTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    /** It answers the node's checks. The last of its own has just arrived. */
    private SimulatedClient join(boolean firefox, boolean relayed) {
        node.sendsChecksOnce = firefox;
        SimulatedClient client = node.join(relayed);
        client.losesChecks = true;
        node.run(2 * SECOND);
        client.lost = 0;
        client.responses = 0;
        check(client);
        return client;
    }

    private void check(SimulatedClient client) {
        client.send(client.check(node.roles.controls()));
        node.turn();
    }

    @ParameterizedTest
    @CsvSource({"true, false, 4", "true, true, 4", "false, false, 1"})
    void shouldRepeatResponsesOnlyToFirefox(boolean firefox, boolean relayed, int responses) {
        SimulatedClient client = join(firefox, relayed);

        node.run(4 * SECOND);

        assertEquals(responses, client.responses);
    }

    /** A second restart would make Firefox give up its working path. */
    @ParameterizedTest
    @CsvSource({"8", "11"})
    void shouldRestartOnceIfAnOutageFollowsALostCheck(int seconds) {
        SimulatedClient client = join(true, false);
        node.run(seconds * SECOND);

        client.ignoresChecks = true;
        node.run(6 * SECOND);

        assertEquals(1, client.lost);
    }

    @Test
    void shouldSendOneResponseToAnUnverifiedAddress() {
        SimulatedClient client = join(true, false);
        node.run(2 * SECOND);
        client.moveTo(new InetSocketAddress("127.0.0.9", 7_000));
        client.ignoresChecks = true;
        client.responses = 0;

        check(client);
        node.run(2 * SECOND);

        assertEquals(1, client.responses);
    }

    @Test
    void shouldRepeatOnFirefoxsPathAfterTheNodeHasSelectedAnother() {
        SimulatedClient client = join(true, false);
        InetSocketAddress kept = client.address;
        client.moveTo(new InetSocketAddress("127.0.0.9", 7_000));
        check(client);
        node.run(2 * SECOND);
        client.moveTo(kept);
        client.ignoresChecks = true;
        client.responses = 0;

        check(client);
        node.run(2 * SECOND);

        assertEquals(4, client.responses);
    }

    @Test
    void shouldNotMultiplyAFloodOfChecks() {
        SimulatedClient client = join(true, false);

        for (int i = 1; i < 100; i++) {
            node.run(10);
            check(client);
        }
        node.run(2 * SECOND);

        assertEquals(100 + 3, client.responses);
    }

    @Test
    void shouldRestartOnceForEachGapOfTwoChecks() {
        SimulatedClient client = join(true, false);

        node.run(11_900);
        assertEquals(0, client.lost);
        node.run(200);
        assertEquals(1, client.lost);
        node.run(3 * SECOND);
        assertEquals(1, client.lost);

        client.losesChecks = false;
        node.run(SECOND);
        client.losesChecks = true;
        node.run(13 * SECOND);
        assertEquals(2, client.lost);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void shouldNotRestartOtherEnginesOrWhip(boolean firefox, boolean whip) {
        node.roles = new TransportRoles(whip, false);
        SimulatedClient client = join(firefox, false);

        node.run(13 * SECOND);

        assertEquals(0, client.lost);
    }

    @Test
    void shouldNotRestartDuringARestartOrMigration() {
        SimulatedClient client = join(true, false);
        client.session().offerRestart(IceCredentials.random(new Random(1)));

        node.run(13 * SECOND);

        assertEquals(0, client.lost);
    }

    @Test
    void shouldNotCountTheTimeForWhichTheNodeWasPaused() {
        SimulatedClient client = join(true, false);

        node.pass(7_000_000_000L);
        node.run(6 * SECOND);

        assertEquals(0, client.lost);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "6, 1"})
    void shouldAllowAQuietFirefoxMoreLostChecks(int checks, int restarts) {
        SimulatedClient client = join(true, false);

        client.checksToIgnore = checks;
        node.run(8 * SECOND);

        assertEquals(restarts, client.lost);
    }

    @Test
    void shouldNotRestartASilentClientThatMissesOneCheck() {
        SimulatedClient client = join(false, false);

        client.checksToIgnore = 1;
        node.run(6 * SECOND);

        assertEquals(0, client.checksToIgnore);
        assertEquals(0, client.lost);
    }
}
