package starling.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.cluster.channel.ChannelActor;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeRef;
import starling.cluster.placement.RegionalPlacement;
import starling.core.id.RegionName;
import starling.core.member.CloseReason;

/**
 * Keeps a client within its allowed regions. The contacted node does this, because the coordinator may run a release that knows no regions.
 *
 * @param regions empty if all are allowed
 */
@NullMarked
record RestrictedPlacement(ClusterView view, List<String> regions, Coordinator coordinator) {
    private static final ChannelActor.PlaceReply UNAVAILABLE = new ChannelActor.Refused(CloseReason.REGION_UNAVAILABLE);

    /** Sends a {@link ChannelActor.Place}. */
    interface Coordinator {
        CompletionStage<ChannelActor.PlaceReply> place(NodeRef contacted, boolean redirected);
    }

    CompletionStage<ChannelActor.PlaceReply> place(boolean redirected) {
        return RegionName.isAllowed(view.local().region(), regions)
                ? coordinator.place(view.self(), redirected)
                        .thenCompose(reply -> isOutside(reply) ? enter() : CompletableFuture.completedStage(reply))
                : enter();
    }

    /** Asks as if the client had contacted an allowed node, and insists on that node if the answer leads outside. */
    private CompletionStage<ChannelActor.PlaceReply> enter() {
        Optional<NodeRef> entrance = RegionalPlacement.entrance(view.loads(), regions).flatMap(view.table()::byName)
                .map(MemberNode::ref);
        if (entrance.isEmpty()) {
            return CompletableFuture.completedStage(UNAVAILABLE);
        }
        if (!view.relays(entrance.get())) { // the first answer fixes the channel's only node, so insist first
            return coordinator.place(entrance.get(), true).thenCompose(reply -> reply instanceof ChannelActor.Placed
                    ? CompletableFuture.completedStage(reply)
                    : coordinator.place(entrance.get(), false).thenApply(last -> isOutside(last) ? UNAVAILABLE : last));
        }
        return coordinator.place(entrance.get(), false).thenCompose(reply -> isOutside(reply)
                ? coordinator.place(entrance.get(), true)
                        .thenApply(last -> last instanceof ChannelActor.Placed ? last : UNAVAILABLE)
                : CompletableFuture.completedStage(reply));
    }

    private boolean isOutside(ChannelActor.PlaceReply reply) {
        return reply instanceof ChannelActor.Placed placed
                && !RegionName.isAllowed(view.regionOf(placed.node().name()), regions);
    }
}
