package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.ice.IceCredentials;
import starling.core.ice.IceTimers;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.MediaAddresses;
import starling.media.engine.TestTls;

/** The same where TLS ends in the node. */
class TurnTlsTest extends TurnTcpTest {
    private SSLContext context;

    @BeforeEach
    @Override
    void open() throws Exception {
        context = TestTls.context();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        node = EventLoopMediaNode.start(new EngineSettings(loopback, loopback, 2, 0, true, "starling",
                IceTimers.DEFAULT, TimeUnit.SECONDS.toNanos(30), Optional.empty(), Optional.empty(),
                SenderLimits.STANDARD,
                Optional.of(new TurnTcpSettings(false, 0, true, 0, true, Optional.of("sfu.example.com"), 0,
                        Optional.of(0), List.of(), false))),
                InstantSource.system(), () -> context);
        port = port("turns:sfu.example.com:");
    }

    @Override
    Socket connect(InetSocketAddress to) throws IOException {
        return context.getSocketFactory().createSocket(to.getAddress(), to.getPort());
    }

    @Test
    @Override
    void shouldNameAllThatClientsGet() {
        MediaAddresses told = node.addresses();

        assertEquals(List.of("TCP 127.0.0.1:" + port), told.bound().subList(1, 2));
        assertEquals("turns:sfu.example.com:" + port + "?transport=tcp", told.turnUrls().get(1));
    }

    @Test
    void shouldCloseWhoSpeaksNoTls() throws IOException {
        long before = node.totals().counters().get("turn_tcp_invalid");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertEquals(-1, socket.getInputStream().read());
        }
        assertEquals(before + 1, node.totals().counters().get("turn_tcp_invalid"));
    }

    @Test
    void shouldCloseWhoComesWithoutTurn() throws IOException {
        try (Socket socket = connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            socket.getOutputStream().write(FramedWire.check(new IceCredentials("server", "secret")));

            assertTrue(ends(socket));
        }
        assertEquals(1, node.totals().counters().get("turn_tcp_invalid"));
    }

    /** It would be found readable again and again, and everybody else wait. */
    @Test
    void shouldCloseWhoAnnouncesALongerRecordThanAnyMayBe() throws IOException {
        byte[] record = new byte[20_000];
        System.arraycopy(new byte[]{0x16, 3, 1, 0x60, 0}, 0, record, 0, 5);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(record);

            assertTrue(ends(socket));
        }
    }

    static boolean ends(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException e) {
            return true; // not all was read that it had sent
        }
    }
}
