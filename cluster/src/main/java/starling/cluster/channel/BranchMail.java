package starling.cluster.channel;

import akka.actor.typed.ActorRef;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.NodeTransport;
import starling.core.id.ChannelId;
import starling.media.channel.HubNews;

/** How a channel's bookkeeping reaches the branches, which are found by their nodes. Part of {@link ChannelActor}. */
final class BranchMail {
    private final ActorRef<ChannelActor.Command> self;
    private final NodeTransport transport;
    private final ChannelId id;
    private final ClusterView view;

    BranchMail(ActorRef<ChannelActor.Command> self, ChannelId id, ClusterContext cluster) {
        this.self = self;
        this.transport = cluster.transport();
        this.id = id;
        this.view = cluster.view();
    }

    /** Does the node have a branch? */
    void ask(MemberNode node) {
        send(node, new BranchesActor.FindBranch(id, self,
                view.servingMemberships()));
    }

    /** Lost if the node is no member. */
    void tell(NodeRef node, HubNews news) {
        BranchesActor.ToBranch message = new BranchesActor.ToBranch(id, news);
        view.table().byRef(node).filter(member -> view.speaks(member, message.needs()))
                .ifPresent(member -> send(member, message));
    }

    private void send(MemberNode node, BranchesActor.Command message) {
        transport.tell(node.address(), BranchesActor.PATH, message);
    }
}
