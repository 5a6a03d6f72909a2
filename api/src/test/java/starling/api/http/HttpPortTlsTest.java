package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.Await;
import starling.api.tls.TestPki;

/** The same strangers where TLS ends in the node. */
@Tag("slow")
class HttpPortTlsTest extends HttpPortTest {
    /** More than may wait for the signaling threads. */
    private static final int CROWD = 600;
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

    /** Each handshake needs a permit to get the certificate, so the test sets their pace. */
    @ParameterizedTest
    @CsvSource({"true, , ", "false, , ", "true, 192.0.2.1, 192.0.2.2", "true, 2001:db8::%x, 2001:db8:0:1::1"})
    void shouldAnswerAGuestBeforeTheCrowdThatCameFirst(boolean sharedWithTurn, String proxiedCrowd,
            String proxiedGuest) throws Exception {
        Semaphore permits = new Semaphore(0);
        otherTls = () -> {
            permits.acquireUninterruptibly();
            return context;
        };
        shared = sharedWithTurn;
        proxyProtocol = proxiedCrowd != null;
        budget = 2 * CROWD;
        listen(Duration.ofMinutes(2));
        byte[] hello = clientHello();
        try {
            for (int i = 1; i <= CROWD; i++) {
                (proxyProtocol ? viaProxy(String.format(Locale.ROOT, proxiedCrowd, i)) : withoutTls(STRANGER))
                        .getOutputStream().write(hello);
            }
            Socket guest = proxyProtocol ? viaProxy(proxiedGuest) : withoutTls(GUEST);
            guest.getOutputStream().write(hello);

            for (int begun = 0; guest.getInputStream().available() == 0; begun++) {
                assertTrue(begun < CROWD / 4, "the guest waits behind the crowd");
                permits.release();
                Await.await("the next handshake", Duration.ofMinutes(1), () -> permits.availablePermits() == 0);
            }
            assertEquals(0, entrance.counts().dropped(), "the crowd may be a company behind one NAT");
        } finally {
            port.unbind();
            permits.release(2 * CROWD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROXY TCP4 192.0.2.7 198.51.100.1 7 443\r\n",
            "\r\n\r\n\0\r\nQUIT\n\041\021\0\014\300\0\2\7\306\063\144\1\0\7\1\273"})
    void shouldSeeTheClientThatAProxyNames(String header) throws Exception {
        proxyProtocol = true;
        listenShared(Duration.ofSeconds(60));
        Socket http = tlsAfter(header, PROXY);

        say(http, GET.replace("elsewhere", "peer"));
        say(tlsAfter(header, PROXY), "\0");

        assertTrue(hear(http, " is the peer").endsWith("\n192.0.2.7:7 is the peer"));
        assertEquals(new InetSocketAddress("192.0.2.7", 7), turnClient.get(60, TimeUnit.SECONDS));
    }

    @Test
    void shouldRequireTheHeaderOfProxiesAndRefuseItFromOthers() throws Exception {
        proxyProtocol = true;
        listenShared(Duration.ofSeconds(60));
        Socket forger = withoutTls(STRANGER);
        Socket proxy = withoutTls(PROXY);
        Socket direct = from(GUEST);

        say(forger, "PROXY TCP4 192.0.2.7 198.51.100.1 7 443\r\n");
        forger.getOutputStream().write(clientHello());
        proxy.getOutputStream().write(clientHello());
        say(direct, GET.replace("elsewhere", "peer"));

        assertTrue(ends(forger));
        assertTrue(ends(proxy));
        assertTrue(hear(direct, " is the peer").contains("\n" + GUEST + ":"));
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

    private static byte[] clientHello() throws IOException {
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }

    private Socket withoutTls(String from) throws IOException {
        Socket socket = new Socket(port.address().getAddress(), port.address().getPort(), InetAddress.getByName(from),
                0);
        open.add(socket);
        socket.setSoTimeout(20_000);
        return socket;
    }

    private Socket viaProxy(String client) throws IOException {
        Socket socket = withoutTls(PROXY);
        say(socket, "PROXY " + (client.contains(":") ? "TCP6 " : "TCP4 ") + client + " " + client + " 7 443\r\n");
        return socket;
    }

    private Socket tlsAfter(String header, String from) throws IOException {
        Socket socket = withoutTls(from);
        socket.getOutputStream().write(header.getBytes(StandardCharsets.ISO_8859_1));
        return context.getSocketFactory().createSocket(socket, "127.0.0.1", port.address().getPort(), true);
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
