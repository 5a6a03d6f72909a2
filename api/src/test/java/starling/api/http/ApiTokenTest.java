package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.partition.FreePorts.freePort;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.FakeNode;
import starling.api.log.LogCounts;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.core.conf.SettingsReader;
import starling.core.settings.NodeSettings;

/** Real requests to a node whose operations are for those who know its token. */
class ApiTokenTest {
    private static final String TOKEN = "2YotnFZFEjr1zCsicMWpAA==";
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static ActorTestKit kit;
    private static NodeSettings settings;
    private static HttpServers servers;

    @BeforeAll
    static void start() throws Exception {
        kit = ActorTestKit.create(ConfigFactory.parseString("akka.loglevel = WARNING")
                .withFallback(ConfigFactory.load()));
        settings = SettingsReader.read("listen_address = 127.0.0.1\nsignaling_port = " + freePort() + "\napi_port = "
                + freePort() + "\napi_cors_origin = http://127.0.0.1:5000\napi_read_networks = 127.0.0.2\napi_token = "
                + TOKEN, "2026.1.0")
                .settings();
        servers = HttpServers
                .bind(new FakeNode(kit.system()), settings, "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE,
                        List::of, () -> UploadCounts.NONE,
                        Map::of, () -> null, List::of)
                .toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        kit.shutdownTestKit();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bearer " + TOKEN, "bearer " + TOKEN, "BEARER " + TOKEN})
    void shouldServeWhoShowsTheToken(String authorization) throws Exception {
        HttpResponse<String> answer = call(List.of(authorization));

        assertEquals("200 []", answer.statusCode() + " " + answer.body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Bearer", "Bearer ", "Bearer x", TOKEN, "Basic " + TOKEN,
            "Bearer " + TOKEN + "=", "Bearer 2yotnFZFEjr1zCsicMWpAA==", "Bearer 2YotnFZFEjr1zCsicMWpAA=",
            "Bearer " + TOKEN + ", Bearer " + TOKEN})
    void shouldRefuseWhoShowsAnother(String authorization) throws Exception {
        assertUnauthorized(call(List.of(authorization)));
    }

    @Test
    void shouldRefuseWhoShowsNoneOrTwo() throws Exception {
        assertUnauthorized(call(List.of()));
        assertUnauthorized(call(List.of("Bearer wrong", "Bearer " + TOKEN)));
        assertUnauthorized(call(List.of("Bearer " + TOKEN, "Bearer wrong")));
    }

    /** Nothing is told about operations to who may not call them, and nothing is read. */
    @Test
    void shouldAskForTheTokenFirst() throws Exception {
        for (String method : List.of("GET", "PUT", "POST")) {
            assertUnauthorized(CLIENT.send(HttpRequest.newBuilder(api("/"))
                    .method(method, HttpRequest.BodyPublishers.ofString("{}")).build(),
                    HttpResponse.BodyHandlers.ofString()));
        }
    }

    /** A browser asks before the call, and may not show the token then. */
    @Test
    void shouldLetPagesSendTheToken() throws Exception {
        HttpResponse<String> question = CLIENT.send(HttpRequest.newBuilder(api("/"))
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());

        assertEquals(200, question.statusCode());
        assertEquals("Origin, X-Requested-With, Content-Type, Accept, x-sora-target, Authorization",
                question.headers().firstValue("access-control-allow-headers").orElse(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/openapi.json", "/openapi-typed.json", "/metrics", "/cluster/state.json",
            "/recordings/channels.json",
            "/recordings/newest.json", "/recordings/files.json"})
    void shouldLetOnlyThemReadWhatItCountsAndKnows(String path) throws Exception {
        assertUnauthorized(read(path, "Bearer wrong"));
        assertUnauthorized(
                CLIENT.send(HttpRequest.newBuilder(api(path)).build(), HttpResponse.BodyHandlers.ofString()));
        assertEquals(200, read(path, "Bearer " + TOKEN).statusCode());
    }

    /** The page asks for the token itself; a load balancer has none, and is told what it needs. */
    @Test
    void shouldLetEverybodyReadTheRest() throws Exception {
        assertEquals(200, read("/cluster/", "").statusCode());
        assertEquals(200, read("/recordings/", "").statusCode());
        for (String path : List.of("/health", "/ready")) {
            assertEquals("200 {\"status\":\"ready\",\"state\":\"ready\",\"mode\":\"normal\"}",
                    read(path, "").statusCode() + " " + read(path, "").body());
            assertTrue(read(path, "Bearer " + TOKEN).body().contains("\"node_name\""));
        }
    }

    /** As the original's exporter asks, which cannot send a token. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldLetANamedNetworkReadWithoutIt() throws Exception {
        assertEquals("HTTP/1.1 200 OK", firstLineFor("127.0.0.2", "Sora_20171010.GetStatsReport"));
        assertEquals("HTTP/1.1 401 Unauthorized", firstLineFor("127.0.0.2", "Sora_20211215.ChangeMode"));
        assertEquals("HTTP/1.1 401 Unauthorized", firstLineFor("127.0.0.3", "Sora_20171010.GetStatsReport"));
    }

    private static String firstLineFor(String from, String target) throws Exception {
        try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), settings.network().apiPort(),
                InetAddress.getByName(from), 0)) {
            socket.getOutputStream().write(("POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\nx-sora-target: "
                    + target + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    @Test
    void shouldKeepTheTokenOutOfTexts() throws Exception {
        assertFalse(settings.toString().contains(TOKEN));
        assertFalse(SettingsReader.read("api_token = " + TOKEN, "2026.1.0").effective().toString().contains(TOKEN));
    }

    private static void assertUnauthorized(HttpResponse<String> answer) {
        assertEquals("401 {\"error_type\":\"Unauthorized\"}", answer.statusCode() + " " + answer.body());
        assertEquals(Optional.of("Bearer"), answer.headers().firstValue("www-authenticate"));
    }

    private static HttpResponse<String> call(List<String> authorizations) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(api("/"))
                .header("x-sora-target", "Sora_20211215.ListClusterNodes").POST(HttpRequest.BodyPublishers.noBody());
        authorizations.forEach(authorization -> request.header("authorization", authorization));
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> read(String path, String authorization) throws Exception {
        return CLIENT.send(HttpRequest.newBuilder(api(path)).header("authorization", authorization).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static URI api(String path) {
        return URI.create("http://127.0.0.1:" + settings.network().apiPort() + path);
    }
}
