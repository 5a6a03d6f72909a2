package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.core.ice.IceTimers;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.TestTls;

/** One address with many connections to TURN's own TLS port, and a guest from another address. */
@Tag("slow")
class TurnTlsCrowdTest {
    private static final String CROWD = "127.0.0.2";
    private static final String GUEST = "127.0.0.3";
    private static final int PLENTY = 1_000_000;

    /** The node's handshakes need a permit for each random number, so the test sets their pace. */
    private final Semaphore permits = new Semaphore(PLENTY);
    private final List<Socket> sockets = new ArrayList<>();
    private EventLoopMediaNode node;
    private int port;
    private byte[] hello;

    @BeforeEach
    void open() throws Exception {
        SSLContext context = TestTls.context(new SecureRandom() {
            private static final long serialVersionUID = 1L;

            @Override
            public void nextBytes(byte[] bytes) {
                permits.acquireUninterruptibly();
                super.nextBytes(bytes);
            }
        });
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), record);
        hello = Arrays.copyOf(record.array(), record.position());
        InetAddress loopback = InetAddress.getLoopbackAddress();
        node = EventLoopMediaNode.start(new EngineSettings(loopback, loopback, 1, 0, true, "starling",
                IceTimers.DEFAULT, TimeUnit.SECONDS.toNanos(30), Optional.empty(), Optional.empty(),
                SenderLimits.STANDARD,
                Optional.of(new TurnTcpSettings(false, 0, true, 0, true, Optional.of("sfu.example.com"), 0,
                        Optional.of(0), List.of(), false))),
                InstantSource.system(), () -> context);
        port = Integer.parseInt(node.addresses().bound().get(1).replaceAll(".*:", ""));
    }

    @AfterEach
    void close() throws IOException {
        permits.release(PLENTY);
        node.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void shouldAnswerAGuestBeforeTheCrowdThatCameFirst() throws IOException {
        permits.drainPermits();
        for (int i = 0; i < 40; i++) {
            connect(CROWD).getOutputStream().write(hello);
        }
        Socket guest = connect(GUEST);
        guest.getOutputStream().write(hello);

        while (guest.getInputStream().available() == 0) {
            permits.release();
            SocketCalls.await("the next random number", () -> permits.availablePermits() == 0);
        }

        int answered = 0;
        for (Socket socket : sockets) {
            answered += Integer.signum(socket.getInputStream().available());
        }
        assertTrue(answered <= 10, answered + " were answered up to the guest");
    }

    @Test
    void shouldMakeRoomAtTheExpenseOfTheCrowd() throws IOException {
        Socket guest = connect(GUEST);
        for (int i = 0; i < TurnTcpListener.MAX_STRANGERS; i++) {
            connect(CROWD);
        }
        SocketCalls.await("a closed connection", () -> node.totals().counters().get("turn_tcp_refused") > 0);

        guest.getOutputStream().write(hello);

        assertEquals(hello[0], guest.getInputStream().read(), "a handshake record");
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(from), 0);
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        return socket;
    }
}
