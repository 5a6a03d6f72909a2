package starling.api.operation;

import static starling.api.operation.Operation.changing;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.cluster.members.AllMembers;
import starling.cluster.members.MembersActor;
import starling.cluster.members.TakeoverPendingException;
import starling.core.id.ChannelId;
import starling.core.json.JsonText;
import starling.media.members.ListedConnection;
import starling.media.members.MemberSelection;

/** Lists connections, sends them messages and ends them, wherever in the cluster they are. */
record ConnectionCalls(Owner owner, AllMembers members) {
    private static final String REASON = "reason";
    private static final String DATA = "data";

    List<Operation> all() {
        return List.of(
                reading("Sora_20201013.ListConnections", Parameters.NONE, body -> list(ConnectionJson::describe)),
                reading("Sora_20201013.ListChannelConnections", Ids.OF_CHANNEL,
                        body -> list(body, ConnectionJson::describe)),
                reading("Sora_20151104.ListAllConnections", Parameters.NONE,
                        body -> list(ConnectionJson::describeShortly)),
                reading("Sora_20151104.ListChannelClients", Ids.OF_CHANNEL,
                        body -> list(body, ConnectionJson::describeShortly)),
                disconnect("Sora_20151104.DisconnectChannel", Selector.CHANNEL),
                disconnect("Sora_20151104.DisconnectClient", Selector.CLIENT),
                disconnect("Sora_20151104.DisconnectConnection", Selector.CONNECTION),
                disconnect("Sora_20201120.DisconnectChannelByRole", Selector.ROLE),
                push("Sora_20160711.PushChannel", Selector.CHANNEL),
                push("Sora_20160711.PushClient", Selector.CLIENT),
                push("Sora_20160711.PushConnection", Selector.CONNECTION),
                push("Sora_20201120.PushChannelByRole", Selector.ROLE));
    }

    private CompletionStage<JsonNode> list(Function<ListedConnection, ObjectNode> item) {
        return members.connections(Optional.empty()).thenApply(all -> array(all, item));
    }

    private CompletionStage<JsonNode> list(ObjectNode parameters, Function<ListedConnection, ObjectNode> item) {
        ChannelId channel = Ids.channel(parameters);
        return owner.check(channel).thenCompose(here -> members.connections(Optional.of(channel)))
                .thenApply(all -> array(all, item));
    }

    private static ArrayNode array(List<ListedConnection> connections, Function<ListedConnection, ObjectNode> item) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode(connections.size());
        connections.forEach(connection -> array.add(item.apply(connection)));
        return array;
    }

    /** As {@code DISCONNECTED-API}; answers with what identified the members. */
    private Operation disconnect(String target, Selector selector) {
        Parameters parameters = selector.parameters(Parameters.Parameter.optional(REASON, Parameters.Type.OBJECT));
        return changing(target, parameters, body -> {
            MemberSelection selection = selector.selection(body);
            String reason = body.has(REASON) ? JsonText.of(body.get(REASON)).toString() : "";
            refuseIfTooLong(reason, OperationError.REASON_TOO_LARGE, REASON + ": ");
            return TakeoverPendingException
                    .recover(owner.check(selection), () -> CompletableFuture.<Void>completedStage(null))
                    .thenCompose(here -> members.end(to -> new MembersActor.Disconnect(selection, reason, to)))
                    .thenApply(reached -> {
                        selector.refuseIfNobody(reached, body);
                        return selector.echo(body);
                    });
        });
    }

    /** Answers with the message. */
    private Operation push(String target, Selector selector) {
        Parameters parameters = selector.parameters(new Parameters.Parameter(DATA, Parameters.Type.OBJECT));
        return changing(target, parameters, body -> {
            MemberSelection selection = selector.selection(body);
            ObjectNode push = JsonNodeFactory.instance.objectNode().put("type", "push");
            push.set(DATA, body.get(DATA));
            String json = JsonText.of(push).toString();
            refuseIfTooLong(json, OperationError.PUSH_TOO_LARGE, DATA + ": a message of ");
            return owner.check(selection)
                    .thenCompose(here -> members.reach(to -> new MembersActor.Push(selection, json, to)))
                    .thenApply(reached -> {
                        selector.refuseIfNobody(reached, body);
                        return push;
                    });
        });
    }

    static void refuseIfTooLong(String json, OperationError error, String what) {
        if (json.length() > MembersActor.MAX_TEXT_CHARS) {
            throw new OperationException(error,
                    what + json.length() + " characters (expected: <= " + MembersActor.MAX_TEXT_CHARS + ")");
        }
    }
}
