package starling.api;

import starling.media.features.state.ChannelState;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.typesafe.config.ConfigFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls over HTTP that reach the wrong one of two whole nodes: a client that follows 307 notices nothing. */
@Tag("slow")
class ApiAcrossNodesTest {
    private static final HttpClient PLAIN = HttpClient.newHttpClient();
    private static final HttpClient FOLLOWING = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.ALWAYS)
            .build();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LIMIT = "starling.member-call-limit";

    /** What any node can answer for all. */
    private static final Set<String> ANYWHERE = Set.of("Starling_20261222.GetDiagnosis",
            "Starling_20261225.MoveChannel", "Starling_20261226.Mute", "Starling_20261226.Unmute",
            "Starling_20261226.SetRights", "Starling_20261226.ResetRights", "Starling_20261226.RemoveClient",
            "Starling_20261226.LockChannel", "Starling_20261226.GetModeration", "Starling_20261227.SetChannelState",
            "Starling_20261227.GetChannelState", "Starling_20261227.SetWaitingRoom", "Starling_20261227.GetWaitingRoom",
            "Starling_20261227.AdmitGuests", "Starling_20261227.RefuseGuests", "Starling_20261227.TransferClient",
            "Starling_20270101.StartJob", "Starling_20270101.CreateVideoLinks");

    @TempDir
    private static Path dir;
    private static TestCluster cluster;
    private static int port;

    /** With as much time for the other node's answers as a busy machine needs. */
    @BeforeAll
    static void startNodes() throws Exception {
        System.setProperty(LIMIT, "30s");
        ConfigFactory.invalidateCaches();
        cluster = new TestCluster(dir, 2, "cluster_affinity = false\nsignaling_notify_metadata_ext = true\n");
        port = cluster.signalingPort;
    }

    @AfterAll
    static void stopNodes() {
        System.clearProperty(LIMIT);
        ConfigFactory.invalidateCaches();
        cluster.close();
    }

    @Test
    void shouldAnswer307AndServeWhoeverFollows() throws Exception {
        Conversation client = connect(1, "alone");
        String id = client.offer().path("connection_id").textValue();
        String push = "{\"channel_id\":\"alone\",\"connection_id\":\"" + id + "\",\"data\":{\"n\":%d}}";

        for (String target : List.of("Sora_20160711.PushChannel", "Sora_20160711.PushConnection")) {
            HttpResponse<String> redirect = call(PLAIN, 2, target, push.formatted(0));
            assertEquals(307, redirect.statusCode());
            assertEquals("", redirect.body());
            assertEquals(Optional.of("http://127.0.0.1:" + (port + 1) + "/"),
                    redirect.headers().firstValue("location"));
        }
        assertEquals("{\"type\":\"push\",\"data\":{\"n\":1}}",
                call(FOLLOWING, 2, "Sora_20160711.PushChannel", push.formatted(1)).body());
        call(FOLLOWING, 2, "Sora_20160711.PushConnection", push.formatted(2));
        assertEquals("{\"type\":\"push\",\"data\":{\"n\":1}}", client.next());
        assertEquals("{\"type\":\"push\",\"data\":{\"n\":2}}", client.next());

        assertEquals(200, call(FOLLOWING, 2, "Sora_20151104.DisconnectConnection",
                "{\"channel_id\":\"alone\",\"connection_id\":\"" + id + "\"}").statusCode());
        assertEquals("close 1000 DISCONNECTED-API", client.next());
    }

    @Test
    void shouldSetTheChannelStateOnAnyNodeAndSayWhatIsWrong() throws Exception {
        assertEquals("ChannelNotFound", setState(1, "{}").path("error_type").asText());
        Conversation client = connect(1, "state");
        client.offer();
        String get = "Starling_20261227.GetChannelState";
        String channel = "{\"channel_id\":\"state\"";
        assertEquals(channel + ",\"version\":0,\"state\":{}}", call(PLAIN, 2, get, channel + "}").body());

        assertEquals(1, setState(2, "{\"zoom\": 1.50},\"if_version\":0").path("version").intValue());
        assertEquals("ChannelStateVersionMismatch", setState(1, "{},\"if_version\":0").path("error_type").asText());
        assertEquals("InvalidJSON", setState(1, "[1]").path("error_type").asText());
        String largest = "{\"a\":\"" + "\u00e9".repeat((ChannelState.MAX_BYTES - 8) / 2) + "%s\"}";
        assertEquals("ChannelStateTooLarge", setState(1, largest.replace("%s", "x")).path("error_type").asText());
        assertEquals(channel + ",\"version\":1,\"state\":{\"zoom\":1.50}}", call(PLAIN, 1, get, channel + "}").body());
        assertEquals(2, setState(1, largest.replace("%s", "")).path("version").intValue());
        // The API must refuse what it cannot pass on, rather than answer and change nothing.
        assertEquals("ChannelStateTooLarge",
                setState(1, "{\"a\":1." + "1".repeat(97) + "e-6}").path("error_type").asText());
        for (int depth : List.of(20, 31, 32, 63, 64, 200, 1500)) {
            String deep = "{\"a\":" + "[".repeat(depth) + "]".repeat(depth) + "}";
            JsonNode answer = setState(1, deep);
            assertTrue(answer.path("state").toString().equals(deep)
                    || answer.path("error_type").asText().equals("InvalidJSON"), depth + ": " + answer);
        }
        call(FOLLOWING, 1, "Sora_20151104.DisconnectChannel", channel + "}");
    }

    private static JsonNode setState(int node, String state) throws Exception {
        return JSON.readTree(call(PLAIN, node, "Starling_20261227.SetChannelState",
                "{\"channel_id\":\"state\",\"state\":" + state + "}").body());
    }

    /** Every operation there is that names a channel, about a connection of the other node. */
    @Test
    void shouldRedirectWhateverIsAboutAnotherNodesChannel() throws Exception {
        Conversation client = connect(1, "far");
        Map<String, String> known = Map.of("channel_id", "far", "connection_id",
                client.offer().path("connection_id").textValue(), "client_id",
                client.offer().path("client_id").textValue(),
                "session_id", client.offer().path("session_id").textValue());
        JsonNode paths = JSON.readTree(PLAIN.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.2:" + (port + 1) + "/openapi.json")).build(),
                HttpResponse.BodyHandlers.ofString()).body()).path("paths");
        List<String> redirected = new ArrayList<>();
        for (JsonNode path : paths) {
            String target = path.at("/post/operationId").textValue();
            JsonNode schema = path.at("/post/requestBody/content/application~1json/schema");
            if (!schema.path("properties").has("channel_id") || ANYWHERE.contains(target)) {
                continue;
            }
            ObjectNode body = JSON.createObjectNode();
            schema.path("required").forEach(name -> body.set(name.textValue(),
                    value(name.textValue(), schema.path("properties").path(name.textValue()), known)));
            if (body.isEmpty()) {
                continue; // without a channel it is about the node that is asked
            }
            HttpResponse<String> answer = call(PLAIN, 2, target, body.toString());

            assertEquals("307 ", answer.statusCode() + " " + answer.body(), target + " " + body);
            assertEquals(Optional.of("http://127.0.0.1:" + (port + 1) + "/"),
                    answer.headers().firstValue("location"), target);
            redirected.add(target);
        }
        assertTrue(redirected.size() >= 20, redirected.toString());
        assertEquals(200,
                call(FOLLOWING, 2, "Sora_20151104.DisconnectChannel", "{\"channel_id\":\"far\"}").statusCode());
        assertEquals("close 1000 DISCONNECTED-API", client.next());
    }

    /** Of the right type; ids are those of the client. */
    private static JsonNode value(String name, JsonNode type, Map<String, String> known) {
        if (type.has("enum")) {
            return type.path("enum").path(0);
        }
        String id = known.getOrDefault(name, name.endsWith("connection_id") ? known.get("connection_id") : "text");
        return switch (type.path("type").asText()) {
            case "object" -> JSON.createObjectNode();
            case "array" -> JSON.createArrayNode();
            case "boolean" -> BooleanNode.TRUE;
            case "integer" -> IntNode.valueOf(1);
            default -> TextNode.valueOf(id);
        };
    }

    @Test
    void shouldReachMembersOfAChannelOnBothNodes() throws Exception {
        Conversation one = connect(1, "both");
        Conversation two = connect(2, "both");

        assertEquals(200, call(PLAIN, 2, "Sora_20160711.PushChannel", "{\"channel_id\":\"both\",\"data\":{\"n\":3}}")
                .statusCode());
        assertEquals("{\"type\":\"push\",\"data\":{\"n\":3}}", one.next());
        assertEquals("{\"type\":\"push\",\"data\":{\"n\":3}}", two.next());

        assertEquals(200, call(PLAIN, 1, "Sora_20230628.TerminateSession", "{\"channel_id\":\"both\",\"session_id\":\""
                + one.offer().path("session_id").textValue() + "\"}").statusCode());
        assertEquals("close 1000 DISCONNECTED-API", one.next());
        assertEquals("close 1000 DISCONNECTED-API", two.next());
    }

    /** Packets come by the node that is asked. This client has none yet. */
    @Test
    void shouldRedirectNobodyWhoWantsACapture() throws Exception {
        Conversation client = connect(1, "captured");
        String id = client.offer().path("connection_id").textValue();

        HttpResponse<String> answer = call(PLAIN, 2, "Starling_20261222.StartCapture",
                "{\"connection_id\":\"" + id + "\"}");

        assertEquals("400 ConnectionNotFound",
                answer.statusCode() + " " + JSON.readTree(answer.body()).path("error_type").textValue());
    }

    private static HttpResponse<String> call(HttpClient client, int node, String target, String body)
            throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0." + node + ":" + (port + 1) + "/"))
                .header("x-sora-target", target).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** A member that has its offer and says nothing more. */
    private static Conversation connect(int node, String channel) throws Exception {
        Conversation conversation = Conversation.begin("127.0.0." + node, port,
                "{\"type\":\"connect\",\"role\":\"recvonly\",\"channel_id\":\"" + channel + "\"}");
        conversation.offer();
        return conversation;
    }
}
