package starling.media.move;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.channel.NodeLife;

/** The cluster as connections and their standbys need it, during one membership of this node. Any thread; never blocks. */
@NullMarked
public interface StandbyNodes {
    /** The node that a connection was last seen on; it may have ended there. */
    record Successor(String node, int epoch) {}

    NodeLife self();

    Optional<NodeLife> memberNamed(String node);

    /** Whether it is a member that no other has reported as unreachable. */
    boolean isReachable(String node);

    default boolean isMember(NodeLife node) {
        return memberNamed(node.node()).filter(node::equals).isPresent();
    }

    /** The other nodes that can be standbys, of this region if it has room. Busy nodes come last; otherwise the order depends only on the channel, so that its connections fail over together. */
    List<NodeLife> candidates(ChannelId channel, List<String> allowedRegions);

    /** Whether the node takes no new connections, so that it should not remain a standby. */
    boolean isDraining(NodeLife node);

    /** Whether that node's standbys can be promoted, and take a channel's participants from any one of its checkpoints. */
    boolean knowsPromotion(NodeLife node);

    /** Fails if the node does not answer within a few seconds. */
    CompletionStage<MoveAnswer> ask(NodeLife node, StandbyRequest request);

    /** Finds those of the connections that have come to some node from another. Fails while a node is silent or may still take one over. */
    CompletionStage<Map<ConnectionId, Successor>> successors(List<ConnectionId> connections);

    /** Has every other node end the connection. Delivery is not guaranteed. {@code reason} is JSON text, or empty. */
    void disconnect(ChannelId channel, ConnectionId connection, String reason);
}
