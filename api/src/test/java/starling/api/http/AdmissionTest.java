package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.api.http.Acceptor.BUSY_WAITING;
import static starling.api.http.HttpPortTest.hear;
import static starling.api.http.HttpPortTest.say;
import static starling.partition.FreePorts.freePort;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.api.Await;
import starling.api.FakeNode;
import starling.api.log.LogCounts;
import starling.api.tls.TestPki;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.core.settings.NodeSettings;
import starling.media.port.JoinQueue;

/** Every kind of client against the one join queue, over real sockets. The test gives the turns and moves the queue's clock. */
class AdmissionTest {
    private static final String CLIENT = "192.0.2.1";
    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static ActorTestKit kit;
    private static SSLContext tls;

    private final AtomicLong nanos = new AtomicLong();
    private final JoinQueue joins = new JoinQueue(nanos::get);
    private final List<Socket> sockets = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> fillers = new ArrayList<>();
    private FakeNode node;
    private NodeSettings settings;
    private HttpServers servers;

    enum Kind {
        PLAIN,
        /** As from a proxy that has used the connection before. */
        REUSED, TLS, WHIP, WHEP
    }

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        tls = new TestPki(dir).context();
        kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.loglevel = WARNING\nakka.http.server.stream-cancellation-delay = 0 ms")
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void listen() throws Exception {
        node = new FakeNode(kit.system());
        node.joins = joins;
        settings = HttpServersTest.onPorts("whip = true\nwhep = true", freePort(), freePort());
        servers = HttpServers.bind(node, settings, "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE, List::of,
                () -> UploadCounts.NONE, Map::of, () -> tls, List::of).toCompletableFuture().get(60, TimeUnit.SECONDS);
        fill(BUSY_WAITING); // so that plain clients wait as bare sockets
    }

    @AfterEach
    void close() throws Exception {
        for (Socket socket : sockets) {
            socket.close();
        }
        servers.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void shouldAdmitAllKindsInTheOrderOfArrivalWithOneTurnEach() throws Exception {
        for (Kind kind : Kind.values()) {
            join(kind, "198.51.100." + kind.ordinal());
            awaitWaiting(BUSY_WAITING + sockets.size());
        }
        fillers.forEach(turn -> turn.cancel(false));

        for (Kind kind : Kind.values()) {
            assertTrue(node.clients.isEmpty());
            joins.startNext(0);
            assertEquals(InetAddress.getByName("198.51.100." + kind.ordinal()),
                    node.clients.poll(20, TimeUnit.SECONDS));
        }

        assertEquals(0, joins.waiting());
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "TLS"})
    void shouldOpenTheWebSocketBeforeItsTurnInAShortQueue(Kind kind) throws Exception {
        fillers.get(0).cancel(false);

        assertTrue(hear(join(kind, CLIENT), "\r\n\r\n").startsWith("HTTP/1.1 101"));
        assertEquals(BUSY_WAITING, joins.waiting());
    }

    @Test
    void shouldRefuseAllKindsAtTheSameDeadline() throws Exception {
        queueAllKinds();
        nanos.set(TimeUnit.SECONDS.toNanos(22) - 1);
        joins.startNext(BUSY_NANOS);
        assertEquals(0, joins.refused());

        nanos.incrementAndGet();
        joins.startNext(BUSY_NANOS);

        for (Socket socket : sockets) {
            hear(socket, "NODE-OVERLOADED");
        }
        assertEquals(BUSY_WAITING + sockets.size(), joins.refused());
        assertEquals(0, joins.waiting());
        assertTrue(node.clients.isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseAtTheLimitAndMakeRoomForAnotherAddress(Kind kind) throws Exception {
        for (int second = 0; second < 4; second++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            fill(joins.waiting() + 1);
        }
        fill(749);
        Socket last = join(kind, CLIENT);
        awaitWaiting(750);

        assertRefused(join(kind, CLIENT));
        assertEquals(1, joins.refused());
        join(kind, "192.0.2.2");

        hear(last, "NODE-OVERLOADED");
        assertEquals(2, joins.refused());
        assertEquals(750, joins.waiting());
    }

    @ParameterizedTest
    @EnumSource
    void shouldForgetAClientThatLeaves(Kind kind) throws Exception {
        Socket socket = join(kind, CLIENT);
        awaitWaiting(BUSY_WAITING + 1);

        socket.close();

        awaitWaiting(BUSY_WAITING);
        assertEquals(0, joins.refused());
    }

    @Test
    void shouldEmptyTheQueueWhenThePortsClose() throws Exception {
        queueAllKinds();

        servers.close();

        awaitWaiting(BUSY_WAITING);
        for (Socket socket : sockets) {
            assertTrue(HttpPortTest.ends(socket));
        }
    }

    private void fill(int waiting) throws IOException {
        while (joins.waiting() < waiting) {
            CompletableFuture<Boolean> turn = joins.add(InetAddress.getByName(CLIENT)).turn();
            assertFalse(turn.isDone());
            fillers.add(turn);
        }
    }

    private void queueAllKinds() throws Exception {
        for (Kind kind : Kind.values()) {
            join(kind, CLIENT);
        }
        awaitWaiting(BUSY_WAITING + sockets.size());
    }

    private void awaitWaiting(int count) throws Exception {
        Await.await(count + " waiting", Duration.ofSeconds(20), () -> joins.waiting() == count);
    }

    private Socket join(Kind kind, String forwardedFor) throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        Socket socket = kind == Kind.TLS
                ? tls.getSocketFactory().createSocket(host, settings.tls().signalingPort().orElseThrow())
                : new Socket(host, settings.network().signalingPort());
        sockets.add(socket);
        socket.setSoTimeout(20_000);
        if (kind == Kind.REUSED) {
            say(socket, HttpPortTest.GET);
            hear(socket, "Not found.\n");
        }
        String end = "X-Forwarded-For: " + forwardedFor + "\r\n\r\n";
        say(socket, switch (kind) {
            case PLAIN, REUSED, TLS -> HttpPortTest.UPGRADE + end;
            case WHIP, WHEP -> "POST /" + kind.name().toLowerCase(Locale.ROOT) + "/room HTTP/1.1\r\nHost: a\r\n"
                    + "Content-Type: application/sdp\r\nContent-Length: 15000\r\n" + end + "x".repeat(15_000);
        });
        return socket;
    }

    private static void assertRefused(Socket socket) throws IOException {
        String response = hear(socket, "\r\n\r\nNODE-OVERLOADED").toLowerCase(Locale.ROOT);
        assertTrue(response.startsWith("http/1.1 503") && response.contains("\r\nretry-after: 5\r\n"), response);
    }
}
