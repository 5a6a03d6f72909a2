package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.datachannel.DataChannels;
import starling.core.media.Codec;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.RelayEndpoint;

/** What clients say to clients of other nodes. */
@Tag("slow")
class RelayedMessagesTest {
    private static final int A = 100;
    private static final int B = 200;
    private static final int C = 300;
    private static final long SEED = 44;

    private final SimulatedRelayNetwork network = new SimulatedRelayNetwork();

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    private static long counted(SimulatedNode node, LoopCounter counter) {
        return node.counters().get(counter);
    }

    private static List<String> upTo(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private void await(String what, int seconds, BooleanSupplier condition) {
        for (int millis = 0; !condition.getAsBoolean(); millis++) {
            assertTrue(millis < 1_000 * seconds, () -> "not within " + seconds + " s: " + what + "; seed " + SEED);
            network.run(1);
        }
    }

    private static boolean isOfMessages(byte[] datagram) {
        return RelayHeader.kind(datagram, 0) == RelayBody.MESSAGES;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCrossOnceToEachNodeThatHasReaders(boolean onItsOwn) throws IOException {
        SimulatedNode a = network.node(A, onItsOwn);
        SimulatedNode b = network.node(B, onItsOwn);
        SimulatedNode c = network.node(C, onItsOwn);
        network.introduce();
        List<SimulatedTalker> readers = List.of(new SimulatedTalker(a, "#chat"), new SimulatedTalker(b, "#chat"),
                new SimulatedTalker(b, "#chat"), new SimulatedTalker(b, "#chat"));
        SimulatedTalker elsewhere = new SimulatedTalker(c, "#other");
        SimulatedTalker sender = new SimulatedTalker(a, "#chat");
        network.run(10);

        sender.say("hello");
        network.run(10);
        readers.get(1).say("hi");
        network.run(10);

        assertEquals(List.of("hello"), readers.get(1).heard());
        assertEquals(List.of("hi"), sender.heard());
        for (SimulatedTalker reader : List.of(readers.get(0), readers.get(2), readers.get(3))) {
            assertEquals(List.of("hello", "hi"), reader.heard());
        }
        assertEquals(List.of(), elsewhere.heard());
        for (SimulatedNode each : List.of(a, b)) {
            assertEquals(1, counted(each, LoopCounter.MESSAGES_TO_NODES));
            assertEquals(1, counted(each, LoopCounter.MESSAGES_FROM_NODES));
        }
        assertEquals(0, counted(c, LoopCounter.MESSAGES_FROM_NODES));
    }

    @Test
    void shouldKeepWhatIsSaidToSomeInItsPlaceAmongWhatIsSaidToAll() throws IOException {
        List<SimulatedNode> nodes = List.of(network.node(A, false), network.node(B, true), network.node(C, false));
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(nodes.get(0), "#chat");
        List<SimulatedTalker> readers = IntStream.range(0, 6)
                .mapToObj(i -> new SimulatedTalker(nodes.get(i % 3), "#chat")).toList();
        network.run(10);
        Random random = new Random(SEED);
        network.lose(datagram -> random.nextInt(10) == 0);

        // Each number is for those whose bit it has; 0 is for all.
        for (int i = 0; i < 256; i++) {
            int bits = i % 64;
            if (bits == 0) {
                sender.say("" + i);
            } else {
                sender.sayTo(IntStream.range(0, 6).filter(bit -> (bits >> bit & 1) != 0)
                        .mapToObj(bit -> readers.get(bit).connection()).toList(), "" + i);
            }
            network.run(1);
        }
        await("the last one", 60, () -> readers.stream().allMatch(reader -> reader.heard().contains("255")));

        IntStream.range(0, 6).forEach(bit -> assertEquals(IntStream.range(0, 256)
                .filter(i -> i % 64 == 0 || (i >> bit & 1) != 0).mapToObj(Integer::toString).toList(),
                readers.get(bit).heard()));
    }

    /** It comes alone, and nothing else will wake the loop. */
    @Test
    void shouldBeHeardBeforeTheLoopSleeps() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#chat");
        SimulatedTalker reader = new SimulatedTalker(b, "#chat");
        network.run(10);
        List<byte[]> sent = network.hold();

        sender.say("hello");
        a.turn();
        List.copyOf(sent).forEach(datagram -> network.deliver(b, datagram));
        b.turn();

        assertEquals(List.of("hello"), reader.heard());
    }

    @Test
    void shouldSendNothingOnceNobodyElsewhereReadsTheLabel() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#chat");
        SimulatedTalker one = new SimulatedTalker(b, "#chat");
        SimulatedTalker other = new SimulatedTalker(b, "#chat");
        network.run(10);
        one.leave();
        network.run(1_000);
        sender.say("one is left");
        network.run(1_000);
        other.leave();
        network.run(1_000);
        List<byte[]> sent = new ArrayList<>();
        network.lose(datagram -> isOfMessages(datagram) && sent.add(datagram));

        sender.say("nobody is left");
        network.run(1_000);

        assertEquals(List.of("one is left"), other.heard());
        assertEquals(List.of(), one.heard());
        assertEquals(0, sent.size());
        assertEquals(1, counted(a, LoopCounter.MESSAGES_TO_NODES));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheOrderOfAThousandMessagesWhenDatagramsAreLost(boolean onItsOwn) throws IOException {
        SimulatedNode a = network.node(A, onItsOwn);
        SimulatedNode b = network.node(B, onItsOwn);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#chat");
        SimulatedTalker other = new SimulatedTalker(a, "#chat");
        SimulatedTalker reader = new SimulatedTalker(b, "#chat");
        network.run(10);
        Random random = new Random(SEED);
        network.lose(datagram -> random.nextInt(100) < 5);

        for (int i = 0; i < 1_000; i++) {
            sender.say(Integer.toString(i));
            other.say("other " + i);
            if (i % 5 == 0) {
                network.run(1);
            }
        }
        await("all", 60, () -> reader.heard().size() >= 2_000);

        assertEquals(upTo(1_000), reader.heard().stream().filter(text -> !text.startsWith("other")).toList(),
                "seed " + SEED);
        assertEquals(2_000, reader.heard().size());
    }

    @Test
    void shouldCarryTheLargestMessageOverABadNetwork() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#files");
        SimulatedTalker reader = new SimulatedTalker(b, "#files");
        network.run(10);
        Random random = new Random(SEED);
        byte[] largest = new byte[DataChannels.MAX_MESSAGE_BYTES];
        random.nextBytes(largest);
        network.lose(datagram -> random.nextInt(100) < 5);

        sender.say(largest);
        sender.say(new byte[0]);
        await("both", 60, () -> reader.taken.size() == 2);

        assertArrayEquals(largest, reader.taken.get(0));
        assertEquals(0, reader.taken.get(1).length);
    }

    /** The others hear everything, and a node that takes its place is talked to as if nothing had happened. */
    @Test
    void shouldGoOnWhenANodeDiesInTheMiddleOfAMessage() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode dying = network.node(B, false);
        SimulatedNode c = network.node(C, false);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#files");
        SimulatedTalker gone = new SimulatedTalker(dying, "#files");
        SimulatedTalker reader = new SimulatedTalker(c, "#files");
        network.run(10);
        int[] left = {50};
        List<RelayEndpoint> living = List.of(a.relay().endpoint(), c.relay().endpoint());

        network.lose(datagram -> RelayHeader.nodeKey(datagram, 0) == B && left[0]-- <= 0);
        gone.say(new byte[200_000]);
        sender.say(new byte[200_000]);
        network.run(1_000);
        assertEquals(1, reader.taken.size(), "half a message more came from the node that died");
        List.of(a, c).forEach(node -> node.relay().peers(living));
        sender.say("living");
        network.run(1_000);
        assertEquals("living", reader.heard().get(1));
        assertEquals(0, a.relay().messages().waitingBytes());
        assertEquals(0, c.relay().messages().waitingBytes());

        network.lose(datagram -> false);
        SimulatedNode reborn = network.node(B, false);
        List<RelayEndpoint> all = List.of(a.relay().endpoint(), reborn.relay().endpoint(), c.relay().endpoint());
        SimulatedTalker next = new SimulatedTalker(reborn, "#files");
        List.of(a, reborn, c).forEach(node -> node.relay().peers(all));
        network.run(100);
        sender.say("welcome");
        network.run(100);
        next.say("thanks");
        network.run(100);

        assertEquals(List.of("welcome"), next.heard());
        assertEquals(List.of("welcome", "thanks"), reader.heard().subList(2, 4));
    }

    /** What it has no room for is lost for the clients there, and for nobody else. */
    @Test
    void shouldKeepABoundedPartForANodeThatIsCutOff() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        SimulatedNode c = network.node(C, false);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#files");
        SimulatedTalker cutOff = new SimulatedTalker(b, "#files");
        SimulatedTalker reader = new SimulatedTalker(c, "#files");
        network.run(10);

        network.lose(datagram -> RelayHeader.nodeKey(datagram, 0) == B);
        for (int i = 0; i < 100; i++) {
            byte[] message = new byte[100_000];
            message[0] = (byte) i;
            sender.say(message);
            network.run(50);
        }
        assertEquals(100, reader.taken.size());
        assertTrue(a.relay().messages().waitingBytes() < 9 << 20, a.relay().messages().waitingBytes() + " bytes");
        long refused = counted(a, LoopCounter.MESSAGES_NOT_RELAYED);
        assertTrue(refused > 10 && refused < 30, refused + " lost");
        network.lose(datagram -> false);
        await("what waited", 10, () -> cutOff.taken.size() == 100 - refused);
        sender.say("again");
        network.run(1_000);

        for (int i = 0; i < 100 - refused; i++) {
            assertEquals(i, cutOff.taken.get(i)[0]);
        }
        assertEquals("again", cutOff.heard().get(cutOff.taken.size() - 1));
    }

    @Test
    void shouldLeaveRoomForOthersWhenOneSaysTooMuchToANodeThatIsCutOff() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedTalker loud = new SimulatedTalker(a, "#files");
        SimulatedTalker quiet = new SimulatedTalker(a, "#chat");
        SimulatedTalker reader = new SimulatedTalker(b, "#chat");
        new SimulatedTalker(b, "#files");
        network.run(10);

        network.lose(datagram -> true);
        for (int i = 0; i < 2_000; i++) {
            loud.say(new byte[10_000]);
            network.run(i % 10 == 0 ? 1 : 0);
        }
        quiet.say(new byte[20_000]);
        network.run(1_000);
        network.lose(datagram -> false);

        await("the other's", 10, () -> reader.taken.size() == 1);
    }

    /** Three that are cut off, of 16 MiB in all. */
    @Test
    void shouldForgetWhatWaitsForTheNodeThatHoldsMost() throws IOException {
        SimulatedNode a = network.node(A, false);
        List<SimulatedTalker> senders = new ArrayList<>();
        List<SimulatedTalker> readers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            readers.add(new SimulatedTalker(network.node(B + i, false), "#files " + i));
            senders.add(new SimulatedTalker(a, "#files " + i));
        }
        network.introduce();
        network.run(10);
        int[] counts = {80, 60, 40};

        network.lose(datagram -> true);
        for (int to = 0; to < 3; to++) {
            for (int i = 0; i < counts[to]; i++) {
                senders.get(to).say(new byte[100_000]);
                network.run(1);
            }
        }
        assertTrue(a.relay().messages().waitingBytes() <= 1 << 24, a.relay().messages().waitingBytes() + " bytes");
        // Of the first one a part had left.
        assertEquals(79, counted(a, LoopCounter.MESSAGES_NOT_RELAYED));
        network.lose(datagram -> false);
        network.run(10_000);
        senders.forEach(sender -> sender.say("again"));
        network.run(100);

        assertEquals(List.of(1, 61, 41), readers.stream().map(reader -> reader.taken.size()).toList());
        readers.forEach(reader -> assertEquals("again", reader.heard().get(reader.taken.size() - 1)));
    }

    /** Both are due in the same turn of the loop. */
    @Test
    void shouldSendMediaFirst() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedClient video = a.join(false).sends(Codec.VP8);
        b.join(false).receives(video, Codec.VP8);
        SimulatedTalker sender = new SimulatedTalker(a, "#files");
        new SimulatedTalker(b, "#files");
        network.run(500);
        List<byte[]> sent = network.hold();
        sender.say(new byte[200_000]);
        a.turn();
        List.copyOf(sent).forEach(datagram -> network.deliver(b, datagram));
        sent.clear();
        b.turn();
        List<byte[]> acknowledgements = List.copyOf(sent);
        sent.clear();

        acknowledgements.forEach(datagram -> network.deliver(a, datagram));
        video.sendMedia(Tracks.vp8(1, true));
        a.turn();

        List<Integer> kinds = sent.stream().map(datagram -> RelayHeader.kind(datagram, 0)).toList();
        assertEquals(List.of(RelayBody.MEDIA, RelayBody.MESSAGES), kinds.subList(0, 2));
    }

    /** As after an upgrade: the other node did not know what messages are. */
    @Test
    void shouldBeginAnewHoweverLongTheOtherSideWasSilent() throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.lose(RelayedMessagesTest::isOfMessages);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#chat");
        SimulatedTalker reader = new SimulatedTalker(b, "#chat");
        network.run(70_000);
        sender.say("too early");

        network.lose(datagram -> false);
        network.run(5_000);
        sender.say("hello");
        network.run(100);

        assertEquals(List.of("hello"), reader.heard());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnWithANodeThatWasForgottenForAWhile(boolean unnoticed) throws IOException {
        SimulatedNode a = network.node(A, false);
        SimulatedNode b = network.node(B, false);
        network.introduce();
        SimulatedTalker sender = new SimulatedTalker(a, "#chat");
        SimulatedTalker reader = new SimulatedTalker(b, "#chat");
        network.run(100);
        sender.say("before");
        network.run(100);

        network.lose(datagram -> unnoticed);
        a.relay().peers(List.of());
        network.run(100);
        sender.say("meanwhile");
        network.lose(datagram -> false);
        network.introduce();
        network.run(5_000);
        sender.say("after");
        network.run(100);
        reader.say("yes");
        network.run(100);

        assertEquals(List.of("before", "after"), reader.heard());
        assertEquals(List.of("yes"), sender.heard());
    }
}
