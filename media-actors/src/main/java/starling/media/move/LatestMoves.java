package starling.media.move;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import starling.core.id.ConnectionId;

/**
 * How often each listed member has moved, by the latest that a branch knows. A node goes on listing who has left it for a moment, and what it says
 * of him then is old. Pure; not thread safe.
 */
public final class LatestMoves {
    /** Of members that have ended; more than do while old news may be on its way. */
    private static final int MAX_ENDED = 4096;

    private final Map<ConnectionId, Integer> moves = new HashMap<>();
    private final Set<ConnectionId> ended = new LinkedHashSet<>();

    /** Whether the node that it came to with so many moves is the last one that it is known to have come to. */
    public boolean isLatest(ConnectionId id, int number) {
        return number >= moves.getOrDefault(id, 0);
    }

    /** It has come to a node with so many moves; as {@link #isLatest}. */
    public boolean came(ConnectionId id, int number) {
        boolean latest = isLatest(id, number);
        if (latest && number > 0) {
            moves.put(id, number);
            ended.remove(id);
        }
        return latest;
    }

    /** It is not on that node any more; as {@link #isLatest}. */
    public boolean left(ConnectionId id, int number) {
        boolean latest = isLatest(id, number);
        if (latest && moves.containsKey(id) && ended.add(id) && ended.size() > MAX_ENDED) {
            ConnectionId oldest = ended.iterator().next();
            ended.remove(oldest);
            moves.remove(oldest);
        }
        return latest;
    }

    /** Its latest node has died, so whichever node lists it next is right. */
    public void forget(ConnectionId id) {
        moves.remove(id);
        ended.remove(id);
    }
}
