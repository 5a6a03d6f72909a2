package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.SentEncodings;
import starling.core.media.WantedEncodings;
import starling.core.settings.SenderLimits;

/** Which encodings receivers get when they or their sender move to another node. */
class MovedSimulcastTest extends MovingRoom {
    private Traveller moving;
    private SimulcastSender sender;
    private int millis;

    @BeforeEach
    void open() throws IOException {
        open(false);
        moving = traveller(a);
    }

    private void send(SimulatedClient client) {
        sender = new SimulcastSender(client, Codec.VP8);
        habits.add(() -> {
            if (millis++ % 33 == 0) {
                sender.picture();
            }
        });
    }

    private void watch(SimulatedClient receiver, int encoding) {
        want(receiver, encoding);
        receiver.receives(sender.client, Codec.VP8);
    }

    private void want(SimulatedClient receiver, int encoding) {
        receiver.session().orders().want(new WantedEncodings(encoding, Map.of()), receiver.node().nowNanos());
    }

    private void assertSeesOnly(int encoding, SimulatedClient receiver) {
        receiver.media.clear();
        run(330);
        assertEquals(String.valueOf(encoding).repeat(10), SimulcastSender.seen(receiver));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnWithItsEncodingWithoutAKeyFrame(boolean estimates) {
        estimate(estimates);
        send(c.node.join(false));
        watch(moving.client, 1);
        run(3_400);
        sender.deaf = true;

        move(moving, b);
        run(500);

        assertEquals(SimulatedClient.upTo(moving.client.numbers().size()), moving.client.numbers());
        assertSeesOnly(1, moving.client);
    }

    private void estimate(boolean lines) {
        for (MovingNode each : List.of(a, b)) {
            each.node.senders = new SenderLimits(10_000_000, 1_000_000, true, lines, 0, false, 8);
        }
        moving = traveller(a);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldComeToTheSmallerEncodingThatItWasWaitingFor(boolean estimates) {
        estimate(estimates);
        send(b.node.join(false));
        watch(moving.client, 2);
        run(3_000);
        assertSeesOnly(2, moving.client);
        Move move = new Move(moving, b);

        want(moving.client, 0);
        move.freeze().resume().leave().pass(2_000);

        assertSeesOnly(0, moving.client);
    }

    @Test
    void shouldLeaveAnEncodingThatWasStoppedWhileItMoved() {
        send(b.node.join(false));
        watch(moving.client, 2);
        run(3_000);
        assertSeesOnly(2, moving.client);
        Move move = new Move(moving, b).freeze();

        sender.sends = 0b011;
        move.pass(700).resume().leave().pass(2_000);

        assertSeesOnly(1, moving.client);
    }

    @Test
    void shouldKnowTheEncodingsOfASenderThatNamesThemNoMore() {
        send(moving.client);
        sender.sends = 0b011;
        SimulatedClient small = a.node.join(false);
        SimulatedClient large = c.node.join(false);
        watch(small, 0);
        watch(large, 2);
        run(3_000);
        int asked = sender.asked;

        move(moving, b);

        assertSeesOnly(0, small);
        assertSeesOnly(1, large);
        assertEquals(asked, sender.asked);
        sender.sends = 0b111;
        run(3_000);
        assertSeesOnly(2, large);
    }

    /** Its receiver there changes encodings in the middle of its arrival. */
    @Test
    void shouldArriveWhereItIsNotKnownYetThatItHasStoppedAnEncoding() {
        send(moving.client);
        SimulatedClient there = b.node.join(false);
        watch(there, 2);
        run(3_000);
        assertSeesOnly(2, there);
        Move move = new Move(moving, b);
        network.lose(datagram -> true);
        sender.sends = 0b011;

        move.pass(700).freeze().resume().leave().pass(2_000);

        assertNotNull(b.session(moving.client));
        assertSeesOnly(1, there);
    }

    @Test
    void shouldKnowWhatIsSentBeforeAnythingHasComeToTheNextNode() {
        send(moving.client);
        sender.sends = 0b011;
        run(1_000);

        new Move(moving, b).freeze().resume();

        assertEquals(new SentEncodings(3, 0b011),
                await(b.moves.freeze(moving.client.id)).tracks().incoming().get(0).sent());
    }
}
