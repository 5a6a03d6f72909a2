package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.media.engine.MediaCloseReason;

/** Clients whose network changes in the middle of a call. */
class MovingClientTest {
    private static final int SOUND_MILLIS = 20;
    private static final int SECOND = 1_000;
    private static final InetSocketAddress ELSEWHERE = new InetSocketAddress("127.0.0.9", 7_000);

    private SimulatedNode node;
    private int sounds;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void talk(SimulatedClient from, int millis) {
        for (int i = 0; i < millis; i += SOUND_MILLIS) {
            from.sendMedia(Tracks.opus(sounds++));
            node.run(SOUND_MILLIS);
        }
    }

    private static void checkFromElsewhere(SimulatedClient client) {
        client.moveTo(ELSEWHERE);
        client.send(client.check(false));
    }

    /** How much arrives of what is said in a second. */
    private int heard(SimulatedClient from, SimulatedClient by) {
        by.media.clear();
        talk(from, SECOND);
        return by.numbers().size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReachAReceiverAtItsNewAddressWithinASecond(boolean relayed) {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(relayed).receives(sender, Codec.OPUS);
        assertEquals(50, heard(sender, receiver));

        checkFromElsewhere(receiver);
        talk(sender, SECOND);

        assertEquals(50, heard(sender, receiver));
        assertNull(receiver.closed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHearASenderFromItsNewAddressWithinASecond(boolean relayed) {
        SimulatedClient sender = node.join(relayed).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(false).receives(sender, Codec.OPUS);
        assertEquals(50, heard(sender, receiver));

        checkFromElsewhere(sender);
        talk(sender, SECOND);

        assertEquals(50, heard(sender, receiver));
        assertNull(sender.closed());
    }

    /** As Firefox does, until ICE begins anew. */
    @Test
    void shouldTellWhoAnswersByTheNewPathAndSendsByTheDeadOne() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        talk(sender, SECOND);

        checkFromElsewhere(sender);
        node.run(10 * SECOND);

        assertEquals(1, sender.lost);
    }

    /** As Firefox is, too: it answers by one path alone. */
    @Test
    void shouldTellWhoseOnlyPathIsDead() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        talk(sender, SECOND);

        sender.ignoresChecks = true;
        node.run(6 * SECOND);

        assertEquals(1, sender.lost);
    }

    @Test
    void shouldRestartLateIfChecksAreLostWhileMediaArrives() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        talk(sender, SECOND);

        sender.ignoresChecks = true;
        talk(sender, 6 * SECOND);
        assertEquals(0, sender.lost);
        talk(sender, 4 * SECOND);
        assertEquals(1, sender.lost, "only the downlink is dead");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeOnlyRelayedPathsIfTurnIsRequired(boolean relayed) {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(relayed).receives(sender, Codec.OPUS);

        receiver.session().requireTurn();
        checkFromElsewhere(receiver);
        talk(sender, SECOND);

        assertEquals(relayed ? 50 : 0, heard(sender, receiver));
    }

    @Test
    void shouldSayNothingOfWhoFollows() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        talk(sender, SECOND);

        checkFromElsewhere(sender);
        talk(sender, 10 * SECOND);

        assertEquals(0, sender.lost);
    }

    /** Who only listens sends nothing for seconds, and would be asked for ever: beginning anew changes the path, too. */
    @Test
    void shouldNotAskAgainWhoHasBegunAnewAndHasNothingToSend() {
        SimulatedClient listener = node.join(false);
        node.run(5 * SECOND);
        checkFromElsewhere(listener);
        node.run(5 * SECOND);
        int asked = listener.lost;

        listener.restart(new InetSocketAddress("127.0.0.9", 7_001));
        node.run(10 * SECOND);

        assertTrue(listener.isReached());
        assertEquals(asked, listener.lost);
    }

    /** As browsers do it that bind no channel. */
    @Test
    void shouldKnowAClientByIndicationsToo() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(true).receives(sender, Codec.OPUS);

        receiver.moveTo(ELSEWHERE);
        receiver.sendIndication(receiver.check(false));
        talk(sender, SECOND);

        assertEquals(50, heard(sender, receiver));
    }

    /** The allocation lasts ten minutes, unless its client renews it from where it is now. */
    @Test
    void shouldKeepTheAllocationOfWhoMovesAgainAndAgain() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(true).receives(sender, Codec.OPUS);

        for (int i = 0; i < 3; i++) {
            receiver.moveTo(new InetSocketAddress("127.0.0.9", 7_000 + i % 2));
            node.run(5 * 60 * SECOND);
            assertEquals(50, heard(sender, receiver), "move " + i);
            assertEquals(2, node.loop().sessions().flows().size());
        }
        node.loop().sessions().close(receiver.session(), MediaCloseReason.CLOSED);
        assertEquals(1, node.loop().sessions().flows().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStayWithAClientWhoseCheckSomebodyRepeatsElsewhere(boolean relayed) {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(relayed).receives(sender, Codec.OPUS);
        byte[] overheard = receiver.framed(receiver.check(false));
        receiver.media.clear();

        for (int i = 0; i < 30; i++) {
            node.from(ELSEWHERE, overheard);
            talk(sender, SECOND / 10);
        }

        assertEquals(150, receiver.numbers().size());
        node.loop().sessions().close(receiver.session(), MediaCloseReason.CLOSED);
        assertEquals(1, node.loop().sessions().flows().size());
    }

    @Test
    void shouldFollowAClientThatAllocatesAnew() {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient receiver = node.join(true).receives(sender, Codec.OPUS);

        receiver.moveTo(ELSEWHERE);
        receiver.allocate();
        node.run(5);
        receiver.send(receiver.check(false));
        talk(sender, SECOND);

        assertEquals(50, heard(sender, receiver));
        assertNull(receiver.closed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndWhoHasConnectedAnewWithinTheIceTimeouts(boolean relayed) {
        SimulatedClient sender = node.join(false).sends(Codec.OPUS);
        SimulatedClient before = node.join(relayed).receives(sender, Codec.OPUS);

        before.vanish();
        SimulatedClient after = node.join(ELSEWHERE, relayed).receives(sender, Codec.OPUS);
        assertEquals(50, heard(sender, after));

        node.run(17 * SECOND);
        assertEquals("ICE_FAILED", before.closed());
        assertEquals(50, heard(sender, after));
        assertTrue(node.loop().sessions().flows().size() <= 2, "addresses of who is gone are forgotten");
    }
}
