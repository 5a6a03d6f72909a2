package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.partition.FreePorts.freePort;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.FakeChannels;
import starling.api.FakeControl;
import starling.api.FakeNode;
import starling.api.disk.DiskRoom;
import starling.api.disk.WrittenDirectory;
import starling.api.log.LogCounts;
import starling.api.tls.TestPki;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.cluster.node.NodeStatus;
import starling.core.conf.SettingsReader;
import starling.core.settings.NetworkSettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.TlsSettings;

/** Real requests against both ports on loopback, in front of a node made for this test. */
class HttpServersTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static ActorTestKit kit;
    private static FakeNode node;
    private static NodeSettings settings;
    private static SSLContext tls;
    private static HttpServers servers;
    private static volatile List<DiskRoom> disks = List.of();

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        tls = new TestPki(dir).context();
        kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.loglevel = WARNING\nakka.http.server.stream-cancellation-delay = 0 ms")
                .withFallback(ConfigFactory.load()));
        node = new FakeNode(kit.system());
        settings = onPorts(freePort(), freePort());
        servers = HttpServers.bind(node, settings, "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE, () -> disks,
                () -> UploadCounts.NONE, Map::of, () -> tls, List::of).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        kit.shutdownTestKit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
            "GET | / | - | - | 400 | {\"type\":\"UnexpectedMethod\"}",
            "POST | / | - | - | 400 | {\"type\":\"MissingHeaderName\"}",
            "POST | / | Sora_20211215.ListClusterNodes | - | 200 | []",
            "POST | / | Sora_20211215.ListClusterNodes | {} | 400 | {\"error_type\":\"MissingTargetFunction\",\"error_reason\":{\"service\":\"Sora\",\"version\":\"20211215\",\"operation\":\"ListClusterNodes\"}}",
            "POST | / | Sora_20211215.RegisterClusterNode | {\"contact_node_name\":\"a@b\"} | 200 | {\"contact_node_name\":\"a@b\"}",
            "POST | /other | Sora_20211215.ListClusterNodes | - | 404 | Not found.",
            "POST | /health | - | - | 404 | Not found.", "POST | /cluster/ | - | - | 404 | Not found.",
            "POST | /cluster | - | - | 404 | Not found.", "POST | /metrics | - | - | 404 | Not found."})
    void shouldServeTheApi(String method, String path, String target, String body, int status, String expected)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(api(path)).method(method, body == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(body));
        if (target != null) {
            request.header("X-Sora-Target", target);
        }

        HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());

        assertEquals(status + " " + expected, response.statusCode() + " " + response.body().strip());
    }

    @Test
    void shouldTellOperationsWhoCalls() throws Exception {
        CLIENT.send(
                HttpRequest.newBuilder(api("/")).header("x-sora-target", "Starling_20261222.StartCapture")
                        .POST(HttpRequest.BodyPublishers
                                .ofString("{\"connection_id\":\"" + FakeControl.KNOWN + "\",\"user\":\"alice\"}"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());

        assertEquals("alice at 127.0.0.1", ((FakeChannels) node.channels()).captures.orders.get(0).caller());
    }

    /** Programs are made from copies of it. */
    @Test
    void shouldDescribeTheApiWithItsWholeAddress() throws Exception {
        String description = CLIENT.send(HttpRequest.newBuilder(api("/openapi.json?a=b")).build(),
                HttpResponse.BodyHandlers.ofString()).body();

        assertEquals("http://127.0.0.1:" + settings.network().apiPort(),
                new ObjectMapper().readTree(description).at("/servers/0/url").textValue());
    }

    /** Nested comments must not overflow the parser's stack. */
    @ParameterizedTest
    @CsvSource({"Cookie, a=b;, 8000, 1, 404", "Cookie, a=b;, 25, 250, 404", "Authorization, a, 32000, 1, 404",
            "User-Agent, (, 32000, 1, 404", "Cookie, a=b;, 8300, 1, 431"})
    void shouldAcceptHeadersUpToTheDocumentedLimit(String name, String part, int parts, int lines, int status)
            throws Exception {
        String headers = (name + ": " + part.repeat(parts) + "\r\n").repeat(lines);

        String answer = raw(settings.network().signalingPort(),
                "GET /other HTTP/1.1\r\nHost: a\r\n" + headers + "\r\n");

        assertTrue(answer.startsWith("HTTP/1.1 " + status), answer);
    }

    @Test
    void shouldSayTooLargeForABodyOverTheLimit() throws Exception {
        String tooLarge = "POST / HTTP/1.1\r\nHost: a\r\nx-sora-target: Sora_20221221.InitCluster\r\n"
                + "Content-Length: 8000001\r\n\r\n";

        assertTrue(raw(settings.network().apiPort(), tooLarge).startsWith("HTTP/1.1 413 "));
    }

    @Test
    void shouldSayTooLargeForAnEndlessBody() throws Exception {
        byte[] body = new byte[8_000_001];
        HttpRequest request = HttpRequest.newBuilder(api("/")).header("x-sora-target", "Sora_20221221.InitCluster")
                .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new java.io.ByteArrayInputStream(body))).build();

        HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());

        assertEquals("413 {\"error_type\":\"PayloadTooLarge\"}", response.statusCode() + " " + response.body());
    }

    /** Whoever reads a request differently from those on the way can be made to do what they would not let through. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "x-sora-target: Sora_20211215.ListClusterNodes | 200",
            "X-SORA-TARGET:Sora_20211215.ListClusterNodes | 200",
            "x-sora-target: Sora_20211215.GetMode\\r\\nx-sora-target: Sora_20211215.ListClusterNodes | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes\\r\\nx-sora-target: Sora_20211215.ListClusterNodes | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes, Sora_20211215.GetMode | 400",
            "x-sora-target: sora_20211215.ListClusterNodes | 400", "x-sora-target: | 400",
            "x-sora-target: Sora_20211215.ListCluster<0>Nodes | 400",
            "x-sora-target: Sora_20211215.ListCluster<E9>Nodes | 400",
            "x-sora-target : Sora_20211215.ListClusterNodes | 400",
            "x-sora_target: Sora_20211215.ListClusterNodes | 400",
            "x-sora-target: Sora_20211215.\\r\\n ListClusterNodes | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes\\r\\nContent-Length: 0\\r\\nContent-Length: 5 | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes\\r\\nContent-Length: -1 | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes\\r\\nContent-Length: 99999999999999999999 | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes\\r\\nTransfer-Encoding: chunked\\r\\nContent-Length: 3 | 400",
            "x-sora-target: Sora_20211215.ListClusterNodes\\r\\nTransfer-Encoding: other | 400"})
    void shouldNotBeTrickedByHeaders(String headers, int status) throws Exception {
        String answer = raw(settings.network().apiPort(), "POST / HTTP/1.1\r\nHost: a\r\n"
                + headers.replace("\\r\\n", "\r\n").replace("<0>", "\0").replace("<E9>", "\u00e9") + "\r\n\r\n");

        assertEquals("HTTP/1.1 " + status, answer.substring(0, Math.min(12, answer.length())));
    }

    @Test
    void shouldRefuseHeadersWithoutEnd() throws Exception {
        String target = "x-sora-target: Sora_20211215.ListClusterNodes\r\n";
        for (String more : List.of("a: b\r\n".repeat(300), "a: " + "b".repeat(100_000) + "\r\n",
                "a".repeat(10_000) + ": b\r\n")) {
            String answer = raw(settings.network().apiPort(),
                    "POST / HTTP/1.1\r\nHost: a\r\n" + target + more + "\r\n");

            assertTrue(answer.startsWith("HTTP/1.1 4"), answer);
        }
    }

    @ParameterizedTest
    @CsvSource({"READY, 200, 200", "NOT_INITIALIZED, 200, 503", "STOPPING, 200, 503"})
    void shouldTellHealthAndReadiness(NodeStatus.State state, int health, int ready) throws Exception {
        node.state = state;

        assertEquals(health, get(api("/health")).statusCode());
        HttpResponse<String> response = get(api("/ready"));
        assertEquals(ready, response.statusCode());
        assertTrue(response.body().contains("\"state\":\"" + state.name().toLowerCase() + "\""), response.body());
    }

    @Test
    void shouldNotBeReadyAndSayWhyWhenMediaIsNotServed() throws Exception {
        node.state = NodeStatus.State.READY;
        node.fault = Optional.of("media loop 1 has not turned for 5 s");
        HttpResponse<String> ready = get(api("/ready"));
        int health = get(api("/health")).statusCode();
        node.fault = Optional.empty();

        assertEquals(503, ready.statusCode());
        assertTrue(ready.body().contains("\"fault\":\"media loop 1 has not turned for 5 s\""), ready.body());
        assertEquals(200, health);
    }

    @Test
    void shouldAddAdviceToTheStateAndToTheClusterPage() throws Exception {
        node.state = NodeStatus.State.NOT_INITIALIZED;
        node.advice = Optional.of("purge it");
        String ready = get(api("/ready")).body();
        String page = get(api("/cluster/state.json")).body();
        node.advice = Optional.empty();

        assertTrue(ready.contains("\"reason\":\"the state is not_initialized\""), ready);
        assertTrue(ready.contains("\"advice\":\"purge it\""), ready);
        assertTrue(page.contains("\"advice\":\"purge it\""), page);
    }

    @Test
    void shouldStayReadyWhileADiskIsScarceAndSayWhich() throws Exception {
        node.state = NodeStatus.State.READY;
        disks = List.of(new DiskRoom(WrittenDirectory.LOG_DIR, 5, 100, true),
                new DiskRoom(WrittenDirectory.ARCHIVE_DIR, 70, 100, false));
        HttpResponse<String> scarce = get(api("/ready"));
        disks = List.of();

        assertEquals(200, scarce.statusCode());
        assertTrue(scarce.body().contains("\"disk_scarce\":[\"log_dir\"]"), scarce.body());
        assertFalse(get(api("/ready")).body().contains("disk_scarce"));
    }

    @Test
    void shouldLetPagesOfTheConfiguredOriginCallTheApi() throws Exception {
        HttpResponse<String> question = CLIENT.send(HttpRequest.newBuilder(api("/"))
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
        HttpResponse<String> call = CLIENT.send(HttpRequest.newBuilder(api("/"))
                .header("x-sora-target", "Sora_20211215.ListClusterNodes")
                .POST(HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());

        assertEquals("200 ", question.statusCode() + " " + question.body());
        assertEquals("200 []", call.statusCode() + " " + call.body());
        for (HttpResponse<String> answer : List.of(question, call)) {
            assertEquals("http://127.0.0.1:5000",
                    answer.headers().firstValue("access-control-allow-origin").orElse(""));
            assertEquals("POST, OPTIONS", answer.headers().firstValue("access-control-allow-methods").orElse(""));
            assertEquals("Origin, X-Requested-With, Content-Type, Accept, x-sora-target",
                    answer.headers().firstValue("access-control-allow-headers").orElse(""));
            assertEquals("1000", answer.headers().firstValue("access-control-max-age").orElse(""));
        }
        assertTrue(get(api("/metrics")).headers().firstValue("access-control-allow-origin").isEmpty());
    }

    @Test
    void shouldSayNothingOfOriginsWithoutTheSetting() {
        CrossOrigin none = new CrossOrigin(List.of(), false);
        akka.http.javadsl.model.HttpRequest options = akka.http.javadsl.model.HttpRequest.create("/")
                .withMethod(akka.http.javadsl.model.HttpMethods.OPTIONS);

        assertFalse(none.allow(options, akka.http.javadsl.model.HttpResponse.create()).getHeaders().iterator()
                .hasNext());
    }

    @Test
    void shouldServeMetrics() throws Exception {
        HttpResponse<String> response = get(api("/metrics"));

        assertEquals(200, response.statusCode());
        assertEquals("text/plain; version=0.0.4; charset=UTF-8",
                response.headers().firstValue("content-type").orElse(""));
        assertTrue(response.body().contains("\n# TYPE starling_connections gauge\nstarling_connections 7\n"),
                response.body());
    }

    @Test
    void shouldServeThePageOfTheCluster() throws Exception {
        node.open = true;
        HttpResponse<String> page = get(api("/cluster/"));
        HttpResponse<String> state = get(api("/cluster/state.json"));

        assertEquals(200, page.statusCode());
        assertEquals("text/html; charset=UTF-8", page.headers().firstValue("content-type").orElse(""));
        assertTrue(page.headers().firstValue("content-security-policy").orElse("").contains("default-src 'none'"));
        String script = get(api("/cluster/main.js")).body();
        assertTrue(script.contains("ask('state.json')"), script);
        assertEquals(200, state.statusCode());
        assertTrue(state.body().contains("\"nodes\":[{\"node_name\":\"node-01@127.0.0.1\",\"connected\":true,"
                + "\"state\":\"ready\",\"mode\":\"normal\",\"draining\":false,\"connections\":7,"
                + "\"max_connections\":10,\"load\":0.7,\"channels\":1"), state.body());
        assertTrue(script.contains("byId('open').hidden = !state.open"), script);
        assertTrue(state.body().contains("\"open\":true,"), state.body());
        assertTrue(state.body().contains("\"ledger\":{\"role\":\"leader\",\"term\":3,\"commit_index\":12"),
                state.body());
    }

    /** As browsers ask; a program that wants JSON or says nothing gets the API's answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8 | 200",
            "*/* | 400", "application/json | 400", "application/json, text/html;q=0.1 | 400"})
    void shouldLeadPeopleToThePages(String accept, int status) throws Exception {
        HttpResponse<String> response = CLIENT.send(HttpRequest.newBuilder(api("/")).header("accept", accept).build(),
                HttpResponse.BodyHandlers.ofString());

        assertEquals(status, response.statusCode());
        if (status == 200) {
            for (String page : List.of("cluster/", "recordings/", "metrics", "openapi.json")) {
                assertTrue(response.body().contains("<a href=\"" + page + "\">"), response.body());
                assertEquals(200, get(api("/" + page)).statusCode());
            }
            assertTrue(response.body().contains("\":" + settings.network().signalingPort() + "/devtools/\""),
                    response.body());
        }
    }

    /** Relative, so that they also lead there below a prefix that a proxy has cut off. */
    @ParameterizedTest
    @CsvSource({"/cluster, cluster/", "/recordings, recordings/"})
    void shouldFindPagesWithoutTheSlash(String path, String location) throws Exception {
        HttpResponse<String> response = get(api(path));

        assertEquals("302 " + location,
                response.statusCode() + " " + response.headers().firstValue("location").orElse(""));
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", value = {"/devtools/, 200, text/html; charset=UTF-8",
            "/devtools/main.js, 200, application/javascript; charset=UTF-8",
            "/devtools/vendor/sora.js, 200, application/javascript; charset=UTF-8",
            "/devtools/icon.svg, 200, image/svg+xml", "/devtools/missing.js, 404, text/plain; charset=UTF-8",
            "/devtools/../reference.conf, 404, text/plain; charset=UTF-8",
            "/devtools/..%2F..%2Freference.conf, 404, text/plain; charset=UTF-8",
            "/devtools//vendor/sora.js, 404, text/plain; charset=UTF-8", "/devtools, 302, -",
            "/signaling, 426, text/plain; charset=UTF-8", "/elsewhere, 404, text/plain; charset=UTF-8"})
    void shouldServeTheDevtools(String path, int status, String type) throws Exception {
        HttpResponse<String> response = get(signaling(path));

        assertEquals(status, response.statusCode());
        assertEquals(type, response.headers().firstValue("content-type").filter(t -> status != 302).orElse(null));
    }

    /** What browsers make of {@code ?metadata={"a":[1]}} when a person types it. */
    @Test
    void shouldServeThePageWithMetadataTypedByHand() throws Exception {
        String answer = raw(settings.network().signalingPort(),
                "GET /devtools/?channel=a&metadata={%22a%22:[1]} HTTP/1.1\r\nHost: a\r\n\r\n");

        assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ws", "wss"})
    void shouldHandWebSocketsToTheNode(String scheme) throws Exception {
        CompletableFuture<String> closed = new CompletableFuture<>();
        int port = scheme.equals("ws") ? settings.network().signalingPort() : settings.tls().signalingPort().get();
        URI uri = URI.create(scheme + "://127.0.0.1:" + port + "/signaling");
        WebSocket client = HttpClient.newBuilder().sslContext(tls).build().newWebSocketBuilder()
                .buildAsync(uri, new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onClose(WebSocket webSocket, int statusCode, String reason) {
                        closed.complete(statusCode + " " + reason);
                        return null;
                    }
                }).get(60, TimeUnit.SECONDS);

        client.sendText("{}", true);

        assertEquals("4490 INVALID-CONNECT", closed.get(60, TimeUnit.SECONDS));
    }

    @Test
    void shouldNameTheKeyOfAPortInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            CompletionException e = assertThrows(CompletionException.class, () -> HttpServers
                    .bind(node, onPorts(freePort(), port), "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE,
                            List::of, () -> UploadCounts.NONE, Map::of,
                            () -> tls, List::of)
                    .toCompletableFuture()
                    .join());

            assertEquals("api_port = " + port + ": cannot listen on 127.0.0.1:" + port
                    + " (expected: a free port on an address of this machine)", e.getCause().getMessage());
        }
    }

    private static NodeSettings onPorts(int signaling, int api) throws Exception {
        return onPorts("", signaling, api);
    }

    static NodeSettings onPorts(String config, int signaling, int api) throws Exception {
        NodeSettings s = SettingsReader.read(config, "2026.1.0").settings();
        return new NodeSettings(s.nodeName(), s.maxConnections(), true, s.logDir(), s.dataDir(), s.sessions(),
                new NetworkSettings(InetAddress.getLoopbackAddress(), s.network().ipv4Address(), false,
                        Optional.empty(),
                        signaling, false, api, false,
                        List.of("http://127.0.0.1:5000"), Optional.empty(), List.of(), List.of()),
                s.media(), s.signaling(), s.cluster(), s.journal(), s.webhooks(), s.eventWebhook(),
                new TlsSettings(Optional.empty(), Optional.of(freePort())), s.recording(), s.forwarding(),
                s.logs(), s.apiReading(), s.capture(), s.audioStreaming(), s.invitations(), true, s.jobs());
    }

    private static HttpResponse<String> get(URI uri) throws Exception {
        return CLIENT.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static URI api(String path) {
        return URI.create("http://127.0.0.1:" + settings.network().apiPort() + path);
    }

    private static URI signaling(String path) {
        return URI.create("http://127.0.0.1:" + settings.network().signalingPort() + path);
    }

    private static String raw(int port, String request) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), 5000);
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            byte[] answer = new byte[100];
            InputStream in = socket.getInputStream();
            return new String(answer, 0, in.readNBytes(answer, 0, 20), StandardCharsets.US_ASCII);
        }
    }
}
