package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What scripts read of a running node. */
class StatusCommandTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);

    private int status(int port, Optional<String> token) throws CommandException {
        return new StatusCommand(URI.create("http://127.0.0.1:" + port + "/"), token, out, 20_000).run("a@127.0.0.1");
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
    }

    /** Asks a node that tells strangers less than those who show the token. */
    private int statusOf(String status, String nodeName, Optional<String> token) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext("/health", exchange -> {
            String more = "Bearer secret".equals(exchange.getRequestHeaders().getFirst("authorization"))
                    ? ",'node_name':'" + nodeName + "','connections':12,'max_connections':5000,'channels':3"
                    : "";
            byte[] json = (status + more + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
            exchange.close();
        });
        server.start();
        try {
            return status(server.getAddress().getPort(), token);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldTellHowTheNodeIs() throws Exception {
        assertEquals(0, statusOf("{'status':'ready','state':'ready','mode':'block_new_session'", "a@127.0.0.1",
                Optional.of("secret")));

        assertEquals("""
                ready: yes
                state: ready
                mode: block_new_session
                connections: 12
                max_connections: 5000
                channels: 3
                """, printed());
    }

    @Test
    void shouldPrintTheNodesAdvice() throws Exception {
        statusOf("{'status':'not_ready','advice':'purge it'", "a@127.0.0.1", Optional.of("secret"));

        assertEquals(List.of("advice: purge it"), printed().lines().filter(line -> line.contains("purge")).toList());
    }

    @Test
    void shouldTellWhatStrangersHearWithoutTheToken() throws Exception {
        assertEquals(0,
                statusOf("{'status':'not_ready','state':'no_majority','mode':'normal','reason':'why'", "a@127.0.0.1",
                        Optional.empty()));

        assertEquals("""
                ready: no
                reason: why
                state: no_majority
                mode: normal
                connections: unknown (told with api_token)
                max_connections: unknown (told with api_token)
                channels: unknown (told with api_token)
                """, printed());
    }

    @Test
    void shouldNotTakeAnotherNodeForThisOne() {
        CommandException refusal = assertThrows(CommandException.class, () -> statusOf(
                "{'status':'ready','state':'ready','mode':'normal'", "b@127.0.0.1", Optional.of("secret")));

        assertEquals(StatusCommand.NO_ANSWER, refusal.exitCode());
        assertTrue(refusal.getMessage().contains(" is the API of b@127.0.0.1 (expected: a@127.0.0.1;"),
                refusal.getMessage());
        assertTrue(printed().startsWith("ready: unknown\nstate: unknown\n"), printed());
    }

    @Test
    void shouldNotTakeAnotherServerForANode() {
        CommandException refusal = assertThrows(CommandException.class,
                () -> statusOf("{'hello':'world'", "a@127.0.0.1", Optional.empty()));

        assertEquals(StatusCommand.NO_ANSWER, refusal.exitCode());
    }

    /** The kernel takes connections for a process that stands. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveUpSoonIfNobodyAnswers(boolean listens) throws IOException {
        ServerSocket socket = new ServerSocket(0, 1, LOOPBACK);
        if (!listens) {
            socket.close();
        }
        try (socket) {
            CommandException refusal = assertTimeoutPreemptively(
                    Duration.ofSeconds(30), () -> assertThrows(CommandException.class,
                            () -> new StatusCommand(URI.create("http://127.0.0.1:" + socket.getLocalPort()),
                                    Optional.empty(), out, 50).run("a@127.0.0.1")));

            assertEquals(StatusCommand.NO_ANSWER, refusal.exitCode());
            assertTrue(refusal.getMessage().contains(" does not answer (expected: "), refusal.getMessage());
            assertTrue(printed().startsWith("ready: unknown\n"), printed());
        }
    }
}
