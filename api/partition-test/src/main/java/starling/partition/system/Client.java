package starling.partition.system;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** What one client experienced, in the times of its {@link History}. Thread safe. */
@NullMarked
public final class Client {
    /** How it connects. */
    public enum Kind {
        MOVABLE, WEBSOCKET, WHIP, AGENT
    }

    /** From this time on, the client sent to this node. */
    public record Place(long at, int node, boolean takeover) {}

    /** A {@code connection.created} or {@code connection.destroyed} notification. */
    public record Notice(long at, String type, String connectionId) {}

    public final String channel;
    /** Its {@code client_id}. */
    public final String name;
    public final Kind kind;
    public final long started;
    public final List<Place> places = new CopyOnWriteArrayList<>();
    public final List<Notice> notices = new CopyOnWriteArrayList<>();
    /** The nodes outside its allowed regions. */
    public volatile Set<Integer> forbiddenNodes = Set.of();
    public volatile String connectionId = "";
    /** The connection that it replaces, if it reconnects. Only simulated clients send it. */
    public volatile String previousId = "";
    /** The standby node of the latest offer, or 0. */
    public volatile int standby;
    /** The same when the first fault struck. */
    volatile int standbyAtFault;
    /** When it first got a message that a waiting guest must not get. Only simulated clients note it. */
    public volatile long informed = History.NEVER;
    public volatile long joined = History.NEVER;
    /** When it left of its own accord. */
    public volatile long left = History.NEVER;
    /** When it was refused or lost its connection. */
    public volatile long ended = History.NEVER;

    public Client(String channel, String name, Kind kind, long started) {
        this.channel = channel;
        this.name = name;
        this.kind = kind;
        this.started = started;
    }

    /** Whether it only receives. */
    public boolean isViewer() {
        return name.startsWith(Command.VIEWER);
    }

    /** Returns 0 before it has joined. */
    public int nodeAt(long at) {
        return places.stream().filter(place -> place.at <= at).mapToInt(Place::node).reduce(0, (first, next) -> next);
    }

    public boolean isConnectedAt(long at) {
        return joined <= at && at < Math.min(left, ended);
    }

    boolean isTakenOverAfter(long at) {
        return places.stream().anyMatch(place -> place.takeover && place.at > at);
    }

    @Override
    public String toString() {
        return name + " (" + kind + " " + connectionId + ")";
    }
}
