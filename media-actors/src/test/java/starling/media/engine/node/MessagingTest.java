package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import starling.core.datachannel.ChannelOffer;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.Receipt;
import starling.core.rights.Sending;
import starling.core.settings.SenderLimits;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LabelCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.messaging.MessageRoutes;
import starling.media.engine.session.DtlsPool;

/** Messages between clients of one node, over real DTLS. */
@Timeout(60)
@Tag("slow")
class MessagingTest {
    private static final MessagingChannel CHAT = declared(true, true, false, false);
    private static final int LARGEST = 262_144;
    private static final MessagingChannel PACKED = declared(true, true, true, false);

    private final DtlsPool pool = new DtlsPool(2, 2, TimeUnit.MILLISECONDS.toNanos(200));
    private final MessageRoutes routes = new MessageRoutes(1 << 24);
    private SimulatedNode node;
    private int port = 60_000;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode(pool, routes);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static MessagingChannel declared(boolean sends, boolean receives, boolean compressed, boolean named) {
        return new MessagingChannel(ChannelOffer.reliable("#chat"), sends, receives, compressed, named);
    }

    /** In a bundle of its own. */
    private MessagingClient join(MessagingChannel... declared) {
        return join(node, "bundle " + port, declared);
    }

    private MessagingClient join(SimulatedNode where, String bundle, MessagingChannel... declared) {
        return new MessagingClient(where, port++, bundle, declared);
    }

    static byte[] packed(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (DeflaterOutputStream deflater = new DeflaterOutputStream(out)) {
            deflater.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return out.toByteArray();
    }

    static String unpacked(byte[] message) throws IOException {
        try (InflaterInputStream inflater = new InflaterInputStream(new ByteArrayInputStream(message))) {
            return new String(inflater.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private long counted(LoopCounter counter) {
        return node.counters().get(counter);
    }

    private static long counted(MessagingClient client, ConnectionCounter counter) {
        return client.transport.client.session().stats().value(counter);
    }

    /** All that the node tells of labels: receivers and senders; messages and bytes that came and went; refused, dropped. */
    private String labels() {
        return routes.labels().stats(Optional.empty()).stream().map(stats -> stats.label().text() + " "
                + stats.receivers() + " " + stats.senders() + Arrays.stream(LabelCounter.values())
                        .map(counter -> " " + stats.count(counter)).collect(Collectors.joining()))
                .sorted().collect(Collectors.joining(", "));
    }

    @Test
    void shouldDeliverWhatWasSentBetweenAClientsAnnouncementAndItsDataChannels() {
        MessagingClient anna = join(CHAT);
        anna.say(0, "before");
        MessagingClient.pass(10, anna);
        SimulatedHandshake connected = MessagingClient.shakeHands(node, port, "ben", CHAT);
        anna.say(0, "welcome");
        MessagingClient.pass(10, anna);

        MessagingClient ben = new MessagingClient(node, port, connected);
        anna.say(0, "after");
        MessagingClient.await("the last message", () -> ben.texts().contains("after"), anna, ben);

        assertEquals(List.of("welcome", "after"), ben.texts());
    }

    @Test
    void shouldLimitWhatWaitsForDataChannelsThatDoNotOpen() {
        SimulatedTalker anna = new SimulatedTalker(node, "#chat");
        SimulatedHandshake connected = MessagingClient.shakeHands(node, port, "ben", CHAT);
        for (int i = 0; i < 20; i++) {
            anna.say(new byte[LARGEST]);
            node.run(1);
        }

        assertEquals(4, connected.client.session().stats().value(ConnectionCounter.DROPPED_MESSAGE));
    }

    @Test
    void shouldAnswerEachMessageWithAReceiptIfTheLabelAsksForIt() {
        ChannelOffer offer = new ChannelOffer("#chat", Receipt.PROTOCOL, true, -1, -1);
        MessagingClient anna = join(new MessagingChannel(offer, true, true, false, true));
        MessagingClient viewer = join(new MessagingChannel(offer, false, true, false, true));
        MessagingClient lister = join(new MessagingChannel(offer, true, false, false, true, true));
        MessagingClient plain = join(CHAT);

        viewer.say(0, "123456789");
        lister.say(0, "123456789");
        MessagingClient.pass(10, anna, viewer, lister, plain);
        anna.say(0, "123456789");
        MessagingClient.pass(10, anna, viewer, lister, plain);

        // The check value of CRC-32.
        assertEquals(List.of("00000000000000", "01cbf439260000"), receipts(anna));
        assertEquals(List.of("00000000000000", "02cbf439260000"), receipts(viewer));
        assertEquals(List.of("00000000000000", "03cbf439260000"), receipts(lister));
        assertEquals(List.of("123456789"), plain.texts());
    }

    private static List<String> receipts(MessagingClient client) {
        String id = client.transport.client.session().id().value();
        return client.heard.stream().filter(message -> new String(message, StandardCharsets.ISO_8859_1).startsWith(id))
                .map(message -> HexFormat.of().formatHex(message, id.length(), message.length)).toList();
    }

    @Test
    void shouldBringEachMessageToAllOthersInTheFormTheyHaveDeclared() throws IOException {
        MessagingClient plain = join(CHAT);
        MessagingClient packed = join(PACKED);
        MessagingClient named = join(declared(false, true, false, true));
        MessagingClient packedNamed = join(declared(false, true, true, true));
        String first = plain.transport.client.id.value();
        String second = packed.transport.client.id.value();

        plain.say(0, "hello");
        MessagingClient.await("first", () -> packedNamed.heard.size() == 1, plain, packed, named, packedNamed);
        packed.say(0, packed("here"));
        MessagingClient.await("second", () -> packedNamed.heard.size() == 2, plain, packed, named, packedNamed);

        assertEquals(List.of("here"), plain.texts());
        assertEquals(1, packed.heard.size());
        assertEquals("hello", unpacked(packed.heard.get(0)));
        assertEquals(List.of(first + "hello", second + "here"), named.texts());
        assertEquals(first + "hello", unpacked(packedNamed.heard.get(0)));
        assertEquals(second + "here", unpacked(packedNamed.heard.get(1)));
        assertEquals(List.of("opened"), plain.events());
        assertEquals("2 6", counted(LoopCounter.MESSAGES_FROM_CLIENTS) + " "
                + counted(LoopCounter.MESSAGES_TO_CLIENTS));
        assertEquals(0, routes.waitingBytes());
    }

    @Test
    void shouldKeepMessagesFromTheSendersBundleAndFromOtherLabels() {
        MessagingChannel other = new MessagingChannel(ChannelOffer.reliable("#other"), true, true, false, false);
        MessagingClient sender = join(node, "both", CHAT);
        MessagingClient sibling = join(node, "both", CHAT);
        MessagingClient elsewhere = join(other);
        MessagingClient silent = join(declared(true, false, false, false));
        MessagingClient reader = join(CHAT);

        sender.say(0, "hello");
        MessagingClient.await("message", () -> !reader.heard.isEmpty(), sender, sibling, elsewhere, silent, reader);
        MessagingClient.pass(50, sender, sibling, elsewhere, silent, reader);

        assertEquals(List.of("hello"), reader.texts());
        assertEquals(List.of(), sibling.texts());
        assertEquals(List.of(), elsewhere.texts());
        assertEquals(List.of(), silent.texts());
    }

    @Test
    void shouldForwardNothingThatBreaksARule() {
        MessagingClient mute = join(declared(false, true, false, false));
        MessagingClient wrong = join(PACKED);
        MessagingClient reader = join(CHAT);

        mute.say(0, "may not");
        wrong.say(0, "not compressed");
        MessagingClient.await("both", () -> counted(LoopCounter.MESSAGES_NOT_FORWARDED) == 2, mute, wrong, reader);
        wrong.say(0, packed("compressed"));
        MessagingClient.await("message", () -> !reader.heard.isEmpty(), mute, wrong, reader);

        assertEquals(List.of("compressed"), reader.texts());
        assertEquals(1, counted(mute, ConnectionCounter.REFUSED_MESSAGE));
        assertEquals(1, counted(wrong, ConnectionCounter.REFUSED_MESSAGE));
        int bytes = "may not".length() + "not compressed".length() + packed("compressed").length;
        assertEquals("#chat 3 2 3 " + bytes + " 2 20 2 0", labels());
    }

    @Test
    void shouldForwardNothingOfWhoMayNotSendMessages() {
        MessagingClient forbidden = join(CHAT);
        MessagingClient reader = join(CHAT);
        forbidden.transport.client.session().orders().restrict(new Sending(true, true, false));

        forbidden.say(0, "may not");
        MessagingClient.await("refusal", () -> counted(LoopCounter.MESSAGES_NOT_FORWARDED) == 1, forbidden, reader);
        forbidden.transport.client.session().orders().restrict(Sending.ALL);
        forbidden.say(0, "may");
        MessagingClient.await("message", () -> !reader.heard.isEmpty(), forbidden, reader);

        assertEquals(List.of("may"), reader.texts());
    }

    /** The name of the sender would make it longer than anything may be. */
    @Test
    void shouldLeaveOutWhomTheMessageIsTooLargeFor() {
        MessagingClient sender = join(CHAT);
        MessagingClient named = join(declared(false, true, false, true));
        MessagingClient reader = join(CHAT);
        byte[] largest = new byte[262_144];
        largest[262_143] = 1;

        sender.say(0, largest);
        sender.say(0, "small");
        MessagingClient.await("both", () -> reader.heard.size() == 2 && !named.heard.isEmpty(), sender, named, reader);

        assertArrayEquals(largest, reader.heard.get(0));
        assertEquals(List.of(sender.transport.client.id + "small"), named.texts());
        assertEquals(1, counted(named, ConnectionCounter.DROPPED_MESSAGE));
        assertEquals("#chat 3 2 2 262149 3 " + (262_149 + 31) + " 0 1", labels());
        assertEquals(List.of("opened"), named.events());
    }

    @Test
    void shouldKeepTheOrderOfAThousandMessagesOnItsLoopAndOnAnother() throws IOException {
        try (SimulatedNode otherLoop = new SimulatedNode(pool, routes)) {
            MessagingClient sender = join(CHAT);
            MessagingClient here = join(CHAT);
            MessagingClient there = join(otherLoop, "there", CHAT);
            List<String> all = IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();

            for (int i = 0; i < all.size(); i++) {
                sender.say(0, all.get(i));
                if (i % 100 == 0) {
                    MessagingClient.pass(1, sender, here, there);
                }
            }
            MessagingClient.await("all", () -> here.heard.size() >= 1_000 && there.heard.size() >= 1_000, sender, here,
                    there);

            assertEquals(all, here.texts());
            assertEquals(all, there.texts());
            assertEquals(0, routes.waitingBytes());
        }
    }

    /** Of the largest messages, 63 fit into 16 MiB. */
    @Test
    void shouldGiveUpWhoDoesNotReadWhatMayNotBeLeftOut() {
        SimulatedTalker talker = new SimulatedTalker(node, "#chat");
        MessagingClient stuck = join(CHAT);
        MessagingClient reader = join(CHAT);
        stuck.reads = false;

        for (int i = 1; i <= 65; i++) {
            int count = i;
            talker.say(new byte[LARGEST]);
            MessagingClient.await("message", () -> reader.heard.size() == count, stuck, reader);
            assertEquals(i <= 63 ? 1 : 2, stuck.events().size(), i + " messages");
        }

        assertEquals(List.of("opened", "unread #chat"), stuck.events());
        assertEquals(1, counted(LoopCounter.MESSAGES_REFUSED));
        assertEquals("#chat 1 1 0 0 128 " + 128 * LARGEST + " 0 1", labels());
        assertEquals(List.of("opened"), reader.events());
        MessagingClient.pass(1_000, stuck, reader);
        assertEquals(63 * LARGEST, node.unreadMessages().held(), "what one alone has not read");

        node.loop().sessions().close(stuck.transport.client.session(), MediaCloseReason.CLOSED);
        assertEquals(0, node.unreadMessages().held());
    }

    @Test
    void shouldWaitForWhoseLineIsAwayForAMoment() {
        SimulatedTalker talker = new SimulatedTalker(node, "#chat");
        MessagingClient slow = join(CHAT);
        MessagingClient reader = join(CHAT);

        for (int i = 0; i < 24; i++) {
            slow.reads = i < 4 || i >= 16;
            byte[] message = new byte[LARGEST];
            message[0] = (byte) i;
            talker.say(message);
            MessagingClient.pass(250, slow, reader);
        }
        MessagingClient.await("all", () -> slow.heard.size() == 24 && reader.heard.size() == 24, slow, reader);

        for (int i = 0; i < 24; i++) {
            assertEquals(i, slow.heard.get(i)[0]);
        }
        assertEquals(List.of("opened"), slow.events());
        MessagingClient.pass(1_000, slow, reader);
        assertEquals(0, node.unreadMessages().held());
    }

    @Test
    void shouldCountOnceWhatManyHaveNotRead() {
        SimulatedTalker talker = new SimulatedTalker(node, "#chat");
        MessagingClient[] room = Stream.generate(() -> join(CHAT)).limit(12).toArray(MessagingClient[]::new);
        for (MessagingClient client : room) {
            client.reads = false;
        }

        for (int i = 0; i < 20; i++) {
            talker.say(new byte[LARGEST]);
            MessagingClient.pass(10, room);
        }

        assertEquals(5 << 20, node.unreadMessages().held());
        assertEquals(List.of("opened"), room[0].events());
    }

    /** The node has 40 MiB for that. */
    @Test
    void shouldEndWhoIsFurthestBehindWhenThereIsNoMemory() {
        List<MessagingClient> stuck = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            String label = "#" + i;
            MessagingClient client = join(new MessagingChannel(ChannelOffer.reliable(label), true, true, false, false));
            client.reads = false;
            stuck.add(client);
            SimulatedTalker talker = new SimulatedTalker(node, label);
            for (int said = 0; said < (i == 1 ? 60 : 40); said++) {
                talker.say(new byte[LARGEST]);
                MessagingClient.pass(1, client);
            }
        }

        assertEquals(List.of("opened", "failed"), stuck.get(1).events());
        assertEquals(1, counted(LoopCounter.SCTP_OUT_OF_MEMORY));
        assertEquals(30 << 20, node.unreadMessages().held());
    }

    /** Its line is full of messages: the word for why it ends passes them. */
    @Test
    void shouldTellWhoIsGivenUpBeforeItGetsWhatWaits() {
        SimulatedTalker talker = new SimulatedTalker(node, "#chat");
        MessagingClient stuck = join(CHAT);
        stuck.reads = false;
        for (int i = 1; i <= 64; i++) {
            talker.say(new byte[LARGEST]);
            MessagingClient.pass(10, stuck);
        }
        assertEquals(List.of("opened", "unread #chat"), stuck.events());

        stuck.transport.client.session().send(0, false, "why".getBytes(StandardCharsets.UTF_8), node.nowNanos());
        stuck.reads = true;
        MessagingClient.await("word", () -> stuck.texts().contains("why"), stuck);

        assertTrue(stuck.heard.size() <= 2, stuck.heard.size() + " messages until then");
    }

    @Test
    void shouldCountUnderALabelWhatClientsOfAllLoopsSayAndGet() throws IOException {
        MessagingChannel other = new MessagingChannel(ChannelOffer.reliable("#other"), true, false, false, false);
        try (SimulatedNode otherLoop = new SimulatedNode(pool, routes)) {
            MessagingClient sender = join(CHAT, other);
            MessagingClient here = join(declared(false, true, false, false));
            MessagingClient there = join(otherLoop, "there", CHAT);
            sender.say(0, "hello");
            sender.say(1, "nobody reads");
            MessagingClient.await("first", () -> here.heard.size() + there.heard.size() == 2, sender, here, there);
            there.say(0, "here");
            MessagingClient.await("second", () -> here.heard.size() + sender.heard.size() == 3, sender, here, there);
            assertEquals("#chat 3 2 2 9 4 18 0 0, #other 0 1 1 12 0 0 0 0", labels());

            otherLoop.loop().sessions().leave(there.transport.client.session(), 0);
            MessagingClient.pass(100, sender, here, there);
            assertEquals("#chat 2 1 2 9 4 18 0 0, #other 0 1 1 12 0 0 0 0", labels());

            node.loop().sessions().leave(sender.transport.client.session(), 0);
            MessagingClient.pass(100, sender, here, there);
            assertEquals("#chat 1 0 2 9 4 18 0 0", labels());
        }
    }

    @Test
    void shouldCountWhatSomebodySaysBeyondHisLimit() {
        node.senders = new SenderLimits(1_000, 10, true, true, 0, false, 8);
        MessagingClient sender = join(CHAT);
        MessagingClient reader = join(CHAT);

        for (int i = 0; i < 15; i++) {
            sender.say(0, "x");
        }
        MessagingClient.await("all",
                () -> reader.heard.size() + counted(sender, ConnectionCounter.REFUSED_MESSAGE) == 15,
                sender, reader);

        assertEquals("#chat 2 2 15 15 10 10 5 0", labels());
    }

    @Test
    void shouldDropForWhoDoesNotReadWhatMayBeLeftOut() {
        MessagingChannel fleeting = new MessagingChannel(new ChannelOffer("#chat", "", true, -1, 0), true, true, false,
                false);
        MessagingClient sender = join(CHAT);
        MessagingClient stuck = join(fleeting);
        MessagingClient reader = join(CHAT);
        stuck.reads = false;

        for (int i = 1; i <= 12; i++) {
            int count = i;
            sender.say(0, new byte[100_000]);
            MessagingClient.await("message", () -> reader.heard.size() == count, sender, stuck, reader);
        }
        stuck.reads = true;
        sender.say(0, "last");
        MessagingClient.await("last", () -> stuck.texts().contains("last"), sender, stuck, reader);

        assertEquals(List.of("opened"), stuck.events());
        long dropped = counted(stuck, ConnectionCounter.DROPPED_MESSAGE);
        assertTrue(dropped > 0, "nothing dropped");
        assertEquals("#chat 3 3 13 1200004 26 2400008 0 " + dropped, labels());
    }

    @Test
    void shouldForgetWhoLeaves() {
        MessagingClient sender = join(CHAT);
        MessagingClient gone = join(CHAT);
        assertEquals(1, routes.size());

        node.loop().sessions().leave(gone.transport.client.session(), 0);
        sender.say(0, "hello");
        MessagingClient.pass(1_000, sender, gone);
        node.loop().sessions().leave(sender.transport.client.session(), 0);

        assertEquals(List.of(), gone.texts());
        assertEquals(0, routes.size());
        assertEquals("", labels());
    }
}
