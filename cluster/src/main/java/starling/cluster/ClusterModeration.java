package starling.cluster;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.ModerationChanged;
import starling.cluster.members.AllMembers;
import starling.core.id.ChannelId;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.media.members.ModerationOrder;

/**
 * Has a channel's bookkeeping decide, then tells the channel's nodes itself. The bookkeeping has told them, too; but who is answered is to know
 * that it holds, also if that one dies at this moment.
 *
 * @param cluster empty while this node is in no cluster, not even one of its own
 */
record ClusterModeration(AllMembers members,
        Supplier<Optional<ClusterSystem>> cluster) implements ModerationOperations {
    @Override
    public CompletionStage<Optional<Done>> change(ChannelId channel, ModerationChange change,
            Optional<ModerationOrder.Removal> removal) {
        CompletionStage<ModerationChanged> decided = ClusterSystem.change(cluster.get(), channel,
                (self, replyTo) -> new ChannelActor.ChangeModeration(change, replyTo));
        return ClusterFilters.orUnreachable(decided).thenCompose(changed -> {
            if (changed.session().isEmpty()) {
                return CompletableFuture.completedStage(Optional.empty());
            }
            ModerationChange.Outcome outcome = new ModerationChange.Outcome(changed.problem(),
                    Moderation.parse(changed.moderated().text()).orElse(Moderation.NONE));
            if (changed.problem().isPresent() || change.kind() == ModerationChange.Kind.READ) {
                return CompletableFuture.completedStage(Optional.of(new Done(outcome, 0)));
            }
            ModerationOrder order = new ModerationOrder(channel, changed.session().get(), changed.moderated(), removal);
            return members.moderate(order, changed.nodes())
                    .thenApply(removed -> Optional.of(new Done(outcome, removed)));
        });
    }
}
