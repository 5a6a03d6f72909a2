package starling.media.engine.relay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import starling.core.id.ConnectionId;

/**
 * On which nodes connections are that have moved, as their ids do not say it any more. Channels tell it, but may be before or behind their
 * sessions: what this node has seen itself goes first. Each change says whether the connection is on another node by it. Thread safe.
 */
public final class Whereabouts {
    private final int self;
    /** Whose sessions are on this node, and have come or may go. */
    private final Set<ConnectionId> here = new HashSet<>();
    /** Where sessions have just gone from here. */
    private final Map<ConnectionId, Integer> gone = new HashMap<>();
    /** One entry for each sender that has moved of a channel that has members here. */
    private final Map<ConnectionId, Integer> told = new HashMap<>();
    /** What follows from those, for the loops, which never wait; only where an id says otherwise. */
    private final Map<ConnectionId, Integer> found = new ConcurrentHashMap<>();

    /** @param self key of this node */
    public Whereabouts(int self) {
        this.self = self;
    }

    public int nodeOf(ConnectionId connection) {
        return found.getOrDefault(connection, connection.nodeKey());
    }

    /** The word of its channel; empty: nobody needs to know any more. */
    public synchronized boolean tell(ConnectionId connection, OptionalInt nodeKey) {
        if (nodeKey.isPresent()) {
            told.put(connection, nodeKey.getAsInt());
        } else {
            told.remove(connection);
        }
        if (!here.contains(connection)) {
            gone.remove(connection);
        }
        return review(connection);
    }

    /** Its session is on this node until it has {@link #ended}, whatever is told. */
    public synchronized boolean hold(ConnectionId connection) {
        here.add(connection);
        gone.remove(connection);
        return review(connection);
    }

    /** The session that is held goes on at that node: so it is once it has ended here, until its channel tells anything or it is {@link #stale}. */
    public synchronized void goes(ConnectionId connection, int nodeKey) {
        gone.put(connection, nodeKey);
    }

    /** Its channel has had the time to tell where it went. */
    public synchronized boolean stale(ConnectionId connection) {
        return gone.remove(connection) != null && review(connection);
    }

    /** Any session has left this node. */
    public synchronized boolean ended(ConnectionId connection) {
        return here.remove(connection) && review(connection);
    }

    private boolean review(ConnectionId connection) {
        int before = nodeOf(connection);
        int now = here.contains(connection)
                ? self
                : gone.getOrDefault(connection, told.getOrDefault(connection, connection.nodeKey()));
        if (now == connection.nodeKey()) {
            found.remove(connection);
        } else {
            found.put(connection, now);
        }
        return now != before;
    }
}
