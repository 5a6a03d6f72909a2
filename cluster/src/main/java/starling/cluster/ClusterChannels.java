package starling.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import starling.cluster.members.AllMembers;
import starling.cluster.membership.MemberNode;
import starling.cluster.move.MovedChannel;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.settings.RecordingSettings;
import starling.media.feature.CoordinatorRequest;
import starling.media.members.LocalRequest;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;

/**
 * Sends each operation on a channel to this node, the channel's coordinator or the other nodes.
 *
 * @param cluster empty while this node is in no cluster, not even one of its own
 */
record ClusterChannels(AllMembers members, MemberPort here, RecordingSettings recording,
        Supplier<Optional<ClusterSystem>> cluster) implements ChannelOperations {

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
    public <R> CompletionStage<Optional<R>> ask(ChannelId channel, CoordinatorRequest<R> request) {
        Optional<ClusterSystem> system = cluster.get();
        List<String> outdated = system.map(life -> life.nodesWithout(request)).orElse(List.of());
        if (!outdated.isEmpty()) {
            return CompletableFuture.failedStage(new ClusterException(ClusterError.NODE_OUTDATED,
                    outdated + ": a version without this operation (expected: one with it on every node; finish the upgrade, then call again)"));
        }
        return orUnreachable(system.map(life -> life.ask(channel, request))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("no cluster"))));
    }

    @Override
    public <R> CompletionStage<R> askHere(ChannelId channel, LocalRequest<?, R> request) {
        return orUnreachable(here.ask(channel, request));
    }

    private static <T> CompletionStage<T> orUnreachable(CompletionStage<T> answer) {
        return answer.exceptionally(failure -> {
            Throwable cause = failure instanceof CompletionException && failure.getCause() != null
                    ? failure.getCause()
                    : failure;
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    "the channel did not answer: " + cause.getMessage());
        });
    }

    @Override
    public CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node) {
        return cluster.get().flatMap(ClusterSystem::moves).map(moves -> moves.move(selection, node))
                .orElseGet(() -> CompletableFuture.failedStage(
                        new ClusterException(ClusterError.NODE_NOT_READY,
                                "this node is in no cluster at the moment (expected: a member; ask another node)")));
    }
}
