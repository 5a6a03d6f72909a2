package starling.media.actor.elsewhere;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.media.channel.NodeLife;

/**
 * What a branch has heard of its members that go on on other nodes. That may come before it is told that they have left. Pure; not thread safe.
 */
public final class Onward {
    /**
     * A member is on this node, or was.
     *
     * @param moves how often it had moved when it came there
     * @param ended whether it has ended there since
     */
    public record Heard(NodeLife node, int moves, boolean ended) {}

    /** Those of whom something may be heard. */
    private final Map<ConnectionId, Optional<Heard>> members = new HashMap<>();

    /** A member may move from now on, until it is {@link #forget forgotten}. */
    public void watch(ConnectionId id) {
        members.putIfAbsent(id, Optional.empty());
    }

    /** Whether that is news of one who is watched. */
    public boolean arrived(ConnectionId id, NodeLife node, int moves) {
        boolean news = members.containsKey(id) && after(id, moves - 1).isEmpty();
        if (news) {
            members.put(id, Optional.of(new Heard(node, moves, false)));
        }
        return news;
    }

    public void ended(ConnectionId id) {
        members.computeIfPresent(id, (key, heard) -> heard.map(each -> new Heard(each.node(), each.moves(), true)));
    }

    /** Where it came to after it had moved so often. */
    public Optional<Heard> after(ConnectionId id, int moves) {
        return members.getOrDefault(id, Optional.empty()).filter(heard -> heard.moves() > moves);
    }

    public void forget(ConnectionId id) {
        members.remove(id);
    }
}
