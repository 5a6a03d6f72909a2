package starling.media.members;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;

/** The latest {@link EndOrder}s that have reached this node. Times are monotonic. Thread safe. */
@NullMarked
public final class EndOrders {
    /** Beyond these the oldest are forgotten. */
    private static final int CAPACITY = 10_000;
    private static final int MAX_PER_MESSAGE = 100;

    private record Stored(EndOrder order, long atNanos, boolean timely) {}

    private final Deque<Stored> newestFirst = new ArrayDeque<>();

    /** @param timely false if the order may be much older, because this node has hung. Other nodes do not get it then */
    public synchronized void add(EndOrder order, long nowNanos, boolean timely) {
        newestFirst.addFirst(new Stored(order, nowNanos, timely));
        if (newestFirst.size() > CAPACITY) {
            newestFirst.removeLast();
        }
    }

    public synchronized List<EndOrder> since(ChannelId channel, long nanos) {
        return newestFirst.stream().takeWhile(stored -> stored.atNanos() - nanos >= 0).map(Stored::order)
                .filter(order -> order.selection().channel().equals(channel)).toList();
    }

    public synchronized List<EndOrder.Aged> recent(Set<ChannelId> channels, long nowNanos) {
        return newestFirst.stream()
                .filter(stored -> stored.timely() && channels.contains(stored.order().selection().channel()))
                .limit(MAX_PER_MESSAGE)
                .map(stored -> new EndOrder.Aged(stored.order(),
                        TimeUnit.NANOSECONDS.toMillis(nowNanos - stored.atNanos())))
                .toList();
    }
}
