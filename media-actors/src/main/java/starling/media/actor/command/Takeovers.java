package starling.media.actor.command;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;

/** The takeovers that are pending on this node: connections whose node was removed, and whose standby is here. Thread safe. */
@NullMarked
public interface Takeovers {

    Set<ConnectionId> pending(ChannelId channel);

    /** The channel as their node had it; empty if there are none. */
    Optional<MemberMove.Takeover> takeover(ChannelId channel);

    /** Whether a large failover is under way. */
    boolean hasBacklog();
}
