package starling.media.actor.command;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.rights.Identity;
import starling.media.move.MoveAnswer;
import starling.media.move.StandbyRequest;
import starling.media.port.ConnectionEnd;
import starling.media.port.MediaMeter;

/** What the parent of a node's connections and branches hears of them; local. */
public interface NodeCommand {

    /**
     * A connection enters its channel; it is answered with {@link ConnectionCommand.Joined}.
     *
     * @param session the channel's session, if it has one on other nodes
     * @param meter of the connection's media
     */
    record JoinChannel(Member member, Optional<SessionId> session, ActorRef<ConnectionCommand> connection,
            MediaMeter meter, Identity identity) implements NodeCommand {}

    /** Another node wants to hand a connection over, or does not any more. */
    record Receive(ConnectionCommand.MoveStep step) implements NodeCommand {}

    /** A connection that has entered, or is about to, is gone. */
    record LeaveChannel(ChannelId channel, ConnectionId connection, ConnectionEnd end) implements NodeCommand {}

    /** A channel's session is over, provided that nobody was sent there after the {@code joins}-th. */
    record ChannelIdle(ChannelId channel, long joins) implements NodeCommand {}

    /** A session is over at once, and with it its connections. */
    record EndSession(ChannelId channel, SessionId session) implements NodeCommand {}

    /** A connection was ended on purpose, and reports that when its standby is released. */
    record EndHeld(ConnectionId connection) implements NodeCommand {}

    /** Another node asks this one to be a connection's standby. */
    record StandBy(StandbyRequest request,
            CompletableFuture<MoveAnswer> reply) implements NodeCommand, ConnectionCommand.BeforeArrival {
        @Override
        public void refuse() {
            reply.complete(MoveAnswer.refused("it has taken this connection over"));
        }
    }
}
