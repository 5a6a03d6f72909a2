package starling.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static starling.partition.FreePorts.freePort;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.Await;
import starling.api.FakeNode;
import starling.api.InstalledTool;
import starling.api.ProxyProcess;
import starling.api.http.HttpServers;
import starling.api.log.LogCounts;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.cluster.node.NodeMode;
import starling.core.conf.SettingsReader;
import starling.core.settings.NodeSettings;

/** The machine's HAProxy in front of a node made for this test. */
@Tag("slow")
class HaproxyTest {
    private static final Path SAMPLE = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .getParent().resolve("config/haproxy.cfg.sample");
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    Path dir;

    private static ActorTestKit kit;
    private static FakeNode node;
    private static HttpServers servers;
    private static int signaling;
    private static int api;

    private ProxyProcess haproxy;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(InstalledTool.exists("haproxy"), "HAProxy is not installed");
        signaling = freePort();
        api = freePort();
        kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.loglevel = WARNING\nakka.http.server.stream-cancellation-delay = 0 ms")
                .withFallback(ConfigFactory.load()));
        NodeSettings settings = SettingsReader.read("listen_address = 127.0.0.1\nsignaling_port = " + signaling
                + "\napi_port = " + api + "\n", "2026.1.0").settings();
        node = new FakeNode(kit.system());
        servers = HttpServers
                .bind(node, settings, "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE, List::of,
                        () -> UploadCounts.NONE, Map::of, () -> null, List::of)
                .toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        if (servers != null) {
            servers.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
        if (kit != null) {
            kit.shutdownTestKit();
        }
    }

    @AfterEach
    void stopHaproxy() {
        if (haproxy != null) {
            haproxy.close();
        }
    }

    /** Every form of check that its manual has for HTTP, and the one that it makes without further words. */
    @Test
    void shouldFindTheNodeHealthyHoweverItChecks() throws Exception {
        Map<String, String> checks = new TreeMap<>(Map.of(
                "get", "option httpchk GET /ready", "head", "option httpchk HEAD /ready",
                "options", "option httpchk OPTIONS /health", "metrics", "option httpchk GET /metrics",
                "bare", "option httpchk", "named",
                "option httpchk\nhttp-check send meth GET uri /ready ver HTTP/1.1 hdr Host sfu"));
        int port = freePort();
        StringBuilder configuration = new StringBuilder("defaults\nmode http\ntimeout connect 20s\ntimeout client 20s\n"
                + "timeout server 20s\ntimeout check 60s\nfrontend f\nbind 127.0.0.1:" + port
                + "\nstats enable\nstats uri /stats\n");
        checks.forEach((name, check) -> configuration.append("backend ").append(name).append('\n').append(check)
                .append("\nserver node 127.0.0.1:").append(signaling).append(" check inter 100ms port ").append(api)
                .append('\n'));
        configuration.append("backend other-port\noption httpchk\nserver node 127.0.0.1:").append(signaling)
                .append(" check inter 100ms\n");

        haproxy = ProxyProcess.haproxy(dir, port, configuration.toString());
        URI stats = URI.create("http://127.0.0.1:" + port + "/stats;csv");
        Map<String, String> found = new TreeMap<>();
        Await.await("all checked", LIMIT, () -> {
            found.putAll(checked(stats));
            return found.size() == checks.size() + 1;
        });

        checks.put("other-port", "");
        checks.replaceAll((name, check) -> "L7OK 200");
        assertEquals(checks, found);
    }

    /** What became of the last check, by backend; those that are checked for the first time are left out. */
    private static Map<String, String> checked(URI stats) throws Exception {
        List<String> lines = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(stats).build(), HttpResponse.BodyHandlers.ofString()).body().lines()
                .toList();
        List<String> names = List.of(lines.get(0).split(","));
        Map<String, String> found = new TreeMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] values = line.split(",", -1);
            String status = values[names.indexOf("check_status")];
            if (values[1].equals("node") && status.startsWith("L")) {
                found.put(values[0], status + " " + values[names.indexOf("check_code")]);
            }
        }
        return found;
    }

    @Test
    void shouldLeadClientsToANodeThatTakesNewcomers() throws Exception {
        TestCertificate certificate = TestCertificate.create(dir);
        Files.writeString(dir.resolve("sfu.example.com.pem"),
                Files.readString(dir.resolve("fullchain.pem")) + Files.readString(dir.resolve("privkey.pem")));
        int port = freePort();
        String sample = Files.readString(SAMPLE).replace("bind :443", "bind 127.0.0.1:" + port)
                .replace("timeout check 5s", "timeout check 60s").replace("/etc/haproxy/tls", dir.toString())
                .replaceAll("10\\.0\\.0\\.[12]:5000", "127.0.0.1:" + signaling)
                .replace("check port 3000", "check inter 100ms port " + api);
        HttpClient client = HttpClient.newBuilder().sslContext(certificate.trusting()).build();

        haproxy = ProxyProcess.haproxy(dir, port, sample);
        URI whip = URI.create("https://127.0.0.1:" + port + "/whip/lobby");
        Await.await("in service", LIMIT, () -> status(client, whip) == 204);
        assertEquals("4490 INVALID-CONNECT", call(client, URI.create("wss://127.0.0.1:" + port + "/signaling")));
        assertEquals(404, status(client, whip.resolve("/metrics")));

        node.mode = NodeMode.BLOCK_NEW_CONNECTION;
        Await.await("out of service", LIMIT, () -> status(client, whip) == 503);
        node.mode = NodeMode.NORMAL;
        Await.await("in service again", LIMIT, () -> status(client, whip) == 204);
    }

    private static int status(HttpClient client, URI uri) throws Exception {
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static String call(HttpClient client, URI uri) throws Exception {
        CompletableFuture<String> closed = new CompletableFuture<>();
        WebSocket socket = client.newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onClose(WebSocket webSocket, int statusCode, String reason) {
                closed.complete(statusCode + " " + reason);
                return null;
            }
        }).get(20, TimeUnit.SECONDS);
        socket.sendText("{}", true);
        return closed.get(20, TimeUnit.SECONDS);
    }
}
