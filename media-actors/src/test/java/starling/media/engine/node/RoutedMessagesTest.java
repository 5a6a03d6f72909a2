package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.media.engine.LoopCounter;

/** Messages from a client of node 0 to clients in several regions. */
@Tag("slow")
class RoutedMessagesTest extends SimulatedRegions {
    private final List<SimulatedTalker> clients = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    private void chat(String regions) throws IOException {
        open(regions);
        nodes.forEach(node -> clients.add(new SimulatedTalker(node, "#chat")));
        run(1_000);
    }

    private void send(int count) {
        for (int i = 0; i < count; i++) {
            sent.add(Integer.toString(sent.size()));
            clients.get(0).say(sent.get(sent.size() - 1));
            run(20);
        }
    }

    private long copiesFrom(int node) {
        return nodes.get(node).counters().get(LoopCounter.MESSAGES_TO_NODES);
    }

    /** Sends a message to find the node that forwards. */
    private SimulatedNode relay() {
        send(1);
        run(500);
        return nodes.get(IntStream.range(1, nodes.size()).filter(node -> copiesFrom(node) > 0).findAny().orElseThrow());
    }

    private void assertAllReceived() {
        IntStream.range(1, nodes.size()).filter(node -> !nodes.get(node).frozen)
                .forEach(node -> assertEquals(sent, clients.get(node).heard(), "node " + node));
    }

    @Test
    void shouldCrossOnceToEachRegionAndAddASecondLevel() throws IOException {
        chat("aaaaaaaaaabbbc  ");
        send(10);
        run(ONE_WAY_MILLIS);
        assertAllReceived();
        run(1_500);

        assertEquals(10 * (8 + 1 + 1 + 2), copiesFrom(0));
        assertEquals(10 * 15, total(LoopCounter.MESSAGES_TO_NODES));
    }

    @Test
    void shouldLoseNothingWhenTheRelayIsKilled() throws IOException {
        chat("abbb");
        SimulatedNode relay = relay();
        send(10);
        relay.frozen = true;
        send(90);
        run(200);
        assertAllReceived();

        run(13_000);
        long before = copiesFrom(0);
        send(10);
        run(200);
        assertAllReceived();
        assertEquals(2 * 10, copiesFrom(0) - before, "one for the dead node, and one for the others");
    }

    @Test
    void shouldNotMistakeASlowLinkForADeadRelay() throws IOException {
        chat("abbb");
        lossPercent = 1;
        clients.get(0).say(new byte[200_000]);
        clients.get(0).say(new byte[200_000]);
        run(8_000);

        assertEquals(List.of(0, 2, 2, 2), clients.stream().map(client -> client.taken.size()).toList());
        assertEquals(2, copiesFrom(0));
    }

    @Test
    void shouldDeliverOnceAndInOrderWhileLinksFail() throws IOException {
        chat("abbbcc");
        lossPercent = 3;
        for (int step = 0; step < 15; step++) {
            SimulatedNode node = nodes.get(random.nextInt(nodes.size()));
            boolean outgoing = random.nextBoolean();
            cut = (from, to) -> (outgoing ? from : to) == node;
            send(random.nextInt(100));
            cut = (from, to) -> false;
            send(random.nextInt(100));
        }
        lossPercent = 0;
        run(8_000);

        assertAllReceived();
    }

    /** A migration relies on this. */
    @Test
    void shouldSettleOnlyAfterForwardedMessagesHaveArrived() throws IOException {
        chat("abbb");
        cut = (from, to) -> region(from).equals(region(to));
        send(3);
        List<Integer> received = new ArrayList<>();
        nodes.get(0).relay().messages()
                .afterHandedOut(() -> clients.forEach(client -> received.add(client.taken.size())));
        run(500);

        assertEquals(List.of(0, 3, 3, 3), received);
    }

    @Test
    void shouldContinueWithANodeThatHadForgottenTheOrigin() throws IOException {
        chat("abb");
        send(3);
        run(500);
        nodes.get(2).relay().peers(List.of());
        run(500);
        network.introduce();
        run(3_000);
        send(3);
        run(200);

        assertAllReceived();
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldDropOnlyTheMessagesOfAFloodingSender() throws IOException {
        chat("aaaa");
        SimulatedTalker quiet = new SimulatedTalker(nodes.get(0), "#quiet");
        List<SimulatedTalker> readers = nodes.stream().map(node -> new SimulatedTalker(node, "#quiet")).toList();
        run(100);
        cut = (from, to) -> true;
        for (int i = 0; i < 45; i++) {
            clients.get(0).say(new byte[200_000]);
            quiet.say("hello");
            run(50);
        }
        run(1_500);
        cut = (from, to) -> false;
        run(6_000);
        long dropped = total(LoopCounter.MESSAGES_NOT_RELAYED);
        assertTrue(dropped > 0);
        assertEquals(3 * 45 - dropped, clients.stream().mapToInt(client -> client.taken.size()).sum());
        readers.forEach(reader -> assertEquals(45, reader.taken.size()));

        clients.forEach(client -> client.taken.clear());
        send(3);
        assertAllReceived();
    }
}
