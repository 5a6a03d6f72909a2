package starling.cluster.move;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.placement.NodeLoad;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveTarget;

/** The other nodes, as one sees them that hands over connections. Any thread; never blocks. */
public interface Destinations {
    /** Why nothing can move to any of them at this moment, for operators; empty: it can. */
    Optional<String> obstacle();

    /** The region of this node; empty if it has none. */
    String region();

    /** How busy they are. */
    List<NodeLoad> others();

    /** How many members a channel has on them, by name; completes normally, and soon. */
    CompletionStage<Map<String, Integer>> company(ChannelId channel);

    /** The way to one of them. */
    MoveTarget target(String node);

    /**
     * Migrates a connection of this node to one of them by {@link MovePort#move}, unless the connection's entity refuses.
     *
     * @param draining whether to go ahead also if the entity does not decide
     */
    CompletionStage<MoveOutcome> move(MovePort port, ConnectionId connection, MoveTarget target, boolean draining);
}
