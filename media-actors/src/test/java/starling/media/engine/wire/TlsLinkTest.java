package starling.media.engine.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.media.engine.LoopCounter;
import starling.media.engine.TestTls;
import starling.media.engine.loop.LoopCounters;
import starling.media.tls.TlsBytes;

/** One client with TLS on a loop's port. What TLS holds on its way in or out, no selector knows. */
class TlsLinkTest {
    private static final int CHANNEL = 0x4000;
    private static final int HEADER = 4;
    private static final int MESSAGE = 1_000;
    private static final int TIMEOUT_SECONDS = 20;

    private final LoopCounters counters = new LoopCounters();
    private final PacketBuffer packet = new PacketBuffer();
    private final List<Integer> heard = new ArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private Selector selector;
    private TcpPort port;
    private TcpLink link;
    private SSLSocket client;

    @BeforeEach
    void connect() throws Exception {
        SSLContext context = TestTls.context();
        client = (SSLSocket) context.getSocketFactory().createSocket();
        client.setReceiveBufferSize(8_192);
        client.setSoTimeout(1_000 * TIMEOUT_SECONDS);
        selector = Selector.open();
        port = new TcpPort(selector, counters);
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            client.connect(server.getLocalAddress());
            SocketChannel socket = server.accept();
            socket.configureBlocking(false);
            link = port.open(socket, TlsBytes.of(socket, context), (InetSocketAddress) socket.getRemoteAddress(),
                    new byte[0]);
        }
    }

    @AfterEach
    void close() throws IOException {
        port.close();
        selector.close();
        client.close();
        thread.shutdown();
    }

    /** Turns like a loop whose clients do nothing but this. */
    private void turnUntil(BooleanSupplier done) throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!done.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, "heard " + heard.size());
            port.begin();
            while (port.receive(packet) != null) {
                assertTrue(packet.length > 0, "the connection has ended");
                heard.add(BigEndian.i32(packet.bytes, packet.offset + HEADER));
            }
            if (port.isIdle()) {
                selector.select(port::onSelected, 10);
            }
        }
    }

    private static byte[] message(int number, int length) {
        byte[] message = new byte[HEADER + length];
        BigEndian.put16(message, 0, CHANNEL);
        BigEndian.put16(message, 2, length);
        BigEndian.put32(message, HEADER, number);
        return message;
    }

    @Test
    void shouldHearAllThatCameAtOnce() throws Exception {
        int count = 500;

        Future<?> said = thread.submit(() -> {
            for (int i = 0; i < count; i++) {
                client.getOutputStream().write(message(i, Integer.BYTES));
            }
            return null;
        });
        turnUntil(() -> heard.size() == count);

        assertEquals(IntStream.range(0, count).boxed().toList(), heard);
        said.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Without another write that would push it out.
     *
     * @param full whether so much is sent that messages are lost; otherwise all but the last are with the kernel
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSendTheRestOnceTheClientReads(boolean full) throws Exception {
        thread.submit(() -> {
            client.getOutputStream().write(message(1, Integer.BYTES));
            return null;
        });
        turnUntil(() -> heard.size() == 1);
        // The socket keeps little.
        link.rate(1, 0);
        link.rate(1, TimeUnit.SECONDS.toNanos(10));
        int sent = 0;
        while (full ? counters.get(LoopCounter.TCP_CLIENT_TOO_SLOW) == 0 : !link.isBlocked()) {
            port.send(link, message(sent++, MESSAGE), 0, HEADER + MESSAGE);
            port.flush();
        }

        int taken = full ? sent - 1 : sent;
        byte[] read = new byte[taken * (HEADER + MESSAGE)];
        read(read);

        for (int i = 0; i < taken; i++) {
            assertEquals(i, BigEndian.i32(read, i * (HEADER + MESSAGE) + HEADER));
        }
        assertFalse(link.isBlocked());
    }

    /** On this thread: while the node writes, the client takes nothing. */
    private void read(byte[] all) throws IOException {
        client.setSoTimeout(1);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        for (int length = 0; length < all.length;) {
            assertTrue(System.nanoTime() < end, "read " + length + " of " + all.length);
            selector.selectNow(port::onSelected);
            try {
                length += client.getInputStream().read(all, length, all.length - length);
            } catch (SocketTimeoutException e) {
                // the node's turn
            }
        }
    }

    /** It may ask at any time, and lets the loop do the costly part. */
    @Test
    void shouldEndWhoWantsAnotherHandshake() throws Exception {
        client.setEnabledProtocols(new String[]{"TLSv1.2"});
        Future<?> greeted = thread.submit(() -> {
            client.getOutputStream().write(message(1, Integer.BYTES));
            client.startHandshake();
            return client.getInputStream().read();
        });
        turnUntil(() -> heard.size() == 1);

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        do {
            assertTrue(System.nanoTime() < end, "still there");
            selector.select(port::onSelected, 10);
        } while (port.receive(packet) == null);

        assertEquals(0, packet.length);
        port.close(link);
        assertThrows(ExecutionException.class, () -> greeted.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
}
