package starling.api.webhook;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** What waits for one thread, which sleeps while there is nothing. Bounded; may be filled from any thread. */
final class WorkQueue<T> {
    private final int limit;
    private final Queue<T> waiting = new ArrayDeque<>();
    private boolean closed;
    private boolean working;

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

    /** What waits, and what the thread has taken and still works on. */
    synchronized int unfinished() {
        return waiting.size() + (working ? 1 : 0);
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
        working = false;
        while (waiting.isEmpty() && !closed) {
            wait();
        }
        working = !waiting.isEmpty();
        return Optional.ofNullable(waiting.poll());
    }

    /** What waits is taken still. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
