package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.ice.IceCredentials;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.settings.AddressRange;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunReader;
import starling.core.stun.StunType;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.EngineSettings;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaStats;

/** Clients who come to the TURN server's TCP port without TURN, over real connections, at a node with two loops. */
class IceTcpTest {
    private final List<AutoCloseable> opened = new ArrayList<>();
    private SocketCalls calls;
    private InetSocketAddress candidate;

    private void start(boolean hostCandidate, List<AddressRange> proxies) throws IOException {
        start(hostCandidate, proxies, InetAddress.getLoopbackAddress());
    }

    private void start(boolean hostCandidate, List<AddressRange> proxies, InetAddress advertised) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        calls = new SocketCalls(new EngineSettings(loopback, advertised, 2, 0, hostCandidate, "starling",
                IceTimers.DEFAULT, TimeUnit.MINUTES.toNanos(2), Optional.empty(), Optional.empty(),
                SenderLimits.STANDARD,
                Optional.of(new TurnTcpSettings(true, 0, true, 0, false, Optional.empty(), 443, Optional.empty(),
                        proxies, false))));
        candidate = new InetSocketAddress(loopback, Wire.server(calls.node.addresses().turnUrls().get(1)).getPort());
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
        calls.close();
    }

    private Socket connect(byte[] said) throws IOException {
        Socket socket = new Socket(candidate.getAddress(), candidate.getPort());
        opened.add(socket);
        // Less than the node's patience with strangers, which would close it, too.
        socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(TurnTcpListener.PATIENCE_NANOS) - 1_000);
        socket.getOutputStream().write(said);
        return socket;
    }

    private IceCredentials open(ConnectionId id, String channel) {
        LocalTransport offered = calls.node.open(id, new ChannelId(channel), new MediaEvents() {
            @Override
            public void connected(TransportKind transport, long setupNanos) {
                // nobody gets so far here
            }

            @Override
            public void iceStateChanged(String previous, String current) {
                // nobody gets so far here
            }

            @Override
            public void closed(MediaCloseReason reason, MediaStats last) {
                // the socket shows it
            }
        });
        return new IceCredentials(offered.iceUfrag(), offered.icePassword());
    }

    private static ConnectionId id(int number) {
        return ConnectionId.random(new Random(number), 1);
    }

    /** Where the node says that the client is. */
    private static InetSocketAddress answer(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StunReader reader = new StunReader();
        do {
            byte[] message = in.readNBytes(in.readUnsignedShort());
            assertTrue(reader.read(message, 0, message.length));
        } while (reader.type() != StunType.BINDING_SUCCESS);
        return reader.xorAddress(reader.find(StunAttribute.XOR_MAPPED_ADDRESS));
    }

    private long counted(LoopCounter counter) {
        return calls.node.totals().counters().get(counter.text());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 4_096})
    @Tag("slow")
    void shouldCarryMediaHoweverItIsTorn(int atOnce) throws IOException {
        start(true, List.of());
        SocketClient sender = calls.join(offered -> new FramedWire(connect(new byte[0]), atOnce));
        SocketClient receiver = calls.join(offered -> new FramedWire(connect(new byte[0]), atOnce));

        calls.call(sender, receiver);

        assertEquals(1, calls.node.stats(receiver.id).toCompletableFuture().join().value(ConnectionCounter.OVER_TCP));
    }

    /** Channels are spread over the loops, so ten of them meet both. */
    @Test
    void shouldFindTheSessionOnAnyLoop() throws IOException {
        start(true, List.of());
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            sockets.add(connect(FramedWire.check(open(id(i), "room-" + i))));
        }

        for (Socket socket : sockets) {
            assertEquals(socket.getLocalSocketAddress(), answer(socket));
        }
    }

    @Test
    void shouldSeeTheClientThatAProxyNames() throws IOException {
        start(true, AddressRange.THIS_MACHINE);
        Socket socket = connect("PROXY TCP4 192.0.2.7 198.51.100.1 7 443\r\n".getBytes(StandardCharsets.US_ASCII));

        socket.getOutputStream().write(FramedWire.check(open(id(1), "room")));

        assertEquals(new InetSocketAddress("192.0.2.7", 7), answer(socket));
    }

    @Test
    void shouldReportNoLoopbackAddressBehindALocalProxy() throws IOException {
        start(true, List.of(), InetAddress.getByName("192.0.2.1"));

        Socket socket = connect(FramedWire.check(open(id(1), "room")));

        assertEquals(new InetSocketAddress("192.0.0.8", socket.getLocalPort()), answer(socket));
    }

    @Test
    void shouldAnswerACheckThatHasOvertakenItsRestart() throws IOException {
        start(true, List.of());
        IceCredentials first = open(id(1), "room");
        IceCredentials next = IceCredentials.random(new Random(1));
        Socket early = connect(FramedWire.check(next));
        answer(connect(FramedWire.check(first)));

        calls.node.restart(id(1), next, new IceCredentials("client", "secret"));

        assertEquals(early.getLocalSocketAddress(), answer(early));
    }

    @Test
    void shouldCloseTheConnectionWithItsSession() throws IOException {
        start(true, List.of());
        Socket socket = connect(FramedWire.check(open(id(1), "room")));
        answer(socket);

        calls.node.close(id(1));

        assertEquals(-1, socket.getInputStream().read());
    }

    @Test
    void shouldRefuseItWhereClientsHaveToUseTurn() throws IOException {
        start(false, List.of());

        assertEquals(-1, connect(FramedWire.check(open(id(1), "room"))).getInputStream().read());
        assertEquals(1, counted(LoopCounter.DIRECT_REFUSED));
    }

    /** Too long, shorter than it begins, without the cookie, without a name. */
    @ParameterizedTest
    @ValueSource(strings = {"08000001", "00010001", "00140001000000000000000000000000000000000000",
            "0014000100002112a442000000000000000000000000"})
    void shouldCloseWhatOnlyBeginsLikeACheck(String hex) throws IOException {
        start(true, List.of());

        assertEquals(-1, connect(HexFormat.of().parseHex(hex)).getInputStream().read());
        assertEquals(1, counted(LoopCounter.TURN_TCP_INVALID));
    }

    @Test
    void shouldCloseWhoSaysTooMuchForNoSession() throws IOException {
        start(true, List.of());
        byte[] check = FramedWire.check(new IceCredentials("nobody", "secret"));

        Socket socket = connect(Arrays.copyOf(check, TcpStranger.MOST_BYTES + 1));

        assertTrue(TurnTlsTest.ends(socket));
    }
}
