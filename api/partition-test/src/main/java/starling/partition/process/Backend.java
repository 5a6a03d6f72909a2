package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Scenario;

/** The application of the system test: it admits the clients of one run and records their webhooks. */
@NullMarked
final class Backend implements HttpHandler {
    static final InetSocketAddress ADDRESS = new InetSocketAddress(NodeFiles.NETWORK + 254, 8080);
    static final String URL = "http://" + ADDRESS.getHostString() + ":" + ADDRESS.getPort() + "/";
    /** The outbox's third retry comes after it. */
    private static final long FAILURE_MILLIS = 6_000;

    private final NamespaceCluster cluster;
    private final Scenario scenario;
    private final History history;
    private volatile long failsUntil;

    Backend(NamespaceCluster cluster, Scenario scenario, History history) {
        this.cluster = cluster;
        this.scenario = scenario;
        this.history = history;
    }

    void fail() {
        failsUntil = history.now() + FAILURE_MILLIS;
        history.note(history.now(), "", "the backend answers 503 until " + failsUntil + " ms");
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode body = ClusterProbe.JSON.readTree(exchange.getRequestBody().readAllBytes());
            boolean fails = history.now() < failsUntil;
            ObjectNode answer = ClusterProbe.JSON.createObjectNode();
            scenario.channels().stream().filter(channel -> channel.id().equals(body.path("channel_id").asText()))
                    .forEach(channel -> answer(channel, body, fails, answer));
            byte[] bytes = ClusterProbe.JSON.writeValueAsBytes(answer);
            exchange.sendResponseHeaders(fails ? 503 : 200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private void answer(Scenario.Channel channel, JsonNode body, boolean fails, ObjectNode answer) {
        String type = body.path("type").asText();
        if (type.isEmpty()) {
            Client client = history.clients.get(body.at("/metadata/access_token").asInt());
            client.connectionId = body.path("connection_id").asText();
            answer.put("allowed", true).put("client_id", client.name);
            if (!client.forbiddenNodes.isEmpty()) {
                IntStream.rangeClosed(1, cluster.nodes()).filter(node -> !client.forbiddenNodes.contains(node))
                        .mapToObj(node -> cluster.file(node).region()).distinct()
                        .forEach(answer.putArray("starling_regions")::add);
            }
            return;
        }
        if (type.equals("session.created") && channel.story().isLimited()) {
            answer.put("trial_max_connections", Scenario.FIRST_CLIENTS);
        }
        // Nodes do not retry the end of a session, so the attempt counts.
        boolean counts = !fails || type.equals("session.destroyed") || type.equals("session.vanished");
        History.Webhook webhook = new History.Webhook(history.at(Instant.parse(body.path("timestamp").asText())), body);
        if (counts && !type.endsWith(".updated") && history.webhooks.putIfAbsent(webhook.text("id"), webhook) == null) {
            history.note(webhook.at(), channel.id(), "webhook " + webhook + ": "
                    + webhook.text(body.has("connection_id") ? "connection_id" : "session_id"));
        }
    }
}
