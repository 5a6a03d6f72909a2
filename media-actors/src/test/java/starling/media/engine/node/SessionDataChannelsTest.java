package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.ClientChannels;
import starling.core.datachannel.DataChannels;
import starling.core.dtls.DtlsAssociation;
import starling.core.limit.SharedBudget;
import starling.core.sctp.SctpCounters;
import starling.core.sctp.SctpEnd;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaStats;
import starling.media.engine.session.DtlsPool;

/** Data channels of a session, over real DTLS. */
@Timeout(60)
class SessionDataChannelsTest {
    private final DtlsPool pool = new DtlsPool(2, 2, TimeUnit.MILLISECONDS.toNanos(200));
    private final List<String> heard = new ArrayList<>();
    private SimulatedNode node;
    private SimulatedHandshake client;
    private ClientChannels dataChannels;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode(pool);
        node.offers = List.of(ChannelOffer.reliable("signaling"), ChannelOffer.reliable("notify"));
        join(60_000);
    }

    /** A client for which two channels are opened. */
    private void join(int port) {
        client = new SimulatedHandshake(node, new InetSocketAddress("127.0.0.1", port));
        await("handshake", client.start()::isComplete);
        await("end of the server's side", () -> pool.running() == 0);
        DtlsAssociation dtls = client.association();
        dataChannels = new ClientChannels(DataChannels.LOCAL_PORT, DataChannels.LOCAL_PORT, new Random(1),
                new SharedBudget(1 << 24).open("client", () -> {}), new Heard(dtls));
        dtls.onApplicationData((b, off, len) -> dataChannels.onPacket(b, off, len, node.nowNanos()));
        client.client.records = datagram -> dtls.handle(datagram, 0, datagram.length);
        dataChannels.connect(node.nowNanos());
        await("channels", () -> !client.client.channelEvents.isEmpty());
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void await(String what, BooleanSupplier condition) {
        SimulatedHandshake.await(node, what, condition, client);
    }

    private void say(int channel, String text) {
        client.client.session().send(channel, true, text.getBytes(StandardCharsets.UTF_8), node.nowNanos());
    }

    @Test
    void shouldCarryMessagesBothWaysOnceAllAreOpen() {
        assertEquals(List.of("opened"), client.client.channelEvents);

        say(1, "hello");
        dataChannels.send(1, true, "here".getBytes(StandardCharsets.UTF_8), node.nowNanos());
        await("both", () -> heard.size() == 3 && client.client.channelEvents.size() == 2);

        assertEquals(List.of("open signaling", "open notify", "3 hello"), heard);
        assertEquals(List.of("opened", "0 here"), client.client.channelEvents);
    }

    /** What was said comes first, then every channel's end, and a moment later the transport's. */
    @Test
    void shouldCloseTheChannelsOfWhoIsToLeaveBeforeTheTransport() {
        heard.clear();

        say(0, "goodbye");
        node.loop().sessions().leave(client.client.session(), 0);
        await("end of the channels", () -> heard.size() == 3);

        assertEquals(List.of("1 goodbye", "closed 1", "closed 3"), heard);
        assertNull(client.client.closed());
        node.run(1_400);
        assertEquals("CLOSED", client.client.closed());
    }

    @Test
    void shouldCloseTheChannelsAfterTheDelay() {
        heard.clear();
        say(0, "goodbye");
        long began = node.nowNanos();

        node.loop().sessions().leave(client.client.session(), TimeUnit.MILLISECONDS.toNanos(500));

        while (heard.size() < 2 && client.client.closed() == null) {
            dataChannels.onDeadline(node.nowNanos());
            client.deliver();
            node.run(10);
        }
        assertEquals(List.of("1 goodbye", "closed 1", "closed 3"), heard);
        assertEquals(5, TimeUnit.NANOSECONDS.toMillis(node.nowNanos() - began) / 100, "tenths of a second");
    }

    /** What was to be sent may come a moment after the end was ordered. */
    @Test
    void shouldNotTakeWhatComesTooLateForTrouble() {
        node.loop().sessions().leave(client.client.session(), 0);
        say(0, "late");

        assertEquals(List.of("opened"), client.client.channelEvents);
    }

    @Test
    void shouldNotWaitLongForAClientThatIsGone() {
        client.client.records = datagram -> {
            // it hears nothing any more
        };

        node.loop().sessions().leave(client.client.session(), 0);
        node.loop().sessions().leave(client.client.session(), 0);
        node.run(2_900);
        assertNull(client.client.closed());
        node.run(200);

        assertEquals("CLOSED", client.client.closed());
    }

    @Test
    void shouldTellWhenTheClientClosesOne() {
        dataChannels.close(1, node.nowNanos());
        await("end of the channel", () -> client.client.channelEvents.contains("closed"));
    }

    @Test
    void shouldTellWhenTheClientEndsTheAssociation() {
        dataChannels.abort();
        await("end of the association", () -> client.client.channelEvents.contains("closed"));
    }

    @Test
    void shouldTellWhenTheClientDoesNotRead() {
        client.client.records = datagram -> {
            // it hears nothing any more
        };
        byte[] large = new byte[200_000];

        for (int i = 0; i < 10; i++) {
            client.client.session().send(1, false, large, node.nowNanos());
        }

        assertEquals("failed", client.client.channelEvents.get(1));
    }

    @Test
    void shouldSendNothingLargerThanTheClientTakes() {
        node.maxMessageBytes = 1_000;
        join(60_001);
        heard.clear();

        say(1, "x".repeat(1_000));
        await("message", () -> heard.size() == 1);
        assertEquals(List.of("opened"), client.client.channelEvents);
        say(1, "x".repeat(1_001));

        assertEquals(List.of("opened", "failed"), client.client.channelEvents);
    }

    private long counted(LoopCounter counter) {
        return node.counters().get(counter);
    }

    private MediaStats stats() {
        return client.client.session().stats();
    }

    @Test
    void shouldCountWhatItsClientSees() {
        long[] before = unheard(stats());
        dataChannels.send(1, true, new byte[5], node.nowNanos());
        say(0, "x".repeat(2_000));
        say(1, "x".repeat(1_000));
        await("messages", () -> heard.size() == 4);
        client.deliver();
        node.turn();

        MediaStats stats = stats();
        assertEquals("1 5 2 3000", stats.value(ConnectionCounter.RECEIVED_MESSAGE) + " "
                + stats.value(ConnectionCounter.RECEIVED_MESSAGE_BYTE_SIZE) + " "
                + stats.value(ConnectionCounter.SENT_MESSAGE) + " "
                + stats.value(ConnectionCounter.SENT_MESSAGE_BYTE_SIZE));
        assertArrayEquals(before, unheard(stats));
        assertEquals(stats.value(ConnectionCounter.SENT_SCTP), counted(LoopCounter.SENT_SCTP));
        assertEquals(stats.value(ConnectionCounter.SENT_SCTP_BYTE_SIZE), counted(LoopCounter.SENT_SCTP_BYTES));
        assertEquals(dataChannels.counters().sentPackets, stats.value(ConnectionCounter.RECEIVED_SCTP));
        assertEquals(dataChannels.counters().sentBytes, stats.value(ConnectionCounter.RECEIVED_SCTP_BYTE_SIZE));
        assertEquals(dataChannels.counters().sentPackets, counted(LoopCounter.RECEIVED_SCTP));
        assertEquals(dataChannels.counters().sentBytes, counted(LoopCounter.RECEIVED_SCTP_BYTES));
    }

    /** Packets and bytes that were sent to the client before it listened. */
    private long[] unheard(MediaStats stats) {
        SctpCounters theirs = dataChannels.counters();
        return new long[]{stats.value(ConnectionCounter.SENT_SCTP) - theirs.receivedPackets,
                stats.value(ConnectionCounter.SENT_SCTP_BYTE_SIZE) - theirs.receivedBytes};
    }

    @Test
    void shouldCountWhatIsSentAgainAndWhatIsRefused() {
        client.client.records = lost -> {};

        say(0, "lost");
        node.run(5_000);
        for (int i = 0; i < 10; i++) {
            say(0, "x".repeat(200_000));
        }

        long again = stats().value(ConnectionCounter.RETRANSMITTED_SCTP);
        assertTrue(again > 0, "nothing sent again");
        assertEquals(again, counted(LoopCounter.SCTP_RETRANSMITTED));
        assertEquals(10 - (1 << 20) / 200_000, counted(LoopCounter.MESSAGES_REFUSED));
    }

    @Test
    void shouldCountWhoEndsForLackOfMemory() {
        client.client.records = unread -> {};
        say(0, "x".repeat(250_000));

        for (int i = 0; i < 400; i++) {
            SharedBudget.Share modest = node.messages().open(i, () -> {});
            modest.authorize();
            modest.hold(200_000);
        }
        node.turn();

        assertEquals(1, counted(LoopCounter.SCTP_OUT_OF_MEMORY));
    }

    @Test
    void shouldCountWhatMakesNoSense() {
        long before = counted(LoopCounter.RECEIVED_SCTP);

        client.association().send(new byte[40], 0, 40);
        await("packet", () -> counted(LoopCounter.RECEIVED_SCTP) > before);

        assertEquals(1, counted(LoopCounter.SCTP_MALFORMED));
    }

    private final class Heard implements ClientChannels.Output {
        private final DtlsAssociation dtls;

        Heard(DtlsAssociation dtls) {
            this.dtls = dtls;
        }

        @Override
        public void send(byte[] b, int off, int len) {
            dtls.send(b, off, len);
        }

        @Override
        public void opened(int id, ChannelOffer offer) {
            heard.add("open " + offer.label());
        }

        @Override
        public void received(int id, boolean text, byte[] message) {
            heard.add(id + " " + new String(message, StandardCharsets.UTF_8));
        }

        @Override
        public void closed(int id) {
            heard.add("closed " + id);
        }

        @Override
        public void ended(SctpEnd why) {
            heard.add("ended " + why);
        }
    }
}
