package starling.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static starling.partition.FreePorts.freePort;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.FakeNode;
import starling.api.InstalledTool;
import starling.api.ProxyProcess;
import starling.api.http.HttpServers;
import starling.api.log.LogCounts;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.core.conf.SettingsReader;
import starling.core.settings.NodeSettings;

/** {@code config/nginx.conf.sample}, run by the machine's nginx in front of a node made for this test. */
@Tag("slow")
class NginxTest {
    private static final Path SAMPLE = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .getParent().resolve("config/nginx.conf.sample");

    @TempDir
    static Path dir;

    private static ActorTestKit kit;
    private static FakeNode node;
    private static TestCertificate certificate;
    private static HttpServers servers;
    private static ProxyProcess nginx;
    private static HttpClient client;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(InstalledTool.exists("nginx"), "nginx is not installed");
        port = freePort();
        kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.loglevel = WARNING\nakka.http.server.stream-cancellation-delay = 0 ms")
                .withFallback(ConfigFactory.load()));
        NodeSettings settings = SettingsReader.read("listen_address = 127.0.0.1\ndevtools = true\nsignaling_port = "
                + freePort() + "\napi_port = " + freePort() + "\n", "2026.1.0").settings();
        node = new FakeNode(kit.system());
        servers = HttpServers
                .bind(node, settings, "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE, List::of,
                        () -> UploadCounts.NONE, Map::of, () -> null, List::of)
                .toCompletableFuture().get(60, TimeUnit.SECONDS);
        certificate = TestCertificate.create(dir);
        client = HttpClient.newBuilder().sslContext(certificate.trusting()).build();
        nginx = ProxyProcess.nginx(dir, port, Files.readString(SAMPLE)
                .replace("listen 443 ssl;", "listen 127.0.0.1:" + port + " ssl;")
                .replace("127.0.0.1:5000", "127.0.0.1:" + settings.network().signalingPort())
                .replace("limit_conn starling_connections 2000;", "limit_conn starling_connections 3;")
                .replace("/etc/nginx/tls", dir.toString()));
    }

    @AfterAll
    static void stop() throws Exception {
        if (nginx != null) {
            nginx.close();
        }
        if (servers != null) {
            servers.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
        if (kit != null) {
            kit.shutdownTestKit();
        }
    }

    @Test
    void shouldPassWebSocketsThroughTls() throws Exception {
        CompletableFuture<String> closed = new CompletableFuture<>();
        WebSocket socket = client.newWebSocketBuilder().buildAsync(uri("wss", "/signaling"), new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onClose(WebSocket webSocket, int statusCode, String reason) {
                closed.complete(statusCode + " " + reason);
                return null;
            }
        }).get(60, TimeUnit.SECONDS);

        socket.sendText("{}", true);

        assertEquals("4490 INVALID-CONNECT", closed.get(60, TimeUnit.SECONDS));
    }

    @Test
    void shouldTellTheNodeWhereClientsAreAndLimitEachAddress() throws Exception {
        List<Socket> open = new ArrayList<>();
        node.clients.clear();
        try {
            for (int i = 0; i < 3; i++) {
                open.add(upgrade("127.0.0.2", "101"));
            }
            open.add(upgrade("127.0.0.2", "429"));
            open.add(upgrade("127.0.0.3", "101"));

            List<String> told = new ArrayList<>();
            for (int i = 0; i < 4; i++) { // the node takes over each after it has answered, in any order
                told.add(node.clients.poll(20, TimeUnit.SECONDS).getHostAddress());
            }
            assertEquals(List.of("127.0.0.2", "127.0.0.2", "127.0.0.2", "127.0.0.3"), told.stream().sorted().toList());
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    /** Loopback has an address for each client. */
    private static Socket upgrade(String from, String status) throws Exception {
        Socket plain = new Socket();
        plain.bind(new InetSocketAddress(from, 0));
        plain.connect(new InetSocketAddress("127.0.0.1", port), 10_000);
        plain.setSoTimeout(60_000);
        Socket socket = certificate.trusting().getSocketFactory().createSocket(plain, "127.0.0.1", port, true);
        socket.getOutputStream().write(("GET /signaling HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\n"
                + "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        assertEquals("HTTP/1.1 " + status,
                new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void shouldServeNothingElse() throws Exception {
        assertEquals(426, status("/signaling"));
        assertEquals(404, status("/"));
        assertEquals(404, status("/metrics"));
        assertEquals(404, status("/devtools/"));
    }

    private static int status(String path) throws Exception {
        return client.send(HttpRequest.newBuilder(uri("https", path)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static URI uri(String scheme, String path) {
        return URI.create(scheme + "://127.0.0.1:" + port + path);
    }
}
