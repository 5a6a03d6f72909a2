package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.engine.node.SimulcastSender.seen;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.SentEncodings;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;

/** Senders that stop what is watched, losses at the wrong moment, encoders that do less than they should. */
@Tag("slow")
class SimulcastTroubleTest extends SimulcastRoom {

    private static void assertSees(String last, SimulatedClient receiver) {
        String seen = seen(receiver);
        assertTrue(seen.endsWith(last), seen + " " + receiver.switches);
    }

    /** Also r0, which is what most want. */
    @ParameterizedTest
    @ValueSource(ints = {0b110, 0b010, 0b100})
    void shouldShowWhatThereIsWhenTheSmallestStops(int sent) {
        SimulatedClient here = receiver(node, 0);
        SimulatedClient there = receiver(other, 0);
        send(100);

        sender.sends = sent;
        send(100);

        String expected = Integer.toString(Integer.numberOfTrailingZeros(sent)).repeat(30);
        assertSees(expected, here);
        assertSees(expected, there);
    }

    /** As pages do that switch an encoding off and on in the call, with {@code setParameters}. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldShowAnotherEncodingWithinASecondAndComeBackWithinOne(int paused) {
        List<SimulatedClient> viewers = List.of(receiver(node, paused), receiver(other, paused));
        send(100);
        viewers.forEach(SimulcastSender::seen);

        sender.sends = 0b111 & ~(1 << paused);
        send(30);
        List<String> meanwhile = viewers.stream().map(SimulcastSender::seen).toList();
        sender.sends = 0b111;
        send(30);

        String another = Integer.toString(paused == 0 ? 1 : paused - 1);
        assertTrue(meanwhile.stream().allMatch(seen -> seen.endsWith(another)), meanwhile.toString());
        viewers.forEach(viewer -> assertSees(Integer.toString(paused), viewer));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void shouldHearOfNewEncodingsThoughNewsGetLost(int lost) {
        SimulatedClient medium = receiver(other, 1);
        SimulatedClient large = receiver(other, 2);
        sender.sends = 0b001;
        send(60);
        int flags = RelayBody.flags(new SentEncodings(3, 0b011));
        int[] states = {0};
        network.lose(datagram -> RelayHeader.kind(datagram, 0) == RelayBody.STATE
                && (RelayHeader.flags(datagram, 0) & ~RelayBody.REPORT) == flags && ++states[0] == lost);

        sender.sends = 0b011;
        send(200);

        assertSees("1".repeat(30), medium);
        assertSees("1".repeat(30), large);
    }

    @Test
    void shouldGoOnWithASenderThatEndsSimulcast() {
        SimulatedClient large = receiver(node, 2);
        send(200);
        seen(large);

        sender.client.negotiate(List.of(Tracks.sent(Codec.VP8)), List.of());
        sender.sends = 0b001;
        send(60);

        assertSees("0".repeat(30), large);
    }

    @Test
    void shouldAskForAKeyFrameWhenTheFirstWasLost() {
        SimulatedClient small = receiver(node, 0);
        sender.loses = true;
        send(1);
        sender.loses = false;

        send(20);

        assertTrue(seen(small).length() >= 15);
    }

    @Test
    void shouldNotMoveReceiversOfAnEncodingWithFewPictures() {
        SimulatedClient small = receiver(node, 0);
        sender.smallestEvery = 30;
        send(600);

        String seen = seen(small);
        assertTrue(seen.endsWith("0".repeat(10)), seen);
        assertTrue(small.switches.size() <= 2, small.switches.toString());
    }

    @Test
    void shouldNotMoveReceiversWithEachWhimOfASender() {
        SimulatedClient large = receiver(node, 2);
        send(200);
        large.switches.clear();

        for (int i = 0; i < 60; i++) {
            sender.sends = 0b111;
            send(5);
            sender.sends = 0b011;
            send(25);
        }

        assertTrue(large.switches.size() <= 12, large.switches.toString());
    }

    /** A decoder cannot change to them; but anything is better than nothing. */
    @Test
    void shouldAskAgainForParametersAndDoWithoutInTheEnd() {
        sender = new SimulcastSender(node, Codec.H264);
        SimulatedClient receiver = node.join(false);
        want(receiver, 0);
        receiver.receives(sender.client, Codec.H264);
        send(100);
        sender.withoutParameters = true;
        sender.asked = 0;

        want(receiver, 1);
        send(200);
        seen(receiver);
        assertTrue(sender.asked >= 4, sender.asked + " times");
        sender.sends = 0b110;
        send(150);

        assertEquals("1".repeat(30), seen(receiver).replaceAll(".*(.{30})$", "$1"));
    }
}
