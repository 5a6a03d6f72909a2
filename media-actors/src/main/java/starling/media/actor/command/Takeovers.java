package starling.media.actor.command;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.move.Rules;

/** The takeovers that are pending on this node: connections whose node was removed, and whose standby is here. Thread safe. */
@NullMarked
public interface Takeovers {

    Set<ConnectionId> pending(ChannelId channel);

    /** The channel as their node had it; empty if there are none. */
    Optional<MemberMove.Takeover> takeover(ChannelId channel);

    /** The local channel has these rules now. Media that has resumed early under older ones stops. */
    void enforce(ChannelId channel, Rules rules);

    /** Where the takeovers wait, and the work that has to yield to them. */
    ControlQueue queue();
}
