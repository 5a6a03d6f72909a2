package starling.media.members;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;

/** Makes API calls hold for connections whose node has missed them (ADR 68). Any thread; never blocks. */
@NullMarked
public interface OrderPort {

    /**
     * @param pending the number of pending takeovers that the order ends
     * @param removedNodes those that may still serve a selected participant
     */
    record Recorded(int pending, List<String> removedNodes) {}

    EndLog log();

    /** Logs the order, and applies it to pending takeovers. Call it before ending the connections here, so that none joins or arrives in between. */
    Recorded record(EndOrder order);

    /** The same for moderation, which may remove a client. The standbys here also keep the new state. */
    Recorded record(ModerationOrder order);

    /** Ends the selected connections that are older than the order. */
    void replay(EndOrder.Aged missed);

    /** The other nodes on which selected connections may be or continue; empty if this node does not know. */
    Optional<List<String>> otherNodes(MemberSelection selection);

    /** The standby nodes of the channel's connections here. */
    List<String> standbyNodes(ChannelId channel);

    /** Whether standbys may have taken over connections that this node still lists. */
    boolean mayBeReplaced();
}
