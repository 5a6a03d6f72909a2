package starling.media.members;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.media.port.Clocks;

/**
 * The latest deliberate ends of connections in the whole cluster (ADR 67). An <em>order</em> is an API call that ends connections. A <em>dismissal</em> is one
 * connection that its node has ended on purpose. Every node has a copy, so that neither a takeover nor a reconnection waits for a failed node. Thread safe.
 */
@NullMarked
public final class EndLog {

    /** For orders and for dismissals each, so that orders for made-up clients push out no dismissal. Beyond it the oldest are forgotten. */
    public static final int CAPACITY = 20_000;
    private static final int MAX_ORDERS_PER_MESSAGE = 100;
    /** Fits into a message between nodes at three bytes for each character. */
    private static final int MAX_PAGE_CHARS = 60_000;
    /** Orders are numbered from here, so that one cursor pages through both kinds. */
    private static final long FIRST_ORDER = 1L << 62;

    /**
     * What a reconnecting client is checked against. Crosses nodes.
     *
     * @param selection names both the client and the connection for a dismissal
     * @param reason the close reason of a dismissal
     * @param atMillis wall clock time, as in a session ticket
     */
    public record End(MemberSelection selection, String reason, long atMillis) {
        boolean isDismissal() {
            return selection.client().isPresent() && selection.connection().isPresent();
        }

        /** A ticket names neither a connection nor a role. */
        boolean revokesTickets() {
            return isDismissal() || (selection.connection().isEmpty() && selection.role().isEmpty());
        }
    }

    /**
     * @param next the cursor of the following page; empty after the last
     * @param complete whether this copy has caught up with the cluster
     */
    public record Page(List<End> ends, Optional<Long> next, boolean complete) {}

    /** @param timely false if it may be much older, because this node has hung. Other nodes do not get it then */
    private record Received(EndOrder order, long atNanos, boolean timely) {}

    /** @param received null unless it is an order that has reached this node */
    private record Entry(End end, @Nullable Received received) {
        /** A termination is repeated, so it could revoke the tickets of the channel's next session. */
        boolean revokesTickets() {
            return end.revokesTickets() && (received == null || received.order.session().isEmpty());
        }
    }

    private final Clocks clocks;
    /** Oldest first, with their cursors. */
    private final Map<Entry, Long> dismissals = new LinkedHashMap<>();
    private final Map<Entry, Long> orders = new LinkedHashMap<>();
    /** An index, newest first. */
    private final Map<ChannelId, Deque<Entry>> byChannel = new HashMap<>();
    private long added;
    private CompletableFuture<Boolean> complete = CompletableFuture.completedFuture(true);

    public EndLog(Clocks clocks) {
        this.clocks = clocks;
    }

    public void add(EndOrder order, boolean timely) {
        add(new Entry(new End(order.selection(), "", clocks.ofDay().millis()),
                new Received(order, clocks.nanos(), timely)));
    }

    /** A duplicate changes nothing. */
    public void add(End end) {
        add(new Entry(end, null));
    }

    private synchronized void add(Entry entry) {
        Map<Entry, Long> kind = entry.end.isDismissal() ? dismissals : orders;
        if (kind.putIfAbsent(entry, ++added + (entry.end.isDismissal() ? 0 : FIRST_ORDER)) == null) {
            byChannel.computeIfAbsent(entry.end.selection.channel(), any -> new ArrayDeque<>(1)).addFirst(entry);
        }
        if (kind.size() > CAPACITY) {
            Entry oldest = kind.keySet().iterator().next();
            kind.remove(oldest);
            byChannel.computeIfPresent(oldest.end.selection.channel(),
                    (any, entries) -> entries.removeLastOccurrence(oldest) && entries.isEmpty() ? null : entries);
        }
    }

    /** The close reason, if that connection was ended on purpose. */
    public synchronized Optional<String> reason(ChannelId channel, ConnectionId connection) {
        Optional<ConnectionId> wanted = Optional.of(connection);
        return of(channel).map(Entry::end).filter(end -> end.isDismissal() && end.selection.connection().equals(wanted))
                .map(End::reason).findFirst();
    }

    public synchronized boolean isRevoked(ChannelId channel, ClientId client, long issuedMillis) {
        return of(channel).anyMatch(entry -> entry.end.atMillis >= issuedMillis && entry.revokesTickets()
                && entry.end.selection.client().orElse(client).equals(client));
    }

    /** The channel's orders that have reached this node since that monotonic time, newest first. */
    public synchronized List<EndOrder> ordersSince(ChannelId channel, long nanos) {
        return received(channel).takeWhile(each -> each.atNanos - nanos >= 0).map(Received::order).toList();
    }

    /** The newest orders of these channels, for a node that may have missed them. */
    public synchronized List<EndOrder.Aged> recentOrders(List<ChannelId> channels) {
        long now = clocks.nanos();
        return channels.stream().distinct().flatMap(this::received).filter(Received::timely)
                .sorted(Comparator.comparingLong(each -> now - each.atNanos)).limit(MAX_ORDERS_PER_MESSAGE)
                .map(each -> new EndOrder.Aged(each.order, TimeUnit.NANOSECONDS.toMillis(now - each.atNanos))).toList();
    }

    /** For a node that joins. The first page is after cursor 0. */
    public synchronized Page page(long after) {
        List<End> ends = new ArrayList<>();
        int chars = 0;
        for (Map<Entry, Long> kind : List.of(dismissals, orders)) {
            for (Map.Entry<Entry, Long> each : kind.entrySet()) {
                Entry entry = each.getKey();
                if (each.getValue() > after && entry.revokesTickets()
                        && (entry.received == null || entry.received.timely)) {
                    ends.add(entry.end);
                    chars += entry.end.toString().length();
                    if (chars > MAX_PAGE_CHARS) {
                        return new Page(ends, Optional.of(each.getValue()), complete.isDone());
                    }
                }
            }
        }
        return new Page(ends, Optional.empty(), complete.isDone());
    }

    /** This node has been out of the cluster. The caller completes the result when it has fetched what it missed. */
    public synchronized CompletableFuture<Boolean> beginFetch() {
        complete = new CompletableFuture<>();
        return complete;
    }

    public synchronized CompletableFuture<Boolean> whenComplete() {
        return complete.copy();
    }

    private Stream<Received> received(ChannelId channel) {
        return of(channel).map(Entry::received).filter(Objects::nonNull);
    }

    private Stream<Entry> of(ChannelId channel) {
        Deque<Entry> entries = byChannel.get(channel);
        return entries == null ? Stream.empty() : entries.stream();
    }
}
