package starling.media.move;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/** Finds the connections of a dead process that another node has continued. Any thread; never blocks. */
@NullMarked
public interface SurvivorSearch {
    /** For a node without standbys. */
    SurvivorSearch NONE = epochs -> CompletableFuture.completedStage(Set.of());

    /**
     * Never fails, but can take minutes. A connection whose outcome stays unknown is no survivor.
     *
     * @param epochs that the connections had in that process; 0 if unknown
     */
    CompletionStage<Set<ConnectionId>> among(Map<ConnectionId, Integer> epochs);
}
