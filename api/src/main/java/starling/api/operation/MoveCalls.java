package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.ChannelOperations;
import starling.cluster.move.MoveTally;
import starling.cluster.move.MovedChannel;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeName;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.members.MemberSelection;

/** Moves the connections of a channel to a node while people talk, for {@code scripts/starling move}. Any node can answer. */
record MoveCalls(ChannelOperations channels) {
    private static final String NODE_NAME = "node_name";

    Operation operation() {
        return Operation.changing("Starling_20261225.MoveChannel", Parameters.of(Ids.CHANNEL, Ids.parameter(NODE_NAME),
                Parameters.Parameter.optional(Ids.CONNECTION_ID, Parameters.Type.STRING)), this::move).slow();
    }

    private CompletionStage<JsonNode> move(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        Optional<ConnectionId> connection = Ids.optionalConnection(Ids.CONNECTION_ID, parameters);
        String node = parameters.get(NODE_NAME).textValue();
        if (NodeName.parse(node).isEmpty()) {
            throw new ClusterException(ClusterError.INVALID_NODE_NAME,
                    NODE_NAME + ": " + Ids.shown(node) + " (expected: name@address, as ListClusterNodes tells it)");
        }
        MemberSelection selection = connection.map(id -> MemberSelection.of(channel, id))
                .orElseGet(() -> MemberSelection.all(channel));
        return channels.move(selection, node).thenApply(found -> describe(channel, node, found.orElseThrow(
                () -> connection.isPresent()
                        ? Ids.noConnection(parameters)
                        : new OperationException(OperationError.CHANNEL_NOT_FOUND, Ids.CHANNEL_ID + ": "
                                + Ids.shown(channel.value())
                                + " (expected: a channel with connections, as ListConnections tells them)"))));
    }

    private static JsonNode describe(ChannelId channel, String node, MovedChannel moved) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put(Ids.CHANNEL_ID, channel.value())
                .put(NODE_NAME, node).put("moved", moved.tally().moved()).put("already_there", moved.there())
                .put("stayed", moved.tally().countUnmoved());
        putReasons(moved.tally(), json);
        moved.silent().forEach(json.putArray("silent_nodes")::add);
        return json;
    }

    /** Why connections did not move, the most frequent reason first. */
    static void putReasons(MoveTally tally, ObjectNode json) {
        ArrayNode reasons = json.putArray("reasons");
        tally.unmoved().entrySet().stream().sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .forEach(reason -> reasons.addObject().put("reason", reason.getKey()).put("connections",
                        reason.getValue()));
    }
}
