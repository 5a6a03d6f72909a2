package starling.media.actor.roster;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.member.MemberFacts;
import starling.media.actor.command.MemberMove;
import starling.media.channel.NodeLife;

/** What a {@link Roster} asks its local channel to do. */
@NullMarked
public sealed interface Effect {

    /** The participant is on that node. It has joined, unless the clients here know it already. */
    record Located(MemberFacts participant, NodeLife node) implements Effect {}

    /** A participant of another node has left the channel. */
    record Left(ConnectionId id) implements Effect {}

    /** It has not continued after its node's removal. If that node is purged, another one has to report its end. */
    record Lost(ConnectionId id, NodeLife node) implements Effect {}

    /** It was frozen for a migration that has not followed. */
    record Stayed(ConnectionId id) implements Effect {}

    /** Its departure is over, so this node stops listing it and ends its old connection actor. */
    record Released(ConnectionId id) implements Effect {}

    /** The channel was not ready for this arrival in time. */
    record Refused(MemberMove.Expect arrival) implements Effect {}

    /** The coordinator is to list all nodes again. */
    record Attach() implements Effect {}

    /** {@link Roster#expire} is due after this delay, instead of any earlier one. */
    record Wake(Duration delay) implements Effect {}
}
