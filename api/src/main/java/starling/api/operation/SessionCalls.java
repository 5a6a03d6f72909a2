package starling.api.operation;

import static starling.api.operation.Operation.changing;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import starling.api.webhook.SessionMetadata;
import starling.cluster.members.AllMembers;
import starling.cluster.members.TakeoverPendingException;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.member.Notify;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;

/** Sessions with their present connections, and the channels that they are in. */
record SessionCalls(Owner owner, AllMembers members) {
    private static final String GROUP_ID = "group_id";

    List<Operation> all() {
        Parameters session = Parameters.of(Ids.CHANNEL, Ids.SESSION);
        return List.of(reading("Sora_20201013.ListChannels", Parameters.NONE, body -> channels()),
                reading("Sora_20231220.ListSessions",
                        Parameters.of(Parameters.Parameter.optional(GROUP_ID, Parameters.Type.STRING)), this::list),
                reading("Sora_20231220.GetSession", session, this::get),
                changing("Sora_20230628.TerminateSession", session, this::terminate));
    }

    /** Those of the whole cluster in which somebody is. */
    private CompletionStage<JsonNode> channels() {
        return members.sessions(Optional.empty()).thenApply(sessions -> {
            Map<ChannelId, Boolean> spotlights = new LinkedHashMap<>();
            sessions.stream().filter(session -> session.connections() > 0)
                    .forEach(session -> spotlights.merge(session.channel(), session.spotlight(), Boolean::logicalOr));
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            spotlights.forEach((channel, spotlight) -> array.addObject()
                    .put(Ids.CHANNEL_ID, channel.value())
                    .put("multistream", true)
                    .put("spotlight", spotlight));
            return array;
        });
    }

    private CompletionStage<JsonNode> list(ObjectNode parameters) {
        Optional<String> group = Optional.ofNullable(parameters.get(GROUP_ID)).map(JsonNode::textValue)
                .filter(text -> !text.isEmpty());
        return members.sessions(Optional.empty()).thenCombine(members.connections(Optional.empty()),
                (sessions, connections) -> {
                    Map<SessionId, List<ListedConnection>> bySession = connections.stream()
                            .collect(Collectors.groupingBy(ListedConnection::session));
                    ArrayNode array = JsonNodeFactory.instance.arrayNode();
                    sessions.stream().filter(s -> group.filter(id -> !id.equals(s.session().value())).isEmpty())
                            .forEach(s -> array.add(describe(s, bySession.getOrDefault(s.session(), List.of()))));
                    return array;
                });
    }

    private CompletionStage<JsonNode> get(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        SessionId wanted = Ids.session(parameters);
        return owner.check(channel).thenCompose(here -> members.sessions(Optional.of(channel))
                .thenCombine(members.connections(Optional.of(channel)), (sessions, connections) -> describe(
                        sessions.stream().filter(s -> s.session().equals(wanted)).findFirst()
                                .orElseThrow(() -> Ids.noSession(parameters)),
                        connections)));
    }

    /** Ends a session at once, and all its connections with it; answers with the two ids. */
    private CompletionStage<JsonNode> terminate(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        SessionId session = Ids.session(parameters);
        return TakeoverPendingException
                .recover(owner.check(channel), () -> CompletableFuture.<Void>completedStage(null))
                .thenCompose(here -> members.terminate(channel, session))
                .thenApply(reached -> {
                    if (!reached.found()) {
                        throw Ids.noSession(parameters);
                    }
                    return JsonNodeFactory.instance.objectNode().put(Ids.CHANNEL_ID, channel.value())
                            .put(Ids.SESSION_ID, session.value());
                });
    }

    /** @param connections among them those of the session */
    private static ObjectNode describe(ListedSession session, List<ListedConnection> connections) {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put(Ids.CHANNEL_ID, session.channel().value())
                .put(Ids.SESSION_ID, session.session().value())
                .put(GROUP_ID, session.session().value())
                .put("spotlight", session.spotlight())
                .put("created_time", session.created().getEpochSecond())
                .put("created_timestamp", Notify.timestamp(session.created()))
                .put("total_connections", session.total())
                .put("max_connections", session.peak());
        SessionMetadata.put(json, session.metadata());
        ArrayNode array = json.putArray("connections");
        connections.stream().filter(connection -> connection.session().equals(session.session()))
                .forEach(connection -> array.add(ConnectionJson.describe(connection)));
        return json;
    }
}
