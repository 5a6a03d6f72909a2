package starling.cluster.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Set;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.ProtocolLevel;
import starling.core.id.ChannelId;
import starling.media.channel.HubNews;
import starling.media.port.BranchPort;

/**
 * The letter box of this node's branches: passes on what the bookkeeping of their channels, on whichever node that is, has for them. A
 * branch itself is a {@code BranchActor}. Other nodes know the messages by the names of their classes, so this one keeps its name.
 */
public final class BranchesActor extends AbstractBehavior<BranchesActor.Command> {
    /** Where this actor is found on every node. */
    public static final String PATH = "/user/branches";

    /** Everything this actor understands. */
    public sealed interface Command extends ClusterMessage {}

    /** Asks for the summary of a channel's branch here; told {@link ChannelActor.NoBranch} if there is none. See {@link BranchPort#awaitsRestore}. */
    public record FindBranch(ChannelId channel, ActorRef<ChannelActor.Command> replyTo,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<Long> memberships) implements Command {
        public FindBranch {
            memberships = memberships == null ? Set.of() : Set.copyOf(memberships);
        }
    }

    /** Tells a channel's branch here of the others. */
    public record ToBranch(ChannelId channel, HubNews news) implements Command {
        @Override
        public ProtocolLevel needs() {
            return news instanceof HubNews.Activity
                    ? ProtocolLevel.TAKEOVERS
                    : news instanceof HubNews.State ? ProtocolLevel.EPOCHS : ProtocolLevel.BASIC;
        }
    }

    private final NodeRef self;
    private final BranchPort branches;

    private BranchesActor(ActorContext<Command> context, NodeRef self, BranchPort branches) {
        super(context);
        this.self = self;
        this.branches = branches;
    }

    /** @param self this node, which answers */
    public static Behavior<Command> create(NodeRef self, BranchPort branches) {
        return Behaviors.setup(context -> new BranchesActor(context, self, branches));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(FindBranch.class, this::onFindBranch)
                .onMessage(ToBranch.class, this::onToBranch)
                .build();
    }

    private Behavior<Command> onFindBranch(FindBranch message) {
        if (branches.awaitsRestore(message.channel(), message.memberships())) {
            // Without an answer, the coordinator keeps waiting and asks again.
            branches.expediteRestore(message.channel());
        } else if (!branches.attach(message.channel())) {
            message.replyTo().tell(new ChannelActor.NoBranch(self));
        }
        return this;
    }

    private Behavior<Command> onToBranch(ToBranch message) {
        branches.tell(message.channel(), message.news());
        return this;
    }
}
