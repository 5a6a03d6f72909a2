package starling.api.operation;

import static starling.api.operation.Operation.now;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.cluster.NodeControl;
import starling.cluster.members.AllMembers;
import starling.cluster.members.MembersActor;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.member.NotifyMetadata;
import starling.media.members.MemberSelection;

/** {@code metadata} of connections' notify events, for applications: only with {@code signaling_notify_metadata_ext}. */
record MetadataCalls(Owner owner, AllMembers members, NodeControl node) {
    private static final String METADATA = "metadata";
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String PUSH = "push";

    List<Operation> all() {
        Parameters.Parameter key = Ids.parameter(KEY);
        return List.of(
                change("PutSignalingNotifyMetadata", "PutMetadata",
                        List.of(new Parameters.Parameter(METADATA, Parameters.Type.OBJECT)),
                        body -> new NotifyMetadata.Put((ObjectNode) body.get(METADATA))),
                change("PutSignalingNotifyMetadataItem", "PutMetadataItem",
                        List.of(key, new Parameters.Parameter(VALUE, Parameters.Type.ANY)),
                        body -> new NotifyMetadata.PutItem(body.get(KEY).textValue(), body.get(VALUE))),
                change("DeleteSignalingNotifyMetadataItem", "DeleteMetadataItem", List.of(key),
                        body -> new NotifyMetadata.DeleteItem(body.get(KEY).textValue())),
                reading("Sora_20201124.GetSignalingNotifyMetadata", Ids.OF_CONNECTION,
                        this::get),
                reading("Sora_20201124.ListSignalingNotifyMetadata", Ids.OF_CHANNEL, this::list));
    }

    /** {@code null} if it has none. */
    private CompletionStage<JsonNode> get(ObjectNode parameters) {
        checkEnabled();
        ChannelId channel = Ids.channel(parameters);
        ConnectionId connection = Ids.connection(parameters);
        return owner.check(connection).thenApply(here -> node.notifyMetadata(channel, connection)
                .orElseThrow(() -> Ids.noConnection(parameters)).node());
    }

    private CompletionStage<JsonNode> list(ObjectNode parameters) {
        checkEnabled();
        ChannelId channel = Ids.channel(parameters);
        return owner.check(channel).thenCompose(here -> members.metadata(channel)).thenApply(all -> {
            ArrayNode array = JsonNodeFactory.instance.arrayNode(all.size());
            all.forEach(member -> array.addObject()
                    .put(Ids.CONNECTION_ID, member.connection().value())
                    .put("bundle_id", member.bundle().value())
                    .put(Ids.CLIENT_ID, member.client().value())
                    .set(METADATA, NotifyMetadata.read(member.metadata()).node()));
            return array;
        });
    }

    private void checkEnabled() {
        if (!node.notifyMetadataExt()) {
            throw new OperationException(OperationError.NOTIFY_METADATA_EXT_DISABLED,
                    "signaling_notify_metadata_ext = false (expected: true)");
        }
    }

    /**
     * Tells the channel if it is to be told, and answers with the new metadata.
     *
     * @param action what a push calls it
     */
    private Operation change(String name, String action, List<Parameters.Parameter> own,
            Function<ObjectNode, NotifyMetadata.Edit> edit) {
        List<Parameters.Parameter> all = new ArrayList<>(List.of(Ids.CHANNEL, Ids.CONNECTION));
        all.addAll(own);
        all.add(Parameters.Parameter.optional(PUSH, Parameters.Type.BOOLEAN));
        return Operation.changing("Sora_20201124." + name, new Parameters(all), body -> {
            checkEnabled();
            ChannelId channel = Ids.channel(body);
            ConnectionId connection = Ids.connection(body);
            Optional<String> push = body.path(PUSH).booleanValue()
                    ? Optional.of(push(action, own, body))
                    : Optional.empty();
            push.ifPresent(json -> ConnectionCalls.refuseIfTooLong(json, OperationError.PUSH_TOO_LARGE,
                    PUSH + ": a message of "));
            return owner.check(connection).thenCompose(here -> {
                MemberSelection told = node.isHidden(connection)
                        ? MemberSelection.of(channel, connection)
                        : MemberSelection.all(channel);
                JsonNode metadata = changed(node.editNotifyMetadata(channel, connection, edit.apply(body)), body)
                        .node();
                return push.isEmpty()
                        ? now(metadata)
                        : members.reach(to -> new MembersActor.Push(told, push.get(), to))
                                .thenApply(reached -> metadata);
            });
        });
    }

    private static JsonText changed(NotifyMetadata.Outcome outcome, ObjectNode parameters) {
        if (outcome instanceof NotifyMetadata.NoConnection) {
            throw Ids.noConnection(parameters);
        }
        if (outcome instanceof NotifyMetadata.NoObject) {
            throw new OperationException(OperationError.NOTIFY_METADATA_NOT_OBJECT,
                    "the connection's metadata has no items (expected: an object, see PutSignalingNotifyMetadata)");
        }
        if (outcome instanceof NotifyMetadata.TooLong tooLong) {
            throw new OperationException(OperationError.NOTIFY_METADATA_TOO_LARGE, "metadata of " + tooLong.chars()
                    + " characters (expected: <= " + NotifyMetadata.MAX_CHARS + ")");
        }
        if (outcome instanceof NotifyMetadata.Unreadable) {
            throw new OperationException(OperationError.NOTIFY_METADATA_TOO_LARGE, "metadata nobody could read"
                    + " (expected: names of at most 1000 characters, numbers of at most 100 digits, 64 levels)");
        }
        return ((NotifyMetadata.Done) outcome).metadata();
    }

    /** Everybody in the channel gets it, the connection itself included. */
    private static String push(String action, List<Parameters.Parameter> own, ObjectNode parameters) {
        ObjectNode data = JsonNodeFactory.instance.objectNode().put("action", action);
        data.set(Ids.CONNECTION_ID, parameters.get(Ids.CONNECTION_ID));
        own.forEach(member -> data.set(member.name(), parameters.get(member.name())));
        data.put("type", "signaling_notify_metadata_ext");
        return JsonText.of(JsonNodeFactory.instance.objectNode().put("type", "push").set("data", data)).toString();
    }
}
