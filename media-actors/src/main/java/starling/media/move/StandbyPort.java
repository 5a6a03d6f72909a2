package starling.media.move;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/** This node as a standby for connections of other nodes. Any thread; never blocks. */
@NullMarked
public interface StandbyPort {
    /**
     * @param held connections that this node could take over now
     * @param takenOver since its start
     */
    record Counts(int held, long takenOver) {}

    CompletionStage<MoveAnswer> answer(StandbyRequest request);

    /** The epoch of a connection that came here from another node and has not moved on. It is remembered after the connection's end. */
    Optional<Integer> arrivedEpoch(ConnectionId connection);

    /** Whether the connection's owner is gone, and this node has not decided about the takeover yet. */
    boolean isOrphaned(ConnectionId connection);

    /** Somebody waits for the connection. If its takeover is queued, it starts now. */
    void expedite(ConnectionId connection);

    Counts counts();

    /** Whether a large failover is under way. Appointing new standbys would take the CPU from them. */
    boolean hasBacklog();
}
