package starling.api.operation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.ChannelOperations;
import starling.cluster.NodeControl;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.members.ListedConnection;
import starling.media.members.MemberSelection;

/** Finds out whether a call is this node's to answer ({@code docs/api.md}, "In a cluster"); if not, it is redirected. */
record Owner(ChannelOperations channels, NodeControl node) {
    /** Completes if this node answers for the channel, else with a {@link RedirectException}. */
    CompletionStage<Void> check(ChannelId channel) {
        return channels.apiUrlOf(channel).thenAccept(Owner::redirect);
    }

    /** The same for a connection, wherever it is now. */
    CompletionStage<Void> check(ConnectionId connection) {
        return channels.apiUrlOf(connection).thenAccept(Owner::redirect);
    }

    CompletionStage<Void> check(MemberSelection selection) {
        return selection.connection().map(this::check).orElseGet(() -> check(selection.channel()));
    }

    /** The established connection of this node that a call is about; a {@link RedirectException} if it is another node's. */
    CompletionStage<ListedConnection> connection(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        ConnectionId id = Ids.connection(parameters);
        return check(id).thenApply(here -> node.connection(id).filter(known -> known.channel().equals(channel))
                .orElseThrow(() -> Ids.noConnection(parameters)));
    }

    private static void redirect(Optional<String> elsewhere) {
        elsewhere.ifPresent(url -> {
            throw new RedirectException(url);
        });
    }
}
