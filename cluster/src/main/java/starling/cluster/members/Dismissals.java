package starling.cluster.members;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.media.members.MemberSelection;

/**
 * The latest connections that were ended on purpose, on any node, and the session tickets that this has revoked. Every node has a copy, so a reconnecting
 * client never waits for a node that has failed. Thread safe.
 */
@NullMarked
public final class Dismissals {
    /** Beyond it the oldest are forgotten. */
    static final int CAPACITY = 20_000;
    /** Fits into a message between nodes even if every character is escaped. */
    private static final int BATCH = 50;

    /** Crosses nodes. {@code atMillis} is wall clock time on the connection's node. */
    public record Dismissal(ChannelId channel, ClientId client, ConnectionId connection, String reason,
            long atMillis) {}

    private final Map<ConnectionId, Dismissal> byConnection = new LinkedHashMap<>();
    private final Map<MemberSelection, Long> dismissedMillis = new LinkedHashMap<>();
    /** Apart from the others, which orders for made-up clients must not push out. */
    private final Map<MemberSelection, Long> orderedMillis = new LinkedHashMap<>();
    private final List<Dismissal> unsent = new ArrayList<>();
    private final Consumer<List<Dismissal>> broadcast;
    private final Executor soon;
    private final InstantSource clock;

    /** @param soon delays a broadcast, so that the end of a large channel takes few messages */
    public Dismissals(Consumer<List<Dismissal>> broadcast, Executor soon, InstantSource clock) {
        this.broadcast = broadcast;
        this.soon = soon;
        this.clock = clock;
    }

    /** Records a dismissal of this node, and sends it to the others. */
    public synchronized void publish(Dismissal dismissal) {
        add(dismissal);
        unsent.add(dismissal);
        if (unsent.size() == BATCH) {
            flush();
        } else if (unsent.size() == 1) {
            soon.execute(this::flush);
        }
    }

    private synchronized void flush() {
        List<Dismissal> batch = List.copyOf(unsent);
        unsent.clear();
        if (!batch.isEmpty()) {
            broadcast.accept(batch);
        }
    }

    synchronized void add(Dismissal dismissal) {
        byConnection.put(dismissal.connection(), dismissal);
        trim(byConnection);
        revoke(dismissedMillis, MemberSelection.of(dismissal.channel(), dismissal.client()), dismissal.atMillis());
    }

    /** Revokes the tickets of the clients that an order selects, which may have no connection at this moment. Every node gets the order itself. */
    synchronized void revoke(MemberSelection selection) {
        // A ticket names neither a connection nor a role.
        if (selection.connection().isEmpty() && selection.role().isEmpty()) {
            revoke(orderedMillis, selection, clock.millis());
        }
    }

    private static void revoke(Map<MemberSelection, Long> revokedMillis, MemberSelection selection, long atMillis) {
        Long before = revokedMillis.remove(selection);
        revokedMillis.put(selection, before == null ? atMillis : Math.max(before, atMillis));
        trim(revokedMillis);
    }

    private static <K> void trim(Map<K, ?> map) {
        if (map.size() > CAPACITY) {
            map.remove(map.keySet().iterator().next());
        }
    }

    /** The close reason, if that connection was ended on purpose. */
    public synchronized Optional<String> reason(ChannelId channel, ConnectionId connection) {
        return Optional.ofNullable(byConnection.get(connection)).filter(found -> found.channel().equals(channel))
                .map(Dismissal::reason);
    }

    public synchronized boolean isRevoked(ChannelId channel, ClientId client, long issuedMillis) {
        MemberSelection own = MemberSelection.of(channel, client);
        return Stream
                .of(dismissedMillis.get(own), orderedMillis.get(own), orderedMillis.get(MemberSelection.all(channel)))
                .anyMatch(millis -> millis != null && millis >= issuedMillis);
    }
}
