package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.MemberMove;
import starling.media.port.Branch;

/** Where the rest of a node finds its branches. Thread safe. */
public interface BranchRegister {

    /** A channel has a new branch, while the one before may still be ending. */
    void branchStarted(Branch branch, ActorRef<BranchCommand> actor, SessionTally tally);

    /** It is something else than before, unless the channel has a new one. */
    void branchChanged(Branch branch, ActorRef<BranchCommand> actor);

    /** The channel may have a new one already; that one stays. */
    void branchEnded(ChannelId channel, ActorRef<BranchCommand> actor);

    /** The channel's connections whose owner was removed, and which this node may still take over. */
    Set<ConnectionId> pending(ChannelId channel);

    /** The channel as their owner had it; empty if there are none. */
    Optional<MemberMove.Takeover> takeover(ChannelId channel);

    /** Whether a large failover is under way on this node. */
    boolean hasTakeoverBacklog();

    /** One table for the node, because its entries outlive their local channels. */
    LostParticipants lostParticipants();
}
