package starling.api.operation;

import static starling.api.operation.Operation.now;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.NodeControl;
import starling.cluster.members.AllMembers;
import starling.core.id.ChannelId;
import starling.core.member.Notify;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ListedConnection;

/** What clients have told of themselves last. */
record RtcStatsCalls(Owner owner, AllMembers members, NodeControl node) {
    private static final String LOCAL = "local";

    List<Operation> all() {
        return List.of(
                reading("Sora_20211215.ListRtcStats",
                        Parameters.of(Parameters.Parameter.optional(LOCAL, Parameters.Type.BOOLEAN)), this::list)
                        .perNode(),
                reading("Sora_20211215.ListChannelRtcStats", Ids.OF_CHANNEL, this::listChannel),
                reading("Sora_20211215.GetRtcStats", Ids.OF_CONNECTION, body -> owner.connection(body)
                        .thenApply(connection -> describe(connection, node.rtcStats(connection)))));
    }

    /** Those of the called node if nothing else is said. */
    private CompletionStage<JsonNode> list(ObjectNode parameters) {
        return parameters.path(LOCAL).asBoolean(true)
                ? now(array(node.rtcStats()))
                : members.rtcStats(Optional.empty()).thenApply(RtcStatsCalls::array);
    }

    private CompletionStage<JsonNode> listChannel(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        return owner.check(channel).thenCompose(here -> members.rtcStats(Optional.of(channel)))
                .thenApply(RtcStatsCalls::array);
    }

    private static ArrayNode array(List<ConnectionRtcStats> all) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode(all.size());
        all.forEach(each -> array.add(describe(each.connection(), Optional.of(each))));
        return array;
    }

    /** @param told empty: the client has told nothing yet */
    private static ObjectNode describe(ListedConnection connection, Optional<ConnectionRtcStats> told) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        told.ifPresent(stats -> json.put("timestamp", Notify.timestamp(stats.at())));
        json.put(Ids.CHANNEL_ID, connection.channel().value())
                .put("group_id", connection.session().value())
                .put(Ids.SESSION_ID, connection.session().value())
                .put(Ids.CLIENT_ID, connection.client().value())
                .put("bundle_id", connection.bundle().value())
                .put(Ids.CONNECTION_ID, connection.connection().value());
        connection.putName(json);
        json.putRawValue("stats", new RawValue(told.map(stats -> stats.stats().text()).orElse("[]")));
        return json;
    }
}
