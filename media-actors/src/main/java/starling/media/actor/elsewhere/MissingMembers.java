package starling.media.actor.elsewhere;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import starling.core.id.ConnectionId;
import starling.media.channel.NodeLife;

/**
 * Members who are no longer on their node while a branch does not know all other nodes: they may have moved to one that is still to be heard of.
 * Pure; not thread safe.
 */
public final class MissingMembers {
    /** With the node that is gone, if that is why. */
    private final Map<ConnectionId, Optional<NodeLife>> missing = new LinkedHashMap<>();

    public boolean isEmpty() {
        return missing.isEmpty();
    }

    public boolean hasOthersThan(Set<ConnectionId> ids) {
        return !ids.containsAll(missing.keySet());
    }

    public void add(List<ConnectionId> members, Optional<NodeLife> lostWith) {
        members.forEach(id -> missing.put(id, lostWith));
    }

    /** Returns whether it was missing. */
    public boolean found(ConnectionId id) {
        return missing.keySet().remove(id);
    }

    /**
     * Those who have not turned up.
     *
     * @param lost told who of them was on which node that is gone
     */
    public List<ConnectionId> take(BiConsumer<NodeLife, List<ConnectionId>> lost) {
        return takeExcept(Set.of(), lost);
    }

    /** The same, but these stay missing. */
    public List<ConnectionId> takeExcept(Set<ConnectionId> awaited, BiConsumer<NodeLife, List<ConnectionId>> lost) {
        Map<ConnectionId, Optional<NodeLife>> taken = new LinkedHashMap<>(missing);
        taken.keySet().removeAll(awaited);
        missing.keySet().retainAll(awaited);
        Map<NodeLife, List<ConnectionId>> byNode = new LinkedHashMap<>();
        taken.forEach(
                (id, with) -> with.ifPresent(node -> byNode.computeIfAbsent(node, key -> new ArrayList<>()).add(id)));
        byNode.forEach(lost);
        return List.copyOf(taken.keySet());
    }
}
