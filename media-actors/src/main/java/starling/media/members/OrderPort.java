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
    record Recorded(int pending, List<String> removedNodes) {
        public static final Recorded NOBODY = new Recorded(0, List.of());
    }

    /** Keeps the order for later takeovers and for nodes that rejoin. */
    Recorded record(EndOrder order);

    /** The same for a removal. The standbys here also keep the new state. */
    Recorded record(ModerationOrder order);

    /** The newest orders for these channels; as many as fit into one message. */
    List<EndOrder.Aged> recent(List<ChannelId> channels);

    /** Ends the selected connections that are older than the order. */
    void replay(EndOrder.Aged missed);

    /** The other nodes on which selected connections may be or continue; empty if this node does not know. */
    Optional<List<String>> otherNodes(MemberSelection selection);

    /** The standby nodes of the channel's connections here. */
    List<String> standbyNodes(ChannelId channel);

    /** Whether standbys may have taken over connections that this node still lists. */
    boolean mayBeReplaced();
}
