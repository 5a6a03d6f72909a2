package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.srtp.PacketTransform;
import starling.core.stun.StunHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;

/** How long a TCP connection without TURN lives on its loop: real sockets, virtual time. */
class IceTcpPathTest {
    private SimulatedNode node;
    private SimulatedClient client;
    private ServerSocketChannel server;
    private SocketChannel far;
    private SocketChannel near;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
        node.cipher(PacketTransform.NONE);
        client = node.join(false);
        server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        far = SocketChannel.open(server.getLocalAddress());
        far.setOption(StandardSocketOptions.TCP_NODELAY, true);
        near = server.accept();
        near.configureBlocking(false);
    }

    @AfterEach
    void close() throws IOException {
        far.close();
        near.close();
        server.close();
        node.close();
    }

    private void begin(byte[] check) throws IOException {
        node.loop().welcome(near, near, (InetSocketAddress) near.getRemoteAddress(), FramedWire.framed(check));
        node.turn();
    }

    private void until(String what, BooleanSupplier condition) {
        SocketCalls.await(what, () -> {
            node.turn();
            return condition.getAsBoolean();
        });
    }

    private void say(byte[] datagram) throws IOException {
        long before = node.counters().get(LoopCounter.RECEIVED_TCP_MESSAGES);
        far.write(ByteBuffer.wrap(FramedWire.framed(datagram)));
        until("a frame", () -> node.counters().get(LoopCounter.RECEIVED_TCP_MESSAGES) > before);
    }

    /** The client has lost UDP, and answers over TCP until media goes there. */
    private void moveToTcp() throws IOException {
        client.vanish();
        begin(client.check(false));
        FramedWire wire = new FramedWire(far.socket(), Integer.MAX_VALUE);
        byte[] b = new byte[PacketBuffer.MAX_DATAGRAM];
        for (int i = 0; i < 100 && !client.session().path().isStream(); i++) {
            for (int length = wire.receive(b); length > 0; length = wire.receive(b)) {
                if (StunHeader.isStun(b, 0, length) && StunHeader.isRequest(b, 0)) {
                    say(client.answer(Arrays.copyOf(b, length)));
                }
            }
            node.run(100);
        }
        assertEquals("tcp", client.session().path().kind().text());
        assertFalse(client.session().path().isTurn());
    }

    @Test
    void shouldKeepAPathThatIsNotUsedUntilTheAgentGivesItUp() throws IOException {
        begin(client.check(false));

        node.run(50_000);
        assertTrue(near.isOpen());

        node.run(15_000);
        assertFalse(near.isOpen());
        assertNull(client.closed());
    }

    @Test
    void shouldTakeNothingOfWhoShowsNoPasswordAndCloseIt() throws IOException {
        byte[] check = client.check(false);
        check[check.length - 12] ^= 1;
        begin(check);
        say(Tracks.vp8(1, true));

        node.run(10_100);

        assertEquals(1, node.counters().get(LoopCounter.STUN_REFUSED));
        assertEquals(1, node.counters().get(LoopCounter.UNKNOWN_FLOW));
        assertEquals(0, node.counters().get(LoopCounter.SENT_TCP_MESSAGES));
        assertFalse(near.isOpen());
    }

    @Test
    void shouldForgetThePathOfAClosedConnection() throws IOException {
        moveToTcp();

        far.close();
        until("the end", () -> !near.isOpen());

        assertEquals(0, client.session().stats().value(ConnectionCounter.OVER_TCP));
    }

    @Test
    void shouldOutliveDamagedFramesButNotOneThatIsTooLong() throws IOException {
        moveToTcp();
        long seed = 20_261_225;
        Random random = new Random(seed);
        for (int i = 0; i < 1_000; i++) {
            byte[] damaged = i % 2 == 0 ? client.check(false) : Tracks.vp8(i, true);
            damaged[random.nextInt(20)] = (byte) random.nextInt();
            say(Arrays.copyOf(damaged, i % 3 == 0 ? random.nextInt(24) : damaged.length));
        }
        say(new byte[0]);
        say(new byte[PacketBuffer.MAX_DATAGRAM - 2]);
        assertTrue(near.isOpen(), "seed " + seed);

        far.write(ByteBuffer.wrap(new byte[]{8, 0}));
        until("the end", () -> !near.isOpen());

        assertEquals(0, node.counters().get(LoopCounter.HANDLER_FAILED), "seed " + seed);
        assertEquals(1, node.counters().get(LoopCounter.TURN_TCP_INVALID));
    }

    /** A network tears most packets. */
    @Test
    void shouldMakeNoGarbageOfPacketsThatComeInHalves() throws IOException {
        int packets = 5_000;
        moveToTcp();
        client.sends(Codec.VP8);
        List<ByteBuffer> halves = new ArrayList<>();
        for (int i = 0; i < packets; i++) {
            byte[] frame = FramedWire.framed(client.sealed(Tracks.packet(Codec.VP8, i, i == 0, Tracks.SSRC, 1_000)));
            halves.add(ByteBuffer.wrap(frame, 0, 500));
            halves.add(ByteBuffer.wrap(frame, 500, frame.length - 500));
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = 0;

        for (int i = 0; i < halves.size(); i++) {
            before = i == packets ? threads.getCurrentThreadAllocatedBytes() : before;
            far.write(halves.get(i));
            node.pass(1_000_000 / 2);
            node.turn();
        }

        long each = (threads.getCurrentThreadAllocatedBytes() - before) / (packets / 2);
        assertTrue(each < 100, each + " bytes for each packet");
        assertTrue(node.counters().get(LoopCounter.RECEIVED_TCP_MESSAGES) > packets / 2);
    }
}
