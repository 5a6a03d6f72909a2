package starling.media.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.forwarding.ForwardingTarget;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.rtp.RtpHeader;
import starling.core.sdp.CodecFormat;
import starling.core.settings.AddressRange;
import starling.core.settings.ForwardingSettings;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;
import starling.media.members.ListedConnection;
import starling.media.move.Belonging;
import starling.media.port.MovedConnection;
import starling.media.port.RtpForwardingPort.Begun;
import starling.media.port.RtpForwardingPort.Outcome;
import starling.media.port.RtpForwardingPort.Refusal;
import starling.media.port.RtpForwardingPort.Refused;

/** One connection whose loop is the test, and real sockets. */
class RtpForwardingsTest {
    private static final long TICK = 100_000_000L;
    private static final ChannelId ROOM = new ChannelId("room");
    private static final ConnectionId SENDER = ConnectionId.random(new Random(1), 1);
    private static final int BYE = 203;

    private final MediaNode media = (MediaNode) Proxy.newProxyInstance(MediaNode.class.getClassLoader(),
            new Class<?>[]{MediaNode.class}, (proxy, method, arguments) -> tap((IntFunction<?>) arguments[1]));
    private Optional<ListedConnection> connection = Optional.of(sender(Optional.of(Codec.OPUS)));
    private final RtpForwardings forwardings = new RtpForwardings(media, id -> connection,
            new ForwardingSettings(List.of(), Duration.ofSeconds(4)));
    private MediaTap tap;
    private int closed;
    private long nowNanos = System.nanoTime();
    private long sequence = 100;

    private static ListedConnection sender(Optional<Codec> audio) {
        return new ListedConnection(ROOM, new SessionId("0000000000000000000000002G"), new ClientId("a"),
                new BundleId("b"), SENDER, Role.SENDONLY,
                new ListedConnection.Media(true, false, audio, Optional.empty(), false, false), Instant.EPOCH,
                "");
    }

    private Optional<Tapping> tap(IntFunction<?> taps) {
        tap = (MediaTap) taps.apply(0);
        return Optional.of(new Tapping() {
            @Override
            public void requestKeyFrame() {}

            @Override
            public void close() {
                closed++;
                tap.onClosed(nowNanos);
            }
        });
    }

    /** Two ports next to each other, for RTP and RTCP, that nobody has at the moment. */
    private static int freePorts() throws IOException {
        while (true) {
            try (DatagramSocket rtp = listen(0); DatagramSocket rtcp = listen(rtp.getLocalPort() + 1)) {
                return rtcp.getLocalPort() - 1;
            } catch (IOException | IllegalArgumentException e) {
                // the next one is taken, or there is none
            }
        }
    }

    private static DatagramSocket listen(int port) throws IOException {
        DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(50);
        return socket;
    }

    private static ForwardingTarget to(int audioPort) {
        return new ForwardingTarget(InetAddress.getLoopbackAddress(), audioPort, audioPort > 30_000 ? 20_000 : 40_000);
    }

    private void sound(int packets) {
        for (int i = 0; i < packets; i++) {
            PacketBuffer p = new PacketBuffer();
            RtpHeader.writeFixed(p.bytes, p.offset, 96, false, (int) sequence, sequence * 4_800, 1);
            p.length = RtpHeader.FIXED_SIZE + 5;
            p.sequence = sequence++;
            p.arrivalNanos = nowNanos;
            tap.onPacket(MediaKind.AUDIO, p);
            nowNanos = Math.max(nowNanos + TICK, tap.onTime(nowNanos));
        }
    }

    /** The second byte of each datagram that came, which tells what it is. */
    private static List<Integer> received(DatagramSocket socket) throws IOException {
        List<Integer> types = new java.util.ArrayList<>();
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
            try {
                socket.receive(packet);
            } catch (SocketTimeoutException e) {
                return types;
            }
            byte[] b = packet.getData();
            boolean bye = packet.getLength() > 8 && (b[packet.getLength() - 7] & 0xFF) == BYE;
            types.add(bye ? BYE : b[1] & 0xFF);
        }
    }

    @AfterEach
    void close() {
        forwardings.close();
    }

    @Test
    void shouldSendToWhoBeginsToListenLater() throws IOException {
        int port = freePorts();
        assertInstanceOf(Begun.class, forwardings.start(ROOM, SENDER, to(port)));
        tap.onClock(MediaKind.AUDIO, 1L << 40, 1, nowNanos);
        sound(50);

        try (DatagramSocket rtp = listen(port); DatagramSocket rtcp = listen(port + 1)) {
            sound(30);
            assertTrue(forwardings.stop(ROOM, SENDER));

            assertTrue(received(rtp).stream().filter(type -> type == 109).count() >= 15);
            List<Integer> reports = received(rtcp);
            assertTrue(reports.size() >= 3, reports.toString());
            assertEquals(List.of(BYE), reports.subList(reports.size() - 1, reports.size()));
        }
    }

    @Test
    void shouldForwardAConnectionOnceAtATime() throws IOException {
        int port = freePorts();
        assertInstanceOf(Begun.class, forwardings.start(ROOM, SENDER, to(port)));

        assertRefused(Refusal.FORWARDED, forwardings.start(ROOM, SENDER, to(port)));
        assertFalse(forwardings.stop(new ChannelId("other"), SENDER));
        assertTrue(forwardings.stop(ROOM, SENDER));
        assertFalse(forwardings.stop(ROOM, SENDER));
        assertInstanceOf(Begun.class, forwardings.start(ROOM, SENDER, to(port)));
    }

    @Test
    void shouldRefuseAnEncryptedSender() {
        connection = connection
                .map(plain -> new ListedConnection(ROOM, plain.session(), plain.client(), plain.bundle(), SENDER,
                        plain.role(),
                        new ListedConnection.Media(true, false, Optional.of(Codec.OPUS), Optional.empty(), false, false,
                                true),
                        plain.created(), ""));

        assertRefused(Refusal.ENCRYPTED, forwardings.start(ROOM, SENDER, to(5_004)));
    }

    @Test
    void shouldEndWithTheConnection() throws IOException {
        forwardings.start(ROOM, SENDER, to(freePorts()));
        sound(3);
        assertEquals(0, closed);

        connection = Optional.empty();
        tap.onTime(nowNanos);

        assertEquals(1, closed);
    }

    @Test
    void shouldRefuseWhatCannotBeForwarded() throws IOException {
        int port = freePorts();
        assertRefused(Refusal.NO_CONNECTION, forwardings.start(new ChannelId("other"), SENDER, to(port)));

        connection = Optional.of(sender(Optional.empty()));
        assertRefused(Refusal.NOTHING_SENT, forwardings.start(ROOM, SENDER, to(port)));

        connection = Optional.empty();
        assertRefused(Refusal.NO_CONNECTION, forwardings.start(ROOM, SENDER, to(port)));
    }

    private static void assertRefused(Refusal refusal, Outcome outcome) {
        assertEquals(refusal, assertInstanceOf(Refused.class, outcome).refusal());
    }

    private static MovedConnection moved(Map<String, String> luggage) {
        Member member = new Member(
                new Member.Ids(SENDER, new ClientId("alice"), new BundleId("b"), new ChannelId("room")),
                Role.SENDONLY, true, false, List.of(CodecFormat.standard(Codec.OPUS)), Member.Metadata.NONE, "",
                Optional.empty());
        return new MovedConnection(member,
                new Belonging("a@192.0.2.1", 1, new SessionId("0000000000000000000000002G"), 5_000, luggage),
                "b@192.0.2.2", TransportKind.TURN_UDP);
    }

    private RtpForwardings otherNode(List<AddressRange> allowed) {
        return new RtpForwardings(media, id -> connection, new ForwardingSettings(allowed, Duration.ofSeconds(4)));
    }

    private static byte[] next(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
        do {
            socket.receive(packet);
        } while (packet.getData()[1] != 109);
        return packet.getData();
    }

    /** Neither node lists the connection meanwhile. */
    @Test
    void shouldGoOnFromTheNodeThatTheConnectionMovesTo() throws IOException {
        int port = freePorts();
        try (DatagramSocket rtp = listen(port);
                DatagramSocket rtcp = listen(port + 1);
                RtpForwardings other = otherNode(List.of())) {
            forwardings.start(ROOM, SENDER, to(port));
            tap.onClock(MediaKind.AUDIO, 1L << 40, 1, nowNanos);
            sound(1);
            byte[] before = next(rtp);
            MovedConnection moved = moved(forwardings.luggage(SENDER));
            connection = Optional.empty();
            tap.onTime(nowNanos);
            forwardings.connectionMovedAway(moved);
            assertEquals(1, closed);

            other.connectionMovedHere(moved);
            sound(3);

            byte[] after = next(rtp);
            assertEquals(RtpHeader.ssrc(before, 0), RtpHeader.ssrc(after, 0));
            assertEquals(RtpHeader.timestamp(before, 0) + 4_800, RtpHeader.timestamp(after, 0));
            assertEquals(RtpHeader.sequenceNumber(before, 0) + 1_000, RtpHeader.sequenceNumber(after, 0));
            assertFalse(received(rtcp).contains(BYE));
            other.connectionDestroyed(moved.member(), moved.belonging().session(), 0);
            assertEquals(List.of(BYE), received(rtcp));
        }
    }

    @Test
    void shouldTellTheReceiverOfAnEndWhereForwardingBeganTooLateToMove() throws IOException {
        int port = freePorts();
        try (DatagramSocket rtcp = listen(port + 1)) {
            MovedConnection moved = moved(forwardings.luggage(SENDER));
            forwardings.start(ROOM, SENDER, to(port));

            forwardings.connectionMovedAway(moved);

            assertEquals(List.of(BYE), received(rtcp));
        }
    }

    @Test
    void shouldNotGoOnToWhereThisNodeMayNotSend() throws IOException {
        forwardings.start(ROOM, SENDER, to(freePorts()));
        try (RtpForwardings other = otherNode(List.of(AddressRange.parse("127.0.0.2/32").orElseThrow()))) {
            other.connectionMovedHere(moved(forwardings.luggage(SENDER)));
            for (String damaged : List.of("", "[", "7", "{\"audio\":{},\"ip_address\":[]}")) {
                other.connectionMovedHere(moved(Map.of(ForwardingLuggage.NAME, damaged)));
            }

            assertFalse(other.stop(ROOM, SENDER));
        }
    }
}
