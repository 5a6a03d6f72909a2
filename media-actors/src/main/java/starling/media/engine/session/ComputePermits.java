package starling.media.engine.session;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * A semaphore that serves the oldest work first, so that a handshake that has begun finishes before later ones compute. Thread safe.
 */
final class ComputePermits {
    private record Waiter(long sinceNanos, Semaphore granted) {}

    private final LongSupplier nanoClock;
    private final Queue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::sinceNanos));
    private int free;
    /** Since when there have been waiters without a break. */
    private long contendedNanos;

    ComputePermits(int permits, LongSupplier nanoClock) {
        this.free = permits;
        this.nanoClock = nanoClock;
    }

    /** Returns a semaphore that is released when the caller has a permit. */
    synchronized Semaphore request(long sinceNanos) {
        if (free > 0) {
            free--;
            return new Semaphore(1);
        }
        if (waiters.isEmpty()) {
            contendedNanos = nanoClock.getAsLong();
        }
        Waiter waiter = new Waiter(sinceNanos, new Semaphore(0));
        waiters.add(waiter);
        return waiter.granted();
    }

    synchronized void release() {
        Waiter next = waiters.poll();
        if (next == null) {
            free++;
        } else {
            next.granted().release();
        }
    }

    /** Whether work that is older than this waits. */
    synchronized boolean hasOlderThan(long sinceNanos) {
        return !waiters.isEmpty() && waiters.element().sinceNanos() < sinceNanos;
    }

    /** For how long all permits have been in use and more were wanted; 0 if nobody waits. */
    synchronized long contendedForNanos() {
        return waiters.isEmpty() ? 0 : nanoClock.getAsLong() - contendedNanos;
    }
}
