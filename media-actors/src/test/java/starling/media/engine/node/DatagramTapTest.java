package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.media.TransportKind;
import starling.media.engine.DatagramTap;

/** What is shown of real sessions, with DTLS and SRTP over real sockets, beside what their clients have sent and got. */
@Tag("slow")
class DatagramTapTest {
    private SocketCalls calls;

    @BeforeEach
    void start() throws IOException {
        calls = SocketCalls.overBoth(1);
    }

    @AfterEach
    void stop() {
        calls.close();
    }

    private record Shown(DatagramTap.Way by, boolean sent, ByteBuffer bytes) {}

    /** A client that is looked at from its first datagram on, and itself keeps what it sends and gets. */
    private final class Watched implements SocketClient.Way, DatagramTap {
        private final String transport;
        private final boolean ipv6;
        private final boolean decrypted;
        final Queue<Shown> shown = new ConcurrentLinkedQueue<>();
        final Queue<ByteBuffer> sent = new ConcurrentLinkedQueue<>();
        final Queue<ByteBuffer> got = new ConcurrentLinkedQueue<>();
        InetSocketAddress node;

        Watched(String transport, boolean ipv6, boolean decrypted) {
            this.transport = transport;
            this.ipv6 = ipv6;
            this.decrypted = decrypted;
        }

        @Override
        public void opened(ConnectionId connection) {
            calls.node.capture(connection, Optional.of(this));
        }

        @Override
        public Wire open(LocalTransport offered) throws IOException {
            node = transport.equals("direct")
                    ? offered.candidates().get(ipv6 ? 1 : 0)
                    : offered.turnUrls().stream()
                            .filter(url -> url.endsWith("transport=" + transport) && url.startsWith("turn:[") == ipv6)
                            .map(Wire::server).findFirst().orElseThrow();
            return new KeepingWire(switch (transport) {
                case "direct" -> Wire.udp(node);
                case "udp" -> new Wire.Turn(offered, node);
                default -> new Wire.SlowTcp(offered, node, 100_000);
            }, sent, got);
        }

        @Override
        public boolean decrypted() {
            return decrypted;
        }

        @Override
        public void onDatagram(Way by, boolean bySent, byte[] bytes, int offset, int length) {
            shown.add(new Shown(by, bySent, copy(bytes, offset, length)));
        }

        /** Of one direction, those whose first two bytes are like that. */
        Set<ByteBuffer> shown(boolean bySent, Predicate<ByteBuffer> what) {
            return shown.stream().filter(each -> each.sent == bySent).map(Shown::bytes).filter(what)
                    .collect(Collectors.toSet());
        }
    }

    private record KeepingWire(Wire wire, Queue<ByteBuffer> sent, Queue<ByteBuffer> got) implements Wire {
        @Override
        public void send(byte[] b, int off, int len) throws IOException {
            sent.add(copy(b, off, len));
            wire.send(b, off, len);
        }

        @Override
        public int receive(byte[] b) throws IOException {
            int length = wire.receive(b);
            if (length > 0) {
                got.add(copy(b, 0, length));
            }
            return length;
        }

        @Override
        public void close() throws IOException {
            wire.close();
        }
    }

    private static ByteBuffer copy(byte[] b, int off, int len) {
        return ByteBuffer.wrap(Arrays.copyOfRange(b, off, off + len));
    }

    private static boolean isStun(ByteBuffer datagram) {
        return datagram.get(0) >= 0 && datagram.get(0) < 4;
    }

    private static boolean isDtls(ByteBuffer datagram) {
        return datagram.get(0) >= 20 && datagram.get(0) < 64;
    }

    private static boolean isRtcp(ByteBuffer datagram) {
        return datagram.get(0) < 0 && (datagram.get(1) & 0x7F) >= 64 && (datagram.get(1) & 0x7F) < 96;
    }

    private static boolean isRtp(ByteBuffer datagram) {
        return datagram.get(0) < 0 && !isRtcp(datagram);
    }

    /** Media one way and RTCP back, from the receiver, too. Returns what it has got, decrypted. */
    private Queue<byte[]> call(Watched from, Watched to) throws IOException {
        SocketClient sender = calls.join(from);
        SocketClient receiver = calls.join(to);
        calls.call(sender, receiver);
        calls.node.negotiate(receiver.id,
                new NegotiatedMedia(List.of(), List.of(Tracks.numbered(sender.id, Codec.VP8, 2_000))));
        for (int i = 100; i < 150; i++) {
            sender.enqueue(Tracks.vp8(i, i % 10 == 0));
        }
        SocketCalls.await("RTCP", () -> !to.shown(false, DatagramTapTest::isRtcp).isEmpty()
                && !from.shown(true, DatagramTapTest::isRtcp).isEmpty());
        return receiver.received;
    }

    @ParameterizedTest
    @CsvSource({"direct, false, DIRECT_UDP", "direct, true, DIRECT_UDP", "udp, false, TURN_UDP", "udp, true, TURN_UDP",
            "tcp, false, TURN_TCP", "tcp, true, TURN_TCP"})
    void shouldShowDatagramsAsTheyTravel(String transport, boolean ipv6, TransportKind kind) throws IOException {
        Watched sender = new Watched(transport, ipv6, false);
        Watched receiver = new Watched(transport, ipv6, false);

        call(sender, receiver);

        for (Watched one : List.of(sender, receiver)) {
            Set<InetSocketAddress> clients = new HashSet<>();
            for (Shown each : one.shown) {
                assertEquals(kind, each.by.transport());
                assertEquals(one.node, each.by.node());
                clients.add(each.by.client());
            }
            assertEquals(1, clients.size());
            assertEquals(one.node.getAddress(), clients.iterator().next().getAddress());
            assertTrue(one.shown(false, DatagramTapTest::isStun).size() > 1);
            assertTrue(one.shown(true, DatagramTapTest::isStun).size() > 1);
            assertTrue(one.shown(false, DatagramTapTest::isDtls).size() > 1);
            assertTrue(one.shown(true, DatagramTapTest::isDtls).size() > 1);
            assertTrue(one.sent.containsAll(one.shown(false, any -> true)), "shown, but not sent by the client");
            List<ByteBuffer> got = List.copyOf(one.got); // before it is compared: more may come
            assertTrue(one.shown(true, any -> true).containsAll(got), "come to the client, but not shown");
        }
        assertTrue(sender.shown(false, DatagramTapTest::isRtp).size() > 50);
        assertTrue(receiver.shown(true, DatagramTapTest::isRtp).size() > 50);
    }

    @Test
    void shouldShowDecryptedMediaToWhomWantsIt() throws IOException {
        Watched sender = new Watched("direct", false, true);
        Watched receiver = new Watched("direct", false, true);

        Queue<byte[]> received = call(sender, receiver);

        Set<ByteBuffer> made = IntStream.range(0, 150).mapToObj(i -> ByteBuffer.wrap(Tracks.vp8(i, i % 10 == 0)))
                .collect(Collectors.toSet());
        Set<ByteBuffer> come = sender.shown(false, DatagramTapTest::isRtp);
        assertTrue(come.size() > 50 && made.containsAll(come));
        List<ByteBuffer> got = received.stream().map(ByteBuffer::wrap).toList();
        assertTrue(receiver.shown(true, DatagramTapTest::isRtp).containsAll(got));
        for (Watched one : List.of(sender, receiver)) {
            assertTrue(one.sent.containsAll(one.shown(false, each -> isStun(each) || isDtls(each))));
        }
        for (ByteBuffer report : receiver.shown(false, DatagramTapTest::isRtcp)) {
            assertEquals(report.limit(), 4 * (report.getShort(2) + 1), "one RTCP packet and nothing behind it");
        }
    }

    @Test
    void shouldShowNothingMoreOnceNobodyLooks() throws IOException {
        Watched sender = new Watched("direct", false, false);
        SocketClient from = calls.join(sender);
        SocketClient to = calls.join(new Watched("direct", false, false));

        calls.node.capture(from.id, Optional.empty());
        calls.node.stats(from.id).toCompletableFuture().join(); // the loop has heard it
        sender.shown.clear();
        calls.call(from, to);

        assertEquals(0, sender.shown.size());
    }
}
