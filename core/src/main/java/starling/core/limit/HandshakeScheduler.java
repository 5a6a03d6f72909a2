package starling.core.limit;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connection does the next step of its TLS handshake. Client addresses take turns, so a crowd from one address delays another
 * address by one step at a time. Handshakes in progress get most turns, so that they finish under overload. Not thread safe.
 *
 * @param <T> a connection whose input has arrived; it must not be added again while it waits
 */
@NullMarked
public final class HandshakeScheduler<T> {
    /** A handshake has up to three further steps. They get no absolute priority, because a client can split its input into any number. */
    private static final int TURNS_PER_NEW_HANDSHAKE = 4;

    private final RoundRobin<T> fresh = new RoundRobin<>();
    private final RoundRobin<T> inProgress = new RoundRobin<>();
    private final int maxNew;
    private int turn;

    /** @param maxNew how many connections may wait for their first step */
    public HandshakeScheduler(int maxNew) {
        this.maxNew = maxNew;
    }

    /** Queues a first step. If too many wait, removes and returns the newest connection of the address that has the most. */
    public @Nullable T addNew(InetAddress client, T connection) {
        fresh.add(client, connection);
        return fresh.size > maxNew ? fresh.removeNewestOfLargest(client) : null;
    }

    /** Queues a further step. */
    public void addInProgress(InetAddress client, T connection) {
        inProgress.add(client, connection);
    }

    /** Does nothing if the connection does not wait. */
    public void remove(InetAddress client, T connection) {
        fresh.remove(client, connection);
        inProgress.remove(client, connection);
    }

    public boolean isEmpty() {
        return fresh.size + inProgress.size == 0;
    }

    /** Removes and returns the connection whose turn it is. Requires {@code !isEmpty()}. */
    public T next() {
        turn = (turn + 1) % TURNS_PER_NEW_HANDSHAKE;
        return inProgress.size == 0 || (turn == 0 && fresh.size > 0) ? fresh.next() : inProgress.next();
    }

    private static final class RoundRobin<T> {
        /** In the order of their turns. No queue is empty. */
        private final Map<InetAddress, Deque<T>> queues = new LinkedHashMap<>();
        private int size;

        void add(InetAddress client, T connection) {
            queues.computeIfAbsent(client, address -> new ArrayDeque<>(1)).add(connection);
            size++;
        }

        T next() {
            Map.Entry<InetAddress, Deque<T>> first = queues.entrySet().iterator().next();
            InetAddress client = first.getKey();
            Deque<T> queue = first.getValue();
            queues.remove(client);
            if (queue.size() > 1) {
                queues.put(client, queue);
            }
            size--;
            return queue.remove();
        }

        void remove(InetAddress client, T connection) {
            Deque<T> queue = queues.get(client);
            if (queue != null && queue.remove(connection)) {
                onRemoved(client, queue);
            }
        }

        /** Of equally large queues, that of {@code latest} loses. */
        T removeNewestOfLargest(InetAddress latest) {
            Map.Entry<InetAddress, Deque<T>> largest = queues.entrySet().stream()
                    .max(Comparator.<Map.Entry<InetAddress, Deque<T>>>comparingInt(entry -> entry.getValue().size())
                            .thenComparing(entry -> entry.getKey().equals(latest)))
                    .orElseThrow();
            T newest = largest.getValue().removeLast();
            onRemoved(largest.getKey(), largest.getValue());
            return newest;
        }

        private void onRemoved(InetAddress client, Deque<T> queue) {
            size--;
            if (queue.isEmpty()) {
                queues.remove(client);
            }
        }
    }
}
