package starling.api.operation;

import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import starling.api.stats.HistoryJson;
import starling.cluster.members.AllMembers;
import starling.cluster.members.MembersActor;
import starling.core.health.ChannelJudge;
import starling.core.health.Diagnosis;
import starling.core.health.Participant;
import starling.core.health.RelayLoss;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.Notify;
import starling.media.members.Examined;
import starling.media.members.ExaminedChannel;
import starling.media.members.ListedConnection;

/** Whose picture is frozen, since when, and whose fault it is. Any node can answer. */
record DiagnosisCalls(AllMembers members, InstantSource clock) {
    private static final String AT = "at";

    List<Operation> all() {
        return List.of(reading("Starling_20261222.GetDiagnosis",
                Parameters.of(Ids.CHANNEL,
                        Parameters.Parameter.optional(Ids.CONNECTION_ID, Parameters.Type.STRING),
                        Parameters.Parameter.optional(AT, Parameters.Type.STRING)),
                this::diagnose),
                reading("Starling_20261222.GetHistory", Parameters.of(Ids.CONNECTION), this::history));
    }

    private CompletionStage<JsonNode> history(ObjectNode parameters) {
        ConnectionId connection = Ids.anywhere(parameters);
        return members
                .ask(MembersActor.History.class, connection, to -> new MembersActor.AskHistory(connection, to),
                        answer -> answer.history().line().isEmpty())
                .thenApply(answer -> {
                    if (answer.history().line().isEmpty()) {
                        throw Ids.nowhere(parameters);
                    }
                    return HistoryJson.of(connection, answer.history(), clock.instant());
                });
    }

    private CompletionStage<JsonNode> diagnose(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        Optional<ConnectionId> connection = Ids.optionalConnection(Ids.CONNECTION_ID, parameters);
        Instant now = clock.instant();
        Instant at = at(parameters, now);
        return members.examine(channel, (int) Math.min(Integer.MAX_VALUE, Duration.between(at, now).toSeconds()))
                .thenApply(nodes -> describe(channel, connection, at, nodes));
    }

    private static Instant at(ObjectNode parameters, Instant now) {
        if (!parameters.has(AT)) {
            return now;
        }
        String text = parameters.get(AT).textValue();
        try {
            Instant at = Instant.parse(text);
            if (!at.isAfter(now)) {
                return at;
            }
        } catch (DateTimeParseException e) {
            // told below, with the future
        }
        throw new OperationException(OperationError.INVALID_TIME,
                AT + ": " + text + " (expected: a time in the past, as " + Notify.timestamp(now) + ")");
    }

    private static ObjectNode describe(ChannelId channel, Optional<ConnectionId> connection, Instant at,
            Map<String, Optional<ExaminedChannel>> nodes) {
        Map<ConnectionId, Participant> participants = new LinkedHashMap<>();
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("timestamp", Notify.timestamp(at))
                .put(Ids.CHANNEL_ID, channel.value());
        Map<String, List<RelayLoss>> relay = new TreeMap<>();
        int unlisted = 0;
        ArrayNode silent = json.putArray("silent_nodes");
        Map<ConnectionId, ObjectNode> connections = new LinkedHashMap<>();
        for (Map.Entry<String, Optional<ExaminedChannel>> node : nodes.entrySet()) {
            if (node.getValue().isEmpty()) {
                silent.add(node.getKey());
                continue;
            }
            relay.put(node.getKey(), node.getValue().get().relay());
            unlisted += node.getValue().get().members() - node.getValue().get().listed().size();
            for (Examined one : node.getValue().get().listed()) {
                ListedConnection who = one.connection();
                Participant participant = new Participant(who.connection(), who.name(), node.getKey(),
                        who.role().receives(), node.getValue().get().findingsOf(one));
                // One that moves, or has moved since, is known on two nodes: that one counts which has more to tell.
                Participant known = participants.get(who.connection());
                if (known != null && known.findings().size() >= participant.findings().size()) {
                    continue;
                }
                participants.put(who.connection(), participant);
                connections.put(who.connection(), describe(participant).put("client_id", who.client().value())
                        .put("role", who.role().text()).put("node_name", node.getKey()));
            }
        }
        json.put("members", participants.size() + unlisted);
        ArrayNode findings = json.putArray("findings");
        ChannelJudge.judge(List.copyOf(participants.values()), unlisted, relay).stream()
                .filter(diagnosis -> concerns(diagnosis, connection))
                .forEach(diagnosis -> findings.add(describe(diagnosis)));
        json.putArray("connections").addAll(connections.values());
        return json;
    }

    private static boolean concerns(Diagnosis diagnosis, Optional<ConnectionId> connection) {
        return connection.isEmpty()
                || diagnosis.culprit().stream().map(Participant::connection).anyMatch(connection.get()::equals)
                || diagnosis.affected().stream().map(Participant::connection).anyMatch(connection.get()::equals);
    }

    private static ObjectNode describe(Diagnosis diagnosis) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("kind", diagnosis.trouble().text())
                .put("text", diagnosis.text()).put("since", Notify.timestamp(diagnosis.since()));
        diagnosis.culprit().ifPresent(culprit -> json.setAll(describe(culprit)));
        json.put("node_name", diagnosis.node());
        if (diagnosis.isUsual()) {
            json.put("usual", true);
        }
        ObjectNode figures = json.putObject("figures");
        new TreeMap<>(diagnosis.figures()).forEach(figures::put);
        ArrayNode affected = json.putArray("affected");
        diagnosis.affected().forEach(one -> affected.add(describe(one)));
        return json;
    }

    private static ObjectNode describe(Participant one) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put(Ids.CONNECTION_ID, one.connection().value());
        return one.name().isEmpty() ? json : json.put("name", one.name());
    }
}
