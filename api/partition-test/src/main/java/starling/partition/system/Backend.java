package starling.partition.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** The application of the system test: it admits the clients of one run and records their webhooks. */
@NullMarked
public final class Backend {
    /** The outbox's third retry comes after it. */
    private static final long FAILURE_MILLIS = 6_000;

    private final Testbed cluster;
    private final Scenario scenario;
    private final History history;
    private volatile long failsUntil;

    Backend(Testbed cluster, Scenario scenario) {
        this.cluster = cluster;
        this.scenario = scenario;
        this.history = cluster.history();
    }

    void fail() {
        failsUntil = history.now() + FAILURE_MILLIS;
        history.note(history.now(), "", "the backend answers 503 until " + failsUntil + " ms");
    }

    /** Answers a webhook of any kind. */
    public Testbed.Answer answer(JsonNode body) {
        boolean fails = history.now() < failsUntil;
        ObjectNode answer = Testbed.JSON.createObjectNode();
        scenario.channels().stream().filter(channel -> channel.id().equals(body.path("channel_id").asText()))
                .forEach(channel -> answer(channel, body, fails, answer));
        return new Testbed.Answer(fails ? 503 : 200, answer.toString());
    }

    private void answer(Scenario.Channel channel, JsonNode body, boolean fails, ObjectNode answer) {
        String type = body.path("type").asText();
        if (type.isEmpty()) {
            Client client = history.clients.get(body.at("/metadata/access_token").asInt());
            client.connectionId = body.path("connection_id").asText();
            answer.put("allowed", true).put("client_id", client.name);
            if (channel.story().tellsToWait() && client.name.equals(Command.LATE_JOINER)) {
                answer.putObject("starling_rights").put("waiting_room", true);
            }
            if (!client.forbiddenNodes.isEmpty()) {
                cluster.nodes().filter(node -> !client.forbiddenNodes.contains(node))
                        .mapToObj(cluster::region).distinct()
                        .forEach(answer.putArray("starling_regions")::add);
            }
            return;
        }
        if (type.equals("session.created") && channel.story().isLimited()) {
            answer.put("trial_max_connections", Scenario.FIRST_CLIENTS);
        }
        // Nodes do not retry the end of a session, so the attempt counts.
        boolean counts = !fails || type.equals("session.destroyed") || type.equals("session.vanished");
        History.Webhook webhook = new History.Webhook(history.at(Instant.parse(body.path("timestamp").asText())
                .minus(cluster.clockOffset(Testbed.numberOf(body.path("node_name").asText())))), body);
        if (counts && !type.endsWith(".updated") && history.webhooks.putIfAbsent(webhook.text("id"), webhook) == null) {
            history.note(webhook.at(), channel.id(), "webhook " + webhook + ": "
                    + webhook.text(body.has("connection_id") ? "connection_id" : "session_id"));
        }
    }
}
