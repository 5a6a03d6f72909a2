package starling.media.engine.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import starling.core.datachannel.ChannelOffer;
import starling.core.id.ConnectionId;
import starling.core.messaging.MessagingChannel;
import starling.core.rights.Sending;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.messaging.MessageRoutes;
import starling.media.engine.session.DtlsPool;

/** Messages to some of the clients of one node, over real DTLS. */
@Timeout(60)
class ChosenReceiversTest {
    private final MessageRoutes routes = new MessageRoutes(1 << 24);
    private final SimulatedNode node = new SimulatedNode(new DtlsPool(2, 2, TimeUnit.MILLISECONDS.toNanos(200)),
            routes);
    private final List<MessagingClient> clients = new ArrayList<>();

    ChosenReceiversTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        node.close();
        assertEquals(0, routes.waitingBytes() + counted(LoopCounter.HANDLER_FAILED));
    }

    private MessagingClient join(String bundle, boolean compressed, boolean named, boolean lists) {
        MessagingClient client = new MessagingClient(node, 60_000 + clients.size(), bundle,
                new MessagingChannel(ChannelOffer.reliable("#chat"), true, true, compressed, named, lists));
        clients.add(client);
        return client;
    }

    private static ConnectionId id(MessagingClient client) {
        return client.transport.client.id;
    }

    private static byte[] to(String text, ConnectionId... receivers) {
        return SimulatedTalker.listed(List.of(receivers), text);
    }

    /** Until the node has so many, and has handed them out. */
    private void await(MessagingClient sender, int said) {
        MessagingClient[] all = clients.toArray(MessagingClient[]::new);
        MessagingClient.await("all said", () -> counted(sender, ConnectionCounter.RECEIVED_MESSAGE) == said, all);
        MessagingClient.pass(100, all);
    }

    private long counted(LoopCounter counter) {
        return node.counters().get(counter);
    }

    private static long counted(MessagingClient client, ConnectionCounter counter) {
        return client.transport.client.session().stats().value(counter);
    }

    @Test
    void shouldBringItToWhoIsListedInHisFormAndWithoutTheList() throws IOException {
        MessagingClient sender = join("a", true, true, true);
        MessagingClient plain = join("b", false, false, false);
        MessagingClient packed = join("c", true, false, true);
        MessagingClient packedNamed = join("d", true, true, true);
        MessagingClient other = join("b", false, false, false);

        sender.say(0, MessagingTest.packed(new String(to("psst", id(packedNamed), id(plain), id(packed)), ISO_8859_1)));
        await(sender, 1);

        assertEquals(List.of("psst"), plain.texts());
        assertEquals("psst", MessagingTest.unpacked(packed.heard.get(0)));
        assertEquals(id(sender) + "psst", MessagingTest.unpacked(packedNamed.heard.get(0)));
        assertEquals(List.of(), other.texts());
    }

    @Test
    void shouldPassOverWhoIsNotThereOrOfItsBundleAndNotTellTheSender() {
        MessagingClient sender = join("a", false, false, true);
        MessagingClient sibling = join("a", false, false, false);
        MessagingClient reader = join("b", false, false, false);

        sender.say(0, to("lost", node.newId()));
        sender.say(0, to("once", id(reader), id(sender), node.newId(), id(sibling), id(reader)));
        await(sender, 2);

        assertEquals(List.of(List.of(), List.of(), List.of("once")),
                clients.stream().map(MessagingClient::texts).toList());
        assertEquals(0, counted(sender, ConnectionCounter.REFUSED_MESSAGE));
        assertEquals(List.of(5L, 1L),
                Stream.of(LoopCounter.MESSAGE_RECEIVERS_CHOSEN, LoopCounter.MESSAGE_RECEIVERS_FOUND)
                        .map(this::counted).toList());
    }

    @Test
    void shouldGiveNobodyWhatHasNoProperListAndGoOn() {
        MessagingClient sender = join("a", false, false, true);
        MessagingClient reader = join("b", false, false, false);

        sender.say(0, new byte[0]);
        sender.say(0, to("nobody"));
        sender.say(0, "no list at all");
        sender.say(0, "\2" + id(reader));
        sender.say(0, to("proper", id(reader)));
        await(sender, 5);

        assertEquals(List.of("proper"), reader.texts());
        assertEquals(4, counted(sender, ConnectionCounter.REFUSED_MESSAGE));
        assertEquals(4, counted(LoopCounter.MESSAGES_NOT_FORWARDED));
    }

    @Test
    void shouldGiveNobodyWhatIsSaidWithoutTheRight() {
        MessagingClient sender = join("a", false, false, true);
        MessagingClient reader = join("b", false, false, false);

        sender.transport.client.session().orders().restrict(new Sending(true, true, false));
        sender.say(0, to("forbidden", id(reader)));
        await(sender, 1);
        sender.transport.client.session().orders().restrict(new Sending(true, true, true));
        sender.say(0, to("allowed", id(reader)));
        await(sender, 2);

        assertEquals(List.of("allowed"), reader.texts());
        assertEquals(1, counted(sender, ConnectionCounter.REFUSED_MESSAGE));
    }
}
