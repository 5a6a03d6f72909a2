package starling.media.move;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;

/** Hands connections of this node to others while their clients talk, and takes theirs. Any thread; never blocks. */
public interface MovePort {
    /** Completes normally: mostly within half a second, after a minute at the latest. Once it has moved, the node may stop. */
    CompletionStage<MoveOutcome> move(ConnectionId connection, MoveTarget to);

    /** How often a connection of this node has migrated; empty if it is in no channel here. */
    Optional<Integer> epoch(ConnectionId connection);

    /** The nodes that are standbys for a channel's connections here. A migration to such a node is the cheapest. */
    default List<String> standbyNodes(ChannelId channel) {
        return List.of();
    }

    /** Takes a step of a connection that comes here. */
    CompletionStage<MoveAnswer> answer(MoveRequest request);
}
