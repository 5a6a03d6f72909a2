package starling.api.webhook;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** What waits for one thread, which sleeps while there is nothing. Bounded; may be filled from any thread. */
final class WorkQueue<T> {
    private final int limit;
    private final Queue<T> waiting = new ArrayDeque<>();
    private boolean closed;

    WorkQueue(int limit) {
        this.limit = limit;
    }

    /** Whether one more would be taken at this moment. */
    synchronized boolean hasRoom() {
        return waiting.size() < limit && !closed;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized int size() {
        return waiting.size();
    }

    /** False: too much waits, or the queue is closed; this one is not taken. */
    synchronized boolean offer(T work) {
        if (!hasRoom()) {
            return false;
        }
        waiting.add(work);
        notifyAll();
        return true;
    }

    /** The next one, waited for; empty: the queue is closed, and what waited is done. */
    synchronized Optional<T> take() throws InterruptedException {
        while (waiting.isEmpty() && !closed) {
            wait();
        }
        return Optional.ofNullable(waiting.poll());
    }

    /** The next one, for a thread that must not wait; it stays until {@link #remove}. */
    synchronized @Nullable T peek() {
        return waiting.peek();
    }

    synchronized void remove() {
        waiting.remove();
    }

    /** What waits is taken still. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
