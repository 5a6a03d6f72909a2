package starling.cluster.channel;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import java.util.stream.Collectors;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeRef;
import starling.core.id.ChannelId;
import starling.media.channel.HubNews;

/** How a channel's bookkeeping reaches the branches, which are found by their nodes. Part of {@link ChannelActor}. */
final class BranchMail {
    private final ActorContext<ChannelActor.Command> context;
    private final ChannelId id;
    private final ClusterView view;

    BranchMail(ActorContext<ChannelActor.Command> context, ChannelId id, ClusterView view) {
        this.context = context;
        this.id = id;
        this.view = view;
    }

    /** Does the node have a branch? */
    void ask(MemberNode node) {
        send(node, new BranchesActor.FindBranch(id, context.getSelf(),
                view.table().nodes().stream().map(member -> member.ref().incarnation()).collect(Collectors.toSet())));
    }

    /** Lost if the node is no member. */
    void tell(NodeRef node, HubNews news) {
        view.table().byRef(node).filter(member -> !(news instanceof HubNews.State && member.isFirstRelease()))
                .filter(member -> !(news instanceof HubNews.Activity) || view.knowsActivity(member))
                .ifPresent(member -> send(member, new BranchesActor.ToBranch(id, news)));
    }

    private void send(MemberNode node, BranchesActor.Command message) {
        Adapter.toClassic(context.getSystem()).actorSelection(BranchesActor.path(node.address()))
                .tell(message, akka.actor.ActorRef.noSender());
    }
}
