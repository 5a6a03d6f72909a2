package starling.core.datachannel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import starling.core.limit.SharedBudget;
import starling.core.sctp.SctpEnd;
import starling.core.sctp.SimulatedLink;
import starling.core.sctp.SimulatedLink.Conditions;
import starling.core.sctp.SimulatedLink.End;

class DataChannelsTest {
    private static final long SECOND = 1000 * SimulatedLink.MILLIS;
    private static final List<ChannelOffer> OFFERS = List.of(ChannelOffer.reliable("signaling"),
            ChannelOffer.reliable("notify"), new ChannelOffer("#chat", "json", false, -1, 3),
            new ChannelOffer("#position", "", true, 100, -1));

    private final Random random = new Random(11);
    private final SimulatedLink link = new SimulatedLink(Conditions.PERFECT, random);
    private final SharedBudget budget = new SharedBudget(64 << 20);
    private Server server = new Server(OFFERS, Integer.MAX_VALUE);
    private final Client client = new Client();

    /** Remembers as text what it is told. */
    private final class Server implements DataChannels.Output {
        final List<String> events = new ArrayList<>();
        final DataChannels channels;
        byte[] answer;

        Server(List<ChannelOffer> offers, int maxMessageBytes) {
            channels = new DataChannels(offers, 5001, maxMessageBytes, random, budget.open("server", () -> {}), this);
        }

        @Override
        public void send(byte[] bytes, int offset, int length) {
            link.send(0, bytes, offset, length);
        }

        @Override
        public void opened(int channel) {
            events.add("opened " + channel);
        }

        @Override
        public void received(int channel, boolean text, byte[] message) {
            events.add(channel + (text ? " text " : " binary ") + new String(message, UTF_8));
            if (answer != null) {
                channels.send(channel, text, answer, link.nowNanos());
            }
        }

        @Override
        public void closed(int channel) {
            events.add("closed " + channel);
        }

        @Override
        public void ended(SctpEnd why) {
            events.add("ended " + why);
        }

        List<String> take() {
            List<String> taken = List.copyOf(events);
            events.clear();
            return taken;
        }
    }

    private final class Client implements ClientChannels.Output {
        final List<String> events = new ArrayList<>();
        final List<ChannelOffer> offers = new ArrayList<>();
        final List<byte[]> messages = new ArrayList<>();
        final ClientChannels channels = new ClientChannels(5001, DataChannels.LOCAL_PORT, random,
                budget.open("client", () -> {}), this);

        @Override
        public void send(byte[] b, int off, int len) {
            link.send(1, b, off, len);
        }

        @Override
        public void opened(int id, ChannelOffer offer) {
            events.add("opened " + id);
            offers.add(offer);
        }

        @Override
        public void received(int id, boolean text, byte[] message) {
            events.add(id + (text ? " text" : " binary"));
            messages.add(message);
        }

        @Override
        public void closed(int id) {
            events.add("closed " + id);
        }

        @Override
        public void ended(SctpEnd why) {
            events.add("ended " + why);
        }

        List<String> take() {
            List<String> taken = List.copyOf(events);
            events.clear();
            return taken;
        }
    }

    private void join() {
        DataChannels ours = server.channels;
        ClientChannels theirs = client.channels;
        link.join(new End(ours::onPacket, ours::onDeadline, ours::nextDeadlineNanos),
                new End(theirs::onPacket, theirs::onDeadline, theirs::nextDeadlineNanos));
    }

    private void connect() {
        join();
        client.channels.connect(link.nowNanos());
        link.run(SECOND);
    }

    @Test
    void shouldOpenEachChannelAsItIsOffered() {
        connect();

        assertEquals(OFFERS, client.offers);
        assertEquals(List.of("opened 1", "opened 3", "opened 5", "opened 7"), client.take());
        assertEquals(List.of("opened 0", "opened 1", "opened 2", "opened 3"), server.take());
        assertEquals(Long.MAX_VALUE, server.channels.nextDeadlineNanos());
    }

    @Test
    void shouldOpenThoughTheClientWaitsForAnAssociation() {
        join();

        server.channels.connect(link.nowNanos());
        link.run(SECOND);

        assertEquals(OFFERS, client.offers);
        assertEquals(List.of("opened 0", "opened 1", "opened 2", "opened 3"), server.take());
    }

    @Test
    void shouldCarryMessagesOfEverySizeBothWays() {
        connect();
        server.take();
        client.take();
        for (int size : new int[]{0, 1, 1160, 1161, 16_384, DataChannels.MAX_MESSAGE_BYTES}) {
            byte[] message = new byte[size];
            random.nextBytes(message);
            assertTrue(server.channels.send(0, false, message, link.nowNanos()));
            link.run(5 * SECOND);
            assertArrayEquals(message, client.messages.remove(0));
            assertEquals(List.of("1 binary"), client.take());
            assertTrue(client.channels.send(3, true, message, link.nowNanos()));
            link.run(5 * SECOND);
            assertEquals(List.of("1 text " + new String(message, UTF_8)), server.take());
        }
        assertEquals(6, server.channels.counters(0).sentMessages);
        assertEquals(6, server.channels.counters(1).receivedMessages);
        assertEquals(0, server.channels.counters().retransmitted);
        assertEquals(0, budget.held());
    }

    @Test
    void shouldRefuseWhatItCannotSend() {
        assertFalse(server.channels.send(0, true, new byte[1], 0), "not open");
        connect();
        assertFalse(server.channels.send(0, true, new byte[DataChannels.MAX_MESSAGE_BYTES + 1], link.nowNanos()));
        int accepted = 0;
        while (server.channels.send(0, true, new byte[100_000], link.nowNanos())) {
            accepted++;
        }
        assertEquals(10, accepted);
        for (int i = 0; i < 100; i++) {
            assertTrue(server.channels.send(2, true, new byte[100_000], link.nowNanos()), "unreliable");
        }
        assertTrue(budget.held() < 3 << 20, budget.held() + " bytes");
        assertEquals(1, server.channels.counters(0).refusedMessages);
        assertTrue(server.channels.counters().droppedMessages > 80);
        client.take();
        link.run(60 * SECOND);
        assertEquals(10, client.take().stream().filter("1 text"::equals).count());
        assertEquals(0, budget.held());
    }

    @Test
    void shouldRefuseWhatTheClientDoesNotTake() {
        server = new Server(OFFERS, 1_000);
        connect();

        assertTrue(server.channels.send(0, true, new byte[1_000], link.nowNanos()));
        assertFalse(server.channels.send(0, true, new byte[1_001], link.nowNanos()));
    }

    @Test
    void shouldAnswerFromWithinItsCallbacks() {
        connect();
        server.answer = new byte[3];
        client.take();

        client.channels.send(1, true, new byte[1], link.nowNanos());
        link.run(SECOND);

        assertEquals(List.of("1 text"), client.take());
    }

    @Test
    void shouldCloseAllAfterWhatWasSent() {
        connect();
        server.take();
        client.take();
        server.channels.send(0, true, new byte[100_000], link.nowNanos());

        server.channels.closeAll(link.nowNanos());
        assertFalse(server.channels.isAllClosed());
        assertFalse(server.channels.send(0, true, new byte[1], link.nowNanos()));
        link.run(3 * SECOND);

        assertTrue(server.channels.isAllClosed());
        assertEquals(List.of("closed 0", "closed 1", "closed 2", "closed 3"),
                server.take().stream().sorted().toList());
        List<String> seen = client.take();
        assertTrue(seen.indexOf("1 text") >= 0 && seen.indexOf("1 text") < seen.indexOf("closed 1"), seen.toString());
        assertEquals(5, seen.size());
        assertEquals(Long.MAX_VALUE, server.channels.nextDeadlineNanos());
    }

    @Test
    void shouldFollowWhenTheClientCloses() {
        connect();
        server.take();
        client.take();

        client.channels.close(3, link.nowNanos());
        link.run(3 * SECOND);

        assertEquals(List.of("closed 1"), server.take());
        assertEquals(List.of("closed 3"), client.take());
        assertFalse(server.channels.isAllClosed());
    }

    @Test
    void shouldCloseAtOnceWhatWasNeverOpened() {
        server.channels.closeAll(link.nowNanos());
        assertEquals(List.of("closed 0", "closed 1", "closed 2", "closed 3"), server.take());
        assertTrue(server.channels.isAllClosed());

        connect();
        assertEquals(List.of(), client.take());
    }

    @Test
    void shouldSayNothingAfterAbort() {
        connect();
        server.take();
        client.take();
        server.channels.send(0, true, new byte[100_000], link.nowNanos());

        server.channels.abort();
        link.run(SECOND);

        assertEquals(List.of(), server.take());
        assertEquals("ended ABORTED", client.take().get(0));
        assertEquals(Long.MAX_VALUE, server.channels.nextDeadlineNanos());
        assertEquals(0, budget.held());
    }

    @Test
    void shouldEndWhenItsMemoryIsTaken() {
        connect();
        server.take();

        server.channels.onEvicted();
        server.channels.onEvicted();
        link.run(SECOND);

        assertEquals(List.of("ended OUT_OF_MEMORY"), server.take());
    }

    @Test
    void shouldPutMessagesOfOneTurnIntoOnePacket() {
        connect();
        long packets = server.channels.counters().sentPackets;
        for (int i = 0; i < 4; i++) {
            server.channels.queue(i, true, new byte[20], link.nowNanos());
        }
        assertEquals(packets, server.channels.counters().sentPackets);

        server.channels.flush(link.nowNanos());

        assertEquals(packets + 1, server.channels.counters().sentPackets);
    }
}
