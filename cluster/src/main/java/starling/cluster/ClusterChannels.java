package starling.cluster;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import starling.cluster.channel.SpotlightChanged;
import starling.cluster.channel.StreamingChanged;
import starling.cluster.members.AllMembers;
import starling.cluster.membership.MemberNode;
import starling.cluster.move.ClusterMoves;
import starling.cluster.move.MovedChannel;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.spotlight.SpotlightChange;
import starling.media.members.MemberSelection;

/**
 * What there is to ask of channels, put together.
 *
 * @param spotlight and {@code streaming}: ask a channel's bookkeeping
 * @param moves empty while this node is in no cluster, not even one of its own
 */
record ClusterChannels(AllMembers members, FilterOperations filters, ModerationOperations moderation,
        RecordingOperations recordings,
        BiFunction<ChannelId, SpotlightChange, CompletionStage<SpotlightChanged>> spotlight,
        BiFunction<ChannelId, Boolean, CompletionStage<StreamingChanged>> streaming,
        Supplier<Optional<ClusterMoves>> moves) implements ChannelOperations {

    @Override
    public CompletionStage<Optional<String>> apiUrlOf(ChannelId channel) {
        return members.owner(channel).thenApply(ClusterChannels::apiUrl);
    }

    @Override
    public CompletionStage<Optional<String>> apiUrlOf(ConnectionId connection) {
        return members.owner(connection).thenApply(ClusterChannels::apiUrl);
    }

    private static Optional<String> apiUrl(Optional<MemberNode> node) {
        return node.flatMap(MemberNode::facts).map(facts -> facts.urls().clusterApiUrl()).filter(url -> !url.isEmpty());
    }

    @Override
    public CompletionStage<SpotlightChange.Outcome> change(ChannelId channel, SpotlightChange change) {
        return ClusterFilters.orUnreachable(spotlight.apply(channel, change).thenApply(SpotlightChanged::outcome));
    }

    @Override
    public CompletionStage<StreamingChanged> stream(ChannelId channel, boolean on) {
        return ClusterFilters.orUnreachable(streaming.apply(channel, on));
    }

    @Override
    public CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node) {
        return moves.get().map(cluster -> cluster.move(selection, node)).orElseGet(() -> CompletableFuture.failedStage(
                new ClusterException(ClusterError.NODE_NOT_READY,
                        "this node is in no cluster at the moment (expected: a member; ask another node)")));
    }
}
