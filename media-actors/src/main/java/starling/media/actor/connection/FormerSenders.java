package starling.media.actor.connection;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import starling.core.id.ConnectionId;

/** The last few of whom a client got something until they left: a call that names one may have crossed the news. Part of {@link ConnectionStreams}. */
final class FormerSenders {
    /** The oldest is forgotten for the next. */
    static final int MAX = 64;

    private final Deque<ConnectionId> last = new ArrayDeque<>(1);

    void changed(Set<ConnectionId> before, Set<ConnectionId> now) {
        for (ConnectionId sender : before) {
            if (!now.contains(sender)) {
                if (last.size() == MAX) {
                    last.remove();
                }
                last.add(sender);
            }
        }
    }

    boolean has(ConnectionId sender) {
        return last.contains(sender);
    }
}
