package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.partition.FreePorts.freePort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.start.RunningProcess;
import starling.api.webhook.EventReceiver;

/** The whole node, from its configuration to its Close frames. One test, because a start takes seconds. */
class WholeNodeTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    Path dir;

    private EventReceiver backend;
    private RunningProcess node;
    private int signalingPort;
    private int apiPort;

    @BeforeEach
    void start() throws Exception {
        backend = new EventReceiver(body -> 200);
        signalingPort = freePort();
        apiPort = freePort();
        Path conf = Files.writeString(dir.resolve("sora.conf"), """
                node_name = node-01@127.0.0.1
                listen_address = 127.0.0.1
                signaling_port = %d
                api_port = %d
                media_loops = 1
                log_dir = %s
                data_dir = %s
                event_webhook_url = %s
                session_webhook_url = %s
                turn_fqdn = turn.example.com
                """.formatted(signalingPort, apiPort, dir.resolve("log"), dir.resolve("data"), backend.url(),
                backend.url()));
        node = new Main(new PrintStream(OutputStream.nullOutputStream()), new EventLoopNodeStart())
                .start("--config", conf.toString()).orElseThrow();
    }

    @AfterEach
    void stop() {
        node.stop();
        backend.close();
    }

    @Test
    void shouldServeSignalingAndTheApiUntilItEnds() throws Exception {
        IdleThreads.awaitQuiet(100);

        assertEquals("close 4490 INVALID-JSON", conversation("no JSON").next());
        assertTrue(conversation("{\"type\":\"connect\",\"role\":\"recvonly\"}").next()
                .startsWith("close 4490 INVALID-CONNECT channel_id"));
        new TestAgent(CLIENT, "ws://127.0.0.1:" + signalingPort + "/signaling").send("{'type':'connect'}")
                .next("close 4490 INVALID-CONNECT agents are turned off: set agents = true");
        Conversation binary = Conversation.open("127.0.0.1", signalingPort);
        binary.socket().sendBinary(ByteBuffer.wrap(new byte[10]), true);
        assertTrue(binary.next().startsWith("close 4490 "));

        Conversation client = conversation("{\"type\":\"connect\",\"role\":\"recvonly\",\"channel_id\":\"c\"}");
        JsonNode offer = new ObjectMapper().readTree(client.next());
        assertEquals("offer", offer.path("type").textValue());
        assertTrue(offer.path("sdp").textValue().startsWith("v=0\r\n"));
        assertTrue(offer.at("/config/iceServers/0/urls/0").textValue().startsWith("turn:turn.example.com:"));

        HttpResponse<String> nodes = CLIENT.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + apiPort + "/"))
                .header("x-sora-target", "Sora_20211215.ListClusterNodes").POST(HttpRequest.BodyPublishers.noBody())
                .build(), HttpResponse.BodyHandlers.ofString());
        JsonNode listed = new ObjectMapper().readTree(nodes.body());
        assertEquals(1, listed.size());
        assertEquals("node-01@127.0.0.1", listed.get(0).path("node_name").textValue());
        assertEquals(true, listed.get(0).path("connected").booleanValue());

        EventReceiver.Told begun = backend.next();
        assertEquals("session.created", begun.type());
        node.stop();
        assertEquals("close 1000 SERVER-SHUTDOWN", client.next());
        Map<String, JsonNode> told = new HashMap<>();
        for (int i = 0; i < 2; i++) {
            EventReceiver.Told next = backend.next();
            told.put(next.type(), next.body());
        }
        assertEquals(Set.of("connection.failed", "session.destroyed"), told.keySet());
        assertEquals(offer.path("connection_id"), told.get("connection.failed").path("connection_id"));
        assertEquals("SERVER-SHUTDOWN", told.get("connection.failed").at("/data/message").textValue());
        assertEquals(begun.body().path("session_id"), told.get("session.destroyed").path("session_id"));
        assertEquals(1, Files.readAllLines(dir.resolve("log/event_webhook.jsonl")).size());
        assertEquals(2, Files.readAllLines(dir.resolve("log/session_webhook.jsonl")).size());
    }

    private Conversation conversation(String first) throws Exception {
        return Conversation.begin("127.0.0.1", signalingPort, first);
    }
}
