package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.tls.TestPki;

/** The same strangers where TLS ends in the node. */
@Tag("slow")
class HttpPortTlsTest extends HttpPortTest {
    private static SSLContext context;

    @BeforeAll
    static void certify(@TempDir Path dir) throws Exception {
        context = new TestPki(dir).context();
    }

    @Override
    Supplier<SSLContext> tls() {
        return () -> context;
    }

    @Override
    Socket socket() throws IOException {
        return context.getSocketFactory().createSocket();
    }

    /** It would cost the node more than the client, as often as that likes. */
    @Test
    void shouldEndWhoWantsAnotherHandshake() throws Exception {
        listen(Duration.ofSeconds(60));
        SSLSocket socket = (SSLSocket) from(GUEST);
        socket.setEnabledProtocols(new String[]{"TLSv1.2"});
        say(socket, GET);
        hear(socket, "Not found.\n");

        socket.startHandshake();

        assertTrue(ends(socket));
    }

    @Test
    void shouldCountUndecidedConnectionsAgainstTheBudget() throws Exception {
        shared = true;
        shouldLetAGuestInWhileAnotherHoldsAllSockets("");
    }

    @Test
    void shouldQueueAJoinOnASharedPortWhileTheNodeIsBusy() throws Exception {
        listenShared(Duration.ofSeconds(60));
        joins.startWith(() -> {});
        for (int i = 0; i < Acceptor.BUSY_WAITING; i++) {
            joins.add(InetAddress.getLoopbackAddress());
        }
        Socket socket = from(GUEST);

        say(socket, UPGRADE + "\r\n");

        hear(socket, "HTTP/1.1 101");
        assertEquals(Acceptor.BUSY_WAITING + 1, joins.waiting());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\026\003\001\001"})
    void shouldNotWaitForAnUnfinishedHandshake(String partOfHandshake) throws Exception {
        listenShared(Duration.ofMillis(100));

        assertTrue(endsAfter(partOfHandshake));
        assertEquals(1, entrance.counts().late());
    }

    @ParameterizedTest
    @ValueSource(strings = {GET, "\000\001\000\000garbage", "\026\003\001\000\004\001\000\000\000"})
    void shouldCloseAConnectionWithoutValidTls(String garbage) throws Exception {
        listenShared(Duration.ofSeconds(60));

        assertTrue(endsAfter(garbage));
    }

    @Test
    void shouldCloseUndecidedConnectionsWithThePort() throws Exception {
        listenShared(Duration.ofSeconds(60));
        SSLSocket socket = (SSLSocket) from(GUEST);
        socket.startHandshake();

        port.unbind();

        assertTrue(ends(socket));
    }

    private boolean endsAfter(String unencrypted) throws IOException {
        try (Socket socket = new Socket(port.address().getAddress(), port.address().getPort())) {
            socket.setSoTimeout(20_000);
            say(socket, unencrypted);
            return ends(socket);
        }
    }

    private void listenShared(Duration headTimeout) throws Exception {
        shared = true;
        listen(headTimeout);
    }
}
