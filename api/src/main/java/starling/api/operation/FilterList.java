package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import starling.cluster.members.AllMembers;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilter;
import starling.core.member.ForwardingFilters;
import starling.media.features.filters.FilterPage;

/** The forwarding filters of a channel and of its connections, and what they keep back. */
record FilterList(Owner owner, AllMembers members) {
    private static final String BLOCKED = "blocked";

    Operation operation() {
        return Operation.reading("Sora_20230628.ListForwardingFilters",
                Parameters.of(Ids.CHANNEL, Parameters.Parameter.optional(BLOCKED, Parameters.Type.BOOLEAN)), body -> {
                    ChannelId channel = Ids.channel(body);
                    boolean blocked = body.path(BLOCKED).asBoolean(false);
                    return owner.check(channel).thenCompose(here -> members.filters(channel, blocked))
                            .thenApply(listed -> json(listed, blocked));
                });
    }

    private static JsonNode json(FilterPage listed, boolean withBlocked) {
        List<ForwardingFilter> common = FilterReader.parse(listed.channel()).orElse(ForwardingFilters.NONE).filters();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        common.stream().findFirst()
                .ifPresent(first -> json.set("channel_forwarding_filter", first.json()));
        ArrayNode ofChannel = json.putArray("channel_forwarding_filters");
        common.forEach(filter -> ofChannel.add(filter.json()));
        ArrayNode ofConnections = json.putArray("connection_forwarding_filters");
        for (FilterPage.Receiver receiver : listed.receivers()) {
            FilterReader.parse(receiver.filters()).orElse(ForwardingFilters.NONE).filters()
                    .forEach(filter -> ofConnections.addObject()
                            .put(Ids.CONNECTION_ID, receiver.connection().value()).setAll(filter.json()));
        }
        if (withBlocked) {
            ArrayNode blocked = json.putArray(BLOCKED);
            for (FilterPage.Receiver receiver : listed.receivers()) {
                add(blocked, receiver.connection(), MediaKind.AUDIO, receiver.blockedAudio());
                add(blocked, receiver.connection(), MediaKind.VIDEO, receiver.blockedVideo());
            }
        }
        return json;
    }

    private static void add(ArrayNode blocked, ConnectionId receiver, MediaKind kind, List<ConnectionId> sources) {
        if (!sources.isEmpty()) {
            ArrayNode list = blocked.addObject().put("destination_connection_id", receiver.value())
                    .put("kind", kind.text()).putArray("source_connection_id_list");
            sources.forEach(source -> list.add(source.value()));
        }
    }
}
