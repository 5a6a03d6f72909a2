package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a page in an operator's browser can ask of a node, however its name server answers. */
class WebPagesTest {
    private static final String OPERATION = "POST / HTTP/1.1\r\nx-sora-target: Sora_20211215.ListClusterNodes\r\n"
            + "Content-Length: 0\r\n";
    private static FakeServers servers;

    @BeforeAll
    static void start() throws Exception {
        servers = new FakeServers("""
                api_cors_origin = http://devtools.example.com:5000, https://second.example
                cluster_api_url = https://Node-01.example.com:8443/api
                cluster_signaling_url = wss://sfu.example.com/signaling
                node_name = one@node.example.internal
                turn_fqdn = turn.example.com
                """);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    /** With DNS rebinding, the name a page came from leads here: origin and host agree, and the browser lets it read. */
    @ParameterizedTest
    @CsvSource({"http://evil.example:3000, evil.example:3000", "http://evil.example, 127.0.0.1",
            "http://203.0.113.1:3000, 127.0.0.1:3000", "http://127.0.0.1:5000, 127.0.0.1:3000", "null, 127.0.0.1:3000",
            "http://127.0.0.1.evil.example, 127.0.0.1.evil.example", "http://evil.localhost, evil.localhost",
            "http://node-01.example.com.evil.example, node-01.example.com.evil.example",
            "http://devtools.example.com, 127.0.0.1", "http://devtools.example.com:50001, 127.0.0.1"})
    void shouldRefuseForeignPages(String origin, String host) throws Exception {
        String answer = ask(OPERATION + "Origin: " + origin + "\r\n", host);

        assertTrue(answer.startsWith("HTTP/1.1 403 "), answer);
        assertTrue(answer.contains("{\"error_type\":\"ForeignOrigin\",") && answer.contains("api_cors_origin"), answer);
        assertTrue(ask("OPTIONS / HTTP/1.1\r\nOrigin: " + origin + "\r\n", host).startsWith("HTTP/1.1 403 "));
        assertTrue(ask("GET /metrics HTTP/1.1\r\nOrigin: " + origin + "\r\n", host).startsWith("HTTP/1.1 403 "));
    }

    /** A browser lets a page read the answer only if that names the page's own origin. */
    @ParameterizedTest
    @CsvSource({"https://second.example, https://second.example",
            "http://devtools.example.com:5000, http://devtools.example.com:5000",
            "http://127.0.0.1:3000, http://devtools.example.com:5000"})
    void shouldNameTheOriginThatAsks(String origin, String named) throws Exception {
        for (String head : List.of(OPERATION, "OPTIONS / HTTP/1.1\r\n")) {
            String answer = ask(head + "Origin: " + origin + "\r\n", "127.0.0.1:3000");

            assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
            assertTrue(answer.contains("\r\naccess-control-allow-origin: " + named + "\r\n"), answer);
        }
    }

    @ParameterizedTest
    @CsvSource({"http://devtools.example.com:5000, 127.0.0.1:3000", "http://127.0.0.1:3000, 127.0.0.1:3000",
            "http://[::1]:3000, [::1]:3000", "http://localhost:3000, localhost:3000", "https://192.0.2.1, 192.0.2.1",
            "https://node-01.example.com:8443, node-01.example.com:8443",
            "https://node-01.example.com, NODE-01.example.com", "http://sfu.example.com:3000, sfu.example.com:3000",
            "http://node.example.internal:3000, node.example.internal:3000",
            "http://turn.example.com:3000, turn.example.com:3000", "https://second.example:3000, second.example:3000",
            "https://sfu.example.com:8443, sfu.example.com"})
    void shouldServeItsOwnPagesAndTheConfiguredOrigin(String origin, String host) throws Exception {
        assertTrue(ask(OPERATION + "Origin: " + origin + "\r\n", host).startsWith("HTTP/1.1 200 "));
    }

    /** Who opens a page by the machine's name calls by it. */
    @Test
    void shouldServePagesOpenedByTheNameOfTheMachine() throws Exception {
        Path name = Path.of("/proc/sys/kernel/hostname");
        assumeTrue(Files.exists(name), "another system");
        for (String host : List.of(Files.readString(name).strip(), Files.readString(name).strip() + ".local")) {
            String answer = ask(OPERATION + "Origin: http://" + host + ":3000\r\n", host + ":3000");

            assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
            assertTrue(ask("GET /cluster/state.json HTTP/1.1\r\n", host + ":3000").startsWith("HTTP/1.1 200 "));
        }
    }

    /** A proxy that asks by another name says which one the page used. That helps no page whose own name leads here: it cannot say another origin. */
    @ParameterizedTest
    @CsvSource({"https://sfu.example.com, sfu.example.com, 200",
            "https://sfu.example.com, 'sfu.example.com, inner', 200",
            "https://sfu.example.com, evil.example, 403", "http://evil.example, evil.example, 403",
            "http://evil.example, localhost, 403", "http://203.0.113.1, sfu.example.com, 403"})
    void shouldKnowItsPagesBehindAProxy(String origin, String forwardedHost, int status) throws Exception {
        String answer = ask(OPERATION + "Origin: " + origin + "\r\nX-Forwarded-Host: " + forwardedHost + "\r\n",
                "127.0.0.1:3000");

        assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
    }

    /** By DNS rebinding a page may write every header but Origin and Host. */
    @Test
    void shouldNotBelieveAPageThatPretendsToBeAProxy() throws Exception {
        String answer = ask("GET /cluster/state.json HTTP/1.1\r\nX-Forwarded-Host: localhost\r\n", "evil.example:3000");

        assertTrue(answer.startsWith("HTTP/1.1 403 "), answer);
    }

    /** Backends say no origin, and whatever name they know the node by. */
    @ParameterizedTest
    @ValueSource(strings = {"backend.example", "sfu", "127.0.0.1:3000", "node-01.example.com"})
    void shouldServeBackendsUnderEveryName(String host) throws Exception {
        assertTrue(ask(OPERATION, host).startsWith("HTTP/1.1 200 "));
        assertTrue(ask("GET /metrics HTTP/1.1\r\n", host).startsWith("HTTP/1.1 200 "));
    }

    /** A page says no origin when it reads from where it believes to have come from. */
    @ParameterizedTest
    @CsvSource({"evil.example:3000, 403", "127.0.0.1.evil.example, 403", "127.0.0.1:3000, 200", "[::1]:3000, 200",
            "localhost, 200", "localhost.evil.example, 403", "node-01.example.com:3000, 200"})
    void shouldTellWhatIsOfPeopleOnlyUnderItsOwnNames(String host, int status) throws Exception {
        for (String path : List.of("/cluster/state.json", "/recordings/channels.json", "/recordings/files.json")) {
            String answer = ask("GET " + path + " HTTP/1.1\r\n", host);

            assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
            assertEquals(status == 403,
                    answer.contains("{\"error_type\":\"ForeignHost\",") && answer.contains("api_token"), answer);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/health", "/ready"})
    void shouldTellStrangersNoMoreThanALoadBalancerNeeds(String path) throws Exception {
        String known = ask("GET " + path + " HTTP/1.1\r\n", "127.0.0.1");
        String strange = ask("GET " + path + " HTTP/1.1\r\n", "evil.example");

        assertTrue(known.startsWith("HTTP/1.1 200 ") && known.contains("\"node_name\""), known);
        assertTrue(strange.startsWith("HTTP/1.1 200 "), strange);
        assertTrue(strange.endsWith("{\"status\":\"ready\",\"state\":\"ready\",\"mode\":\"normal\"}"), strange);
    }

    @Test
    void shouldNotShowForeignPagesWhoMayCall() throws Exception {
        String answer = ask("OPTIONS / HTTP/1.1\r\nOrigin: http://evil.example\r\n", "127.0.0.1");

        assertFalse(answer.toLowerCase(java.util.Locale.ROOT).contains("access-control-allow"), answer);
    }

    private static String ask(String head, String host) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), servers.apiPort)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(
                    (head + "Host: " + host + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
