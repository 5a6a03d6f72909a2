package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import starling.core.relay.RelayHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.session.WanderingClient;

/** What clients say to each other while they change their nodes. */
@Tag("slow")
class MovedMessagesTest {
    private static final List<String> ONLY_OPENED = List.of("dataChannelsOpened");

    private final SimulatedRelayNetwork network = new SimulatedRelayNetwork();
    private final SimulatedNode a = network.node(100, false);
    private final SimulatedNode b = network.node(200, true);
    private final SimulatedNode c = network.node(300, false);
    private final List<SimulatedNode> nodes = List.of(a, b, c);
    private final List<WanderingClient> clients = new ArrayList<>();

    MovedMessagesTest() throws IOException {
        network.introduce();
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        nodes.forEach(node -> assertEquals(0, node.counters().get(LoopCounter.HANDLER_FAILED)));
    }

    private WanderingClient join(SimulatedNode node) {
        return join(node, false);
    }

    private WanderingClient join(SimulatedNode node, boolean listsReceivers) {
        WanderingClient client = new WanderingClient(node.loop().sessions(), node.newId(), listsReceivers);
        clients.add(client);
        run(10);
        return client;
    }

    private void run(int millis) {
        for (int i = 0; i < millis; i++) {
            clients.forEach(WanderingClient::onTime);
            network.run(1);
        }
    }

    private void await(BooleanSupplier condition) {
        for (int millis = 0; !condition.getAsBoolean(); millis++) {
            assertTrue(millis < 60_000, "not within a minute");
            run(1);
        }
    }

    private void prepare(WanderingClient client, SimulatedNode to) {
        client.beginMove(to.loop().sessions());
        await(client::isListening);
    }

    private void silence(int nodeKey) {
        network.lose(datagram -> RelayHeader.nodeKey(datagram, 0) == nodeKey);
    }

    /** One who never stops moving; some of his moves fail. Every other one chooses who gets what he says. */
    private final class Wanderer {
        final WanderingClient client;
        final String name;
        final boolean chooses;
        /** What he is to get, of all. */
        final List<String> due = new ArrayList<>();
        int node;
        int target = -1;
        boolean frozen;
        int moves;
        int said;

        Wanderer(int number) {
            node = number % nodes.size();
            chooses = number % 2 == 1;
            client = join(nodes.get(node), chooses);
            name = number + ":";
        }

        void say(List<Wanderer> all, Random random) {
            String text = name + said++;
            List<Wanderer> to = all.stream().filter(one -> !chooses || random.nextBoolean()).toList();
            to.stream().filter(one -> one != this).forEach(one -> one.due.add(text));
            byte[] listed = SimulatedTalker.listed(to.stream().map(one -> one.client.id).toList(), text);
            client.say(chooses ? new String(listed, StandardCharsets.US_ASCII) : text);
        }

        void step(Random random) {
            if (target < 0) {
                target = (node + 1 + random.nextInt(2)) % nodes.size();
                client.beginMove(nodes.get(target).loop().sessions());
            } else if (random.nextInt(frozen ? 5 : 300) == 0) {
                client.stay();
                over();
            } else if (frozen) {
                client.arrive();
                node = target;
                moves++;
                over();
            } else if (client.isListening()) {
                client.freeze();
                frozen = true;
            }
        }

        void over() {
            target = -1;
            frozen = false;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    @Tag("slow")
    void shouldGiveEverybodyEverythingOnceAndInOrderWhileAllMove(int seed) {
        Random random = new Random(seed);
        List<Wanderer> all = IntStream.range(0, 5).mapToObj(Wanderer::new).toList();
        network.lose(datagram -> random.nextInt(100) < 4 * (seed - 1));

        for (int millis = 0; all.stream().anyMatch(one -> one.moves < 8); millis++) {
            assertTrue(millis < 300_000, "too few moves");
            for (Wanderer one : all) {
                if (random.nextInt(25) == 0) {
                    one.say(all, random);
                }
                if (random.nextInt(10) == 0) {
                    one.step(random);
                }
            }
            run(1);
        }
        all.stream().filter(one -> one.target >= 0).forEach(one -> one.client.stay());
        run(20_000);

        for (Wanderer reader : all) {
            for (Wanderer sender : all) {
                assertEquals(
                        reader.due.stream().filter(text -> text.startsWith(sender.name)).toList(),
                        reader.client.heard.stream().filter(text -> text.startsWith(sender.name)).toList());
            }
            assertEquals(reader.due.size(), reader.client.heard.size());
            assertEquals(ONLY_OPENED, reader.client.events);
            assertEquals(reader.said, reader.client.counted(ConnectionCounter.RECEIVED_MESSAGE));
        }
        long counted = nodes.stream().mapToLong(node -> node.counters().get(LoopCounter.RECEIVED_SCTP)).sum();
        assertEquals(clients.stream().mapToLong(one -> one.counted(ConnectionCounter.RECEIVED_SCTP)).sum(), counted);
        clients.forEach(WanderingClient::close);
        for (SimulatedNode node : nodes) {
            assertEquals(0, node.messageRoutes().size() + node.messageRoutes().waitingBytes()
                    + node.unreadMessages().held() + node.messages().held());
        }
    }

    @Test
    void shouldNotLetWhatIsSaidOnTheNewNodeOvertake() {
        WanderingClient sender = join(a);
        WanderingClient reader = join(c);
        prepare(sender, b);
        silence(100);
        sender.say("before");
        run(5);
        sender.freeze();
        sender.arrive();
        sender.say("after");
        run(100);
        sender.close();

        network.lose(datagram -> false);
        run(3_000);

        assertEquals(List.of("before", "after"), reader.heard);
    }

    @Test
    void shouldNotSilenceWhoHasComeForLongIfTheOldNodeIsDead() {
        WanderingClient sender = join(a);
        WanderingClient reader = join(c);
        prepare(sender, b);
        sender.freeze();
        silence(100);
        sender.arrive();

        sender.say("after");
        run(10_100);

        assertEquals(List.of("after"), reader.heard);
    }

    @Test
    void shouldNotListenWhileANodeIsSilentUntilThatIsGone() {
        WanderingClient client = join(a);
        silence(300);
        client.beginMove(b.loop().sessions());
        run(2_000);
        assertFalse(client.isListening());

        List.of(a, b).forEach(node -> node.relay().peers(List.of(a.relay().endpoint(), b.relay().endpoint())));
        run(10);

        assertTrue(client.isListening());
    }

    @Test
    void shouldAskAgainWhenTheAssociationOfTwoNodesHasBegunAnew() {
        WanderingClient client = join(a);
        silence(300);
        client.beginMove(b.loop().sessions());
        run(70_000);

        network.lose(datagram -> false);

        await(client::isListening);
    }

    @Test
    void shouldSendNothingWhileFrozenAndLoseNothingIfTheClientStays() {
        WanderingClient client = join(a);
        WanderingClient other = join(c);
        prepare(client, b);
        client.freeze();

        client.signal("notify");
        client.say("mine");
        other.say("theirs");
        run(1_000);
        assertEquals(0, client.signaled.size() + client.heard.size() + other.heard.size());
        client.stay();
        run(2_000);

        assertEquals(List.of(List.of("notify"), List.of("theirs"), List.of("mine"), ONLY_OPENED),
                List.of(client.signaled, client.heard, other.heard, client.events));
    }

    @Test
    void shouldCollectOnlySoMuchAndThenNoLongerListen() {
        WanderingClient client = join(a);
        SimulatedTalker talker = new SimulatedTalker(b, "#chat");
        prepare(client, b);

        for (int i = 0; i < 70; i++) {
            talker.say(new byte[250_000]);
            run(5);
        }

        assertFalse(client.isListening());
        assertTrue(b.unreadMessages().held() > 15 << 20 && b.unreadMessages().held() <= 16 << 20);
        client.stay();
        await(() -> client.heard.size() == 70);
        assertEquals(0, b.unreadMessages().held());
        assertEquals(ONLY_OPENED, client.events);
    }
}
