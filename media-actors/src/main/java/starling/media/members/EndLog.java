package starling.media.members;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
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

    /** For each kind, so that orders for made-up clients push out no dismissal. Beyond it the oldest are forgotten. */
    static final int CAPACITY = 20_000;
    private static final int MAX_ORDERS_PER_MESSAGE = 100;
    /** Fits into a message between nodes at three bytes for each character. */
    private static final int MAX_PAGE_CHARS = 60_000;
    private static final int MAX_PAGE_ENDS = 1_000;
    private static final Comparator<End> NEWEST_FIRST = Comparator.comparingLong(End::atMillis).reversed()
            .thenComparing(
                    end -> end.selection.connection().map(ConnectionId::value).orElseGet(end.selection::toString));

    /**
     * What a reconnecting client is checked against: it revokes the selected clients' earlier tickets. Crosses nodes.
     *
     * @param selection a channel or a client; for a dismissal a client and its connection
     * @param reason the close reason of a dismissal
     * @param atMillis wall clock time, as in a session ticket
     */
    public record End(MemberSelection selection, String reason, long atMillis) {}

    /** @param complete whether this copy has caught up with the cluster */
    public record Page(List<End> ends, boolean last, boolean complete) {}

    private record Received(EndOrder order, long atNanos, boolean timely) {}

    /** The ends of one kind. */
    private static final class Ends {
        final NavigableSet<End> newestFirst = new TreeSet<>(NEWEST_FIRST);
        final Map<MemberSelection, End> latest = new HashMap<>();

        void add(End end) {
            newestFirst.add(end);
            keys(end).forEach(key -> latest.merge(key, end, BinaryOperator.minBy(NEWEST_FIRST)));
            if (newestFirst.size() > CAPACITY) {
                End oldest = requireNonNull(newestFirst.pollLast());
                keys(oldest).forEach(key -> latest.remove(key, oldest));
            }
        }

        private static Stream<MemberSelection> keys(End end) {
            ChannelId channel = end.selection.channel();
            return Stream.concat(end.selection.connection().map(id -> MemberSelection.of(channel, id)).stream(),
                    Stream.of(
                            new MemberSelection(channel, end.selection.client(), Optional.empty(), Optional.empty())));
        }
    }

    private final Clocks clocks;
    /** For takeovers and rejoining nodes, newest first. */
    private final Deque<Received> orders = new ArrayDeque<>();
    /** For reconnections: dismissals, tickets that orders have revoked, and those of orders that are not passed on. */
    private final Ends dismissed = new Ends();
    private final Ends revoked = new Ends();
    private final Ends revokedLate = new Ends();
    private CompletableFuture<Boolean> complete = CompletableFuture.completedFuture(true);

    public EndLog(Clocks clocks) {
        this.clocks = clocks;
    }

    /** @param timely false if the order may be much older, because this node has hung. Other nodes do not get it then */
    public synchronized void add(EndOrder order, boolean timely) {
        orders.addFirst(new Received(order, clocks.nanos(), timely));
        if (orders.size() > CAPACITY) {
            orders.removeLast();
        }
        // A ticket names neither a connection nor a role. A termination is repeated, and must spare the channel's next session.
        if (order.selection().connection().isEmpty() && order.selection().role().isEmpty()
                && order.session().isEmpty()) {
            revoke(order.selection(), timely);
        }
    }

    public synchronized void revoke(MemberSelection clients, boolean timely) {
        (timely ? revoked : revokedLate).add(new End(clients, "", clocks.ofDay().millis()));
    }

    /** A dismissal, or an end from another node's copy. A duplicate changes nothing. */
    public synchronized void add(End end) {
        (end.selection.connection().isPresent() ? dismissed : revoked).add(end);
    }

    /** The close reason, if that connection was ended on purpose. */
    public synchronized Optional<String> reason(ChannelId channel, ConnectionId connection) {
        return Optional.ofNullable(dismissed.latest.get(MemberSelection.of(channel, connection))).map(End::reason);
    }

    public synchronized boolean isRevoked(ChannelId channel, ClientId client, long issuedMillis) {
        return Stream.of(dismissed, revoked, revokedLate)
                .flatMap(kind -> Stream.of(MemberSelection.of(channel, client), MemberSelection.all(channel))
                        .map(kind.latest::get))
                .anyMatch(end -> end != null && end.atMillis >= issuedMillis);
    }

    /** The channel's orders that have reached this node since that monotonic time, newest first. */
    public synchronized List<EndOrder> ordersSince(ChannelId channel, long nanos) {
        return orders.stream().takeWhile(each -> each.atNanos - nanos >= 0).map(Received::order)
                .filter(order -> order.selection().channel().equals(channel)).toList();
    }

    /** The newest orders of these channels, with their ages, for a node that may have missed them. */
    public synchronized List<EndOrder.Aged> recentOrders(List<ChannelId> channels) {
        long now = clocks.nanos();
        return orders.stream().filter(each -> each.timely && channels.contains(each.order.selection().channel()))
                .limit(MAX_ORDERS_PER_MESSAGE)
                .map(each -> new EndOrder.Aged(each.order, TimeUnit.NANOSECONDS.toMillis(now - each.atNanos))).toList();
    }

    /** For a node that joins. The newest come first, because it may have to admit clients before it has all. */
    public synchronized Page page(Optional<End> after) {
        Iterator<End> rest = Stream.of(dismissed, revoked)
                .flatMap(
                        kind -> after.map(end -> kind.newestFirst.tailSet(end, false)).orElse(kind.newestFirst).stream()
                                .limit(MAX_PAGE_ENDS))
                .sorted(NEWEST_FIRST).iterator();
        List<End> ends = new ArrayList<>();
        // The text of an end has over 100 characters, so a page is full before one kind runs out here.
        for (int chars = 0; chars < MAX_PAGE_CHARS
                && rest.hasNext(); chars += ends.get(ends.size() - 1).toString().length()) {
            ends.add(rest.next());
        }
        return new Page(ends, !rest.hasNext(), complete.getNow(false));
    }

    /** This node has been out of the cluster. The caller completes the result with whether it has fetched all that it missed. */
    public synchronized CompletableFuture<Boolean> beginFetch() {
        complete = new CompletableFuture<>();
        return complete;
    }

    public synchronized CompletableFuture<Boolean> whenFetched() {
        return complete.copy();
    }
}
