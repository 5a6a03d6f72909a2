package starling.media.actor.command;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.media.channel.NodeLife;
import starling.media.members.EndOrder;
import starling.media.move.Belonging;
import starling.media.move.ChannelCopy;
import starling.media.port.MediaMeter;
import starling.media.port.MovedConnection;

/**
 * What the actor of a connection that moves says to its channel, by way of the node's actor, which keeps the order; local. The channel sees one
 * member all the time: nobody is told that it went or came.
 */
public sealed interface MemberMove extends NodeCommand, BranchCommand {
    ChannelId channel();

    /**
     * On the next node: a member is going to come. Answered with {@link Expected} once the channel's branch is there, is in that session and knows
     * who is elsewhere, or, after 5 s at the latest, with {@link ConnectionCommand.Ended}. The branch stays until {@link Arrive} or {@link Forget}.
     */
    record Expect(ChannelId channel, ConnectionId id, SessionId session,
            ActorRef<ConnectionCommand> connection, Optional<Takeover> takeover) implements MemberMove {
        public Expect(ChannelId channel, ConnectionId id, SessionId session, ActorRef<ConnectionCommand> connection) {
            this(channel, id, session, connection, Optional.empty());
        }
    }

    /** The expected member's node has died, and this was its channel there before the {@code missed} orders. */
    record Takeover(NodeLife lost, ChannelCopy channel, List<EndOrder> missed) {}

    /** It does not come. */
    record Forget(ChannelId channel, ConnectionId id) implements MemberMove {}

    /**
     * On its node: answered with {@link Described}, if it is an announced member. What is changed afterwards would not come along, so operations
     * on its filters, pauses and metadata do not find it until {@link Stay}, for 20 s at most.
     */
    record Describe(ChannelId channel, ConnectionId id) implements MemberMove {}

    /** On its node, after {@link Describe}: it does not move. */
    record Stay(ChannelId channel, ConnectionId id) implements MemberMove {}

    /**
     * On the next node: it is here. Answered with {@link ConnectionCommand.Joined}, then with all that it is kept from and is to get, also if that
     * is nothing.
     */
    record Arrive(MovedConnection moved, ActorRef<ConnectionCommand> connection,
            MediaMeter meter) implements MemberMove {
        @Override
        public ChannelId channel() {
            return moved.member().channelId();
        }
    }

    /** On the node that it has left. It is told events until {@link Released}, which comes when the other nodes know where it is. */
    record Depart(MovedConnection moved) implements MemberMove {
        @Override
        public ChannelId channel() {
            return moved.member().channelId();
        }
    }

    /** The answer to {@link Expect}. */
    record Expected() implements ConnectionCommand.BeforeArrival {}

    /**
     * The answer to {@link Describe}.
     *
     * @param member with the metadata and the filters that it has now
     */
    record Described(Member member, Belonging belonging) implements ConnectionCommand.UntilClosing {}

    /** The answer to {@link Depart}, after 20 s at the latest. */
    record Released() implements ConnectionCommand.UntilClosing {}
}
