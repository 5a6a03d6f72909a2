package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ServerSettings;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.Await;
import starling.core.conf.SettingsReader;
import starling.core.limit.SharedBudget;
import starling.media.port.JoinQueue;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/** Strangers at the door, over real sockets: other addresses of loopback are other clients. */
class HttpPortTest {
    static final String STRANGER = "127.0.0.2";
    static final String GUEST = "127.0.0.3";
    static final String PROXY = "127.0.0.4";
    private static final int SOCKETS = 20;
    static final String GET = "GET /elsewhere HTTP/1.1\r\nHost: a\r\n\r\n";
    static final String UPGRADE = "GET /signaling HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

    private static ActorTestKit kit;

    final List<Socket> open = new ArrayList<>();
    private final CompletableFuture<HttpResponse> slowAnswer = new CompletableFuture<>();
    final JoinQueue joins = new JoinQueue(() -> 0);
    final CompletableFuture<InetSocketAddress> turnClient = new CompletableFuture<>();
    Entrance entrance;
    HttpPort port;
    /** Whether the port is shared with TURN. */
    boolean shared;
    boolean proxyProtocol;
    /** The budget, in sockets. */
    int budget = SOCKETS;
    /** Replaces {@link #tls()}. */
    Supplier<SSLContext> otherTls;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create(ConfigFactory.parseString(
                "akka.loglevel = WARNING\nakka.http.server.parsing.error-logging-verbosity = off")
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @AfterEach
    void close() throws Exception {
        for (Socket socket : open) {
            socket.close();
        }
        port.terminate(Duration.ofMillis(100)).toCompletableFuture().get(60, TimeUnit.SECONDS);
        // A WebSocket gives back what it holds in a step of its own, after its connection has ended.
        Await.await("nothing held", Duration.ofMinutes(1), () -> entrance.counts().heldBytes() == 0);
        assertEquals(0, entrance.counts().heldBytes());
    }

    void listen(Duration headTimeout) throws Exception {
        listen(headTimeout, Duration.ofSeconds(60));
    }

    private void listen(Duration headTimeout, Duration idle) throws Exception {
        joins.startWith(() -> joins.startNext(0));
        long bytes = (long) budget * Entrance.SOCKET_BYTES;
        entrance = new Entrance(new ClientAddresses(SettingsReader.read("trusted_proxies = " + PROXY, "1").settings()
                .network().trustedProxies()), new SharedBudget(bytes), joins);
        SignalingRoute route = new SignalingRoute(HttpPortTest::welcome, entrance,
                new ClientPages(false, false, List::of));
        Supplier<SSLContext> certificates = otherTls == null ? tls() : otherTls;
        port = HttpPort.bind(kit.system(), new InetSocketAddress("127.0.0.1", 0),
                ServerSettings.create(kit.system().settings().config()),
                new ConnectionGuard.Limits(headTimeout, 32 * 1024, idle), entrance,
                certificates == null
                        ? null
                        : new TlsPort(certificates, proxyProtocol,
                                shared ? (socket, turn, client) -> turnClient.complete(client) : null),
                request -> answer(route, request))
                .toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Null: without TLS. */
    Supplier<SSLContext> tls() {
        return null;
    }

    /** Not connected yet. */
    Socket socket() throws IOException {
        return new Socket();
    }

    private CompletionStage<HttpResponse> answer(SignalingRoute route, HttpRequest request) {
        if (request.getUri().path().equals("/peer")) {
            return CompletableFuture.completedStage(HttpResponse.create().withEntity(
                    request.getAttribute(AttributeKeys.remoteAddress).orElseThrow() + " is the peer"));
        }
        return request.getUri().path().equals("/slow")
                ? slowAnswer
                : CompletableFuture.completedStage(route.answer(request));
    }

    /** Lets everybody in who says something. */
    private static SignalingInput welcome(SignalingSocket socket) {
        return new SignalingInput() {
            @Override
            public boolean text(String frame) {
                socket.authorize();
                socket.handled(frame);
                return socket.send("welcome");
            }

            @Override
            public void protocolError() {}

            @Override
            public void closed() {}
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"", GET})
    @Tag("slow")
    void shouldNotWaitForARequestHeadThatComesByteByByte(String before) throws Exception {
        // It runs from the connection on: TLS and a whole request before must fit in on a busy machine, too.
        listen(Duration.ofSeconds(before.isEmpty() ? 3 : 10));
        Socket socket = from(STRANGER);
        say(socket, before);
        if (!before.isEmpty()) {
            assertEquals("HTTP/1.1 404", hear(socket, "Not found.\n").substring(0, 12));
        }
        say(socket, "GET / HTTP/1.1\r\nCookie: ");

        assertTrue(endsAlthoughItTalks(socket));
        assertEquals(1, entrance.counts().late());
    }

    /** A byte every 50 ms, the time that reading waits in vain. */
    private static boolean endsAlthoughItTalks(Socket socket) throws IOException {
        socket.setSoTimeout(50);
        for (int i = 0; i < 600; i++) {
            try {
                socket.getOutputStream().write('a');
                if (socket.getInputStream().read() < 0) {
                    return true;
                }
            } catch (SocketTimeoutException e) {
                // Still open.
            } catch (IOException e) {
                return true;
            }
        }
        return false;
    }

    @Test
    void shouldNotReadAnEndlessRequestHead() throws Exception {
        listen(Duration.ofSeconds(60));
        Socket socket = from(STRANGER);

        say(socket, "GET / HTTP/1.1\r\n" + ("a: " + "b".repeat(1000) + "\r\n").repeat(33));

        assertTrue(ends(socket));
    }

    /** Akka HTTP goes one level deeper with each request that it finds in the bytes it gets: a thousand ended the process. */
    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1\r\nHost:a\r\n\r\n", "GET / HTTP/1.1\r\nHost:\r\n\r\n"})
    void shouldSurviveAThousandRequestsAtOnce(String request) throws Exception {
        listen(Duration.ofSeconds(60));
        Socket socket = from(STRANGER);

        say(socket, request.repeat(1200));

        assertEquals("HTTP/1.1 4", hear(socket, "\r\n").substring(0, 10));
        assertEquals("welcome", join(from(GUEST), ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HTTP/1.1\r\n", GET, UPGRADE + "\r\n"})
    void shouldLetAGuestInWhileAnotherHoldsAllSockets(String said) throws Exception {
        listen(Duration.ofSeconds(60));
        List<Socket> strangers = new ArrayList<>();
        for (int i = 0; i < 3 * SOCKETS; i++) {
            Socket socket = from(STRANGER);
            say(socket, said);
            strangers.add(socket);
        }

        assertEquals("welcome", join(from(GUEST), ""));
        assertTrue(ends(strangers.get(0)));
    }

    /** Who is alone at his address holds no more than each of them, and is the newest. */
    @Test
    void shouldLetAGuestInWhileManyAddressesHoldAllSockets() throws Exception {
        listen(Duration.ofSeconds(60));
        for (int i = 1; i <= 3 * SOCKETS; i++) {
            say(from("127.0.1." + i), "GET / HTTP/1.1\r\n");
        }

        assertEquals("welcome", join(from(GUEST), ""));
        assertTrue(ends(open.get(0)));
    }

    @Test
    void shouldTellClientsBehindAProxyApart() throws Exception {
        listen(Duration.ofSeconds(60));
        for (int i = 0; i < 3 * SOCKETS; i++) {
            Socket socket = from(PROXY);
            say(socket, UPGRADE + "X-Forwarded-For: 203.0.113." + i + ", 198.51.100.1\r\n\r\n");
            hear(socket, "\r\n\r\n");
        }

        assertEquals("welcome", join(from(PROXY), "X-Forwarded-For: 198.51.100.2\r\n"));
        assertTrue(ends(open.get(0)));
    }

    @Test
    void shouldLetAGuestInWhileAnotherFillsTheMemoryWithHalfMessages() throws Exception {
        listen(Duration.ofSeconds(60));
        for (int i = 0; i < SOCKETS; i++) {
            Socket socket = from(STRANGER);
            say(socket, UPGRADE + "\r\n");
            hear(socket, "\r\n\r\n");
            socket.getOutputStream().write(frame("x".repeat(65_500)), 0, 65_400);
        }

        assertEquals("welcome", join(from(GUEST), ""));
        assertTrue(ends(open.get(0)));
    }

    @Test
    void shouldCloseASilentConnectionWhileClientsWait() throws Exception {
        listen(Duration.ofMillis(100));
        joins.startWith(() -> {});
        for (int i = 0; i < Acceptor.BUSY_WAITING; i++) {
            joins.add(InetAddress.getByName(STRANGER));
        }

        assertTrue(ends(from(STRANGER)));
    }

    @Test
    void shouldEndAlthoughAConnectionCouldNotBeStarted() throws Exception {
        CompletableFuture<Void> tried = new CompletableFuture<>();
        otherTls = () -> {
            tried.complete(null);
            throw new IllegalStateException("no certificate");
        };
        listen(Duration.ofSeconds(60));
        try (Socket socket = new Socket(port.address().getAddress(), port.address().getPort())) {
            socket.setSoTimeout(60_000);
            say(socket, GET);
            tried.get(60, TimeUnit.SECONDS);

            port.terminate(Duration.ZERO).toCompletableFuture().get(20, TimeUnit.SECONDS);
            assertTrue(ends(socket));
        }
    }

    @Test
    void shouldAnswerWhoWaitsBeforeItEnds() throws Exception {
        listen(Duration.ofSeconds(60));
        Socket silent = from(GUEST);
        Socket waiting = from(GUEST);
        say(silent, GET);
        hear(silent, "Not found.\n");
        say(waiting, GET + GET.replace("elsewhere", "slow"));
        hear(waiting, "Not found.\n");

        CompletionStage<Void> ended = port.terminate(Duration.ofSeconds(10));
        assertTrue(ends(silent));
        slowAnswer.complete(HttpResponse.create().withEntity("at last"));

        assertTrue(hear(waiting, "at last").contains("Connection: close"));
        assertTrue(ends(waiting));
        ended.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void shouldEndAWebSocketWhoseLastByteIsLongAgo() throws Exception {
        Duration idle = Duration.ofSeconds(2);
        listen(Duration.ofSeconds(60), idle);
        Socket socket = from(GUEST);
        assertEquals("welcome", join(socket, ""));
        socket.setSoTimeout(500);
        assertFalse(ends(socket));

        long saidNanos = System.nanoTime();
        socket.getOutputStream().write(frame("x".repeat(1000)));
        socket.setSoTimeout(10_000);

        assertTrue(ends(socket));
        assertTrue(System.nanoTime() - saidNanos >= idle.toNanos(), "counted from the last byte, not from the first");
    }

    @Test
    void shouldSendAllOfALongAnswerBeforeItEnds() throws Exception {
        listen(Duration.ofSeconds(60));
        Socket socket = from(GUEST);
        slowAnswer.complete(HttpResponse.create().withEntity("x".repeat(1_000_000)));

        say(socket, "GET /slow HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");

        String heard = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertEquals(1_000_000, heard.length() - heard.indexOf("\r\n\r\n") - 4, () -> heard.substring(0, 200));
    }

    Socket from(String address) throws IOException {
        Socket socket = socket();
        open.add(socket);
        socket.bind(new InetSocketAddress(address, 0));
        socket.connect(port.address(), 10_000);
        socket.setSoTimeout(10_000);
        return socket;
    }

    /** Whoever is cut off meanwhile finds out by reading. */
    static void say(Socket socket, String text) {
        try {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // Already cut off.
        }
    }

    static String hear(Socket socket, String end) throws IOException {
        StringBuilder heard = new StringBuilder();
        while (heard.indexOf(end) < 0) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, () -> "ended after: " + heard);
            heard.append((char) next);
        }
        return heard.toString();
    }

    private static String join(Socket socket, String headers) throws IOException {
        say(socket, UPGRADE + headers + "\r\n");
        hear(socket, "\r\n\r\n");
        socket.getOutputStream().write(frame("x".repeat(10_000)));
        socket.getInputStream().skipNBytes(2);
        return new String(socket.getInputStream().readNBytes("welcome".length()), StandardCharsets.US_ASCII);
    }

    static boolean ends(Socket socket) throws IOException {
        try {
            while (socket.getInputStream().read() >= 0) {
                // What was sent before the end.
            }
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** A text frame; the mask is zero. */
    private static byte[] frame(String text) {
        byte[] payload = text.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(8 + payload.length).put((byte) 0x81).put((byte) 0xFE)
                .putShort((short) payload.length).putInt(0).put(payload).array();
    }
}
