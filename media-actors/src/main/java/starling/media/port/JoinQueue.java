package starling.media.port;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.limit.JoinPacer;

/**
 * The node's admission queue: every joining client waits here between its request head and its set-up. {@link JoinPacer} sets the pace and
 * the limit. At the limit a client is refused, unless another address has more waiting: then the newest client of that address is. Thread safe.
 */
public final class JoinQueue {
    private static final Logger LOG = LoggerFactory.getLogger(JoinQueue.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Native SDKs give up after 30 s. */
    private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(22);
    /** A turn lapses, so that idle WebSockets cannot store up a burst. */
    private static final long TURN_VALID_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int PREFERRED_PER_ADDRESS = 100;
    /** Enough to show as a delay of the signaling threads, which lowers the pace, and too few to swamp them. */
    private static final int MAX_STARTING = 128;

    private final LongSupplier nanoClock;
    private final JoinPacer pacer = new JoinPacer();
    private final FairPlaces places = new FairPlaces(JoinPacer.MAX_WAITING);
    private final NavigableSet<Ticket> waiting = new TreeSet<>(
            Comparator.<Ticket>comparingLong(ticket -> ticket.sinceNanos).thenComparingLong(ticket -> ticket.number));
    /** The waiting clients that get every second turn, so that a crowd from one address does not delay the other addresses. */
    private final NavigableSet<Ticket> preferred = new TreeSet<>(waiting.comparator());
    private final AtomicInteger starting = new AtomicInteger();
    private volatile Runnable starter = () -> {};
    private boolean paced = true;
    private long issued;
    private long turns;
    private long refused;
    private long nextLogNanos;

    /** One client's position in the queue, and afterwards the proof of its turn. */
    public static final class Ticket {
        private final CompletableFuture<Boolean> turn = new CompletableFuture<>();
        private Optional<FairPlaces.Place> place = Optional.empty();
        private long number;
        private long sinceNanos;
        private long turnNanos;

        private Ticket() {}

        /** Completes with true when the set-up may begin, with false if the client is refused. Cancel it if the client leaves. */
        public CompletableFuture<Boolean> turn() {
            return turn;
        }

        public boolean isRefused() {
            return turn.isDone() && (turn.isCancelled() || !turn.join());
        }
    }

    public JoinQueue(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.nextLogNanos = nanoClock.getAsLong();
    }

    /** For {@code overload_protection = false}: set-ups begin regardless of the CPU, and the limit stays that of a burst. */
    public synchronized void disablePacing() {
        paced = false;
    }

    /** @param starter runs now and after each arrival, and must have {@link #startNext} called until the queue is empty */
    public void startWith(Runnable starter) {
        this.starter = starter;
        starter.run();
    }

    public Ticket add(InetAddress client) {
        return add(client, 0, 1);
    }

    /** Returns the turn of a client that has sent {@code connect}. If that has lapsed, the client queues again, and its first wait counts. */
    public CompletableFuture<Boolean> redeem(InetAddress client, Ticket ticket) {
        return !ticket.turn.isDone() || ticket.isRefused()
                || nanoClock.getAsLong() - ticket.turnNanos < TURN_VALID_NANOS
                        ? ticket.turn
                        : add(client, waitedNanos(ticket), 2).turn; // a full queue must not waste the turn that it has given
    }

    /** How long the client has been in the queue. */
    public synchronized long waitedNanos(Ticket ticket) {
        return (ticket.place.isPresent() ? nanoClock.getAsLong() : ticket.turnNanos) - ticket.sinceNanos;
    }

    private Ticket add(InetAddress client, long waitedNanos, int margin) {
        Ticket ticket = new Ticket();
        synchronized (this) {
            long now = nanoClock.getAsLong();
            ticket.number = issued++;
            ticket.sinceNanos = now - waitedNanos;
            pacer.onWait(waitNanos(), now); // on a swamped node, startNext may not be called for seconds
            places.allow(
                    paced ? Math.min(JoinPacer.MAX_WAITING, margin * pacer.queueLimit(now)) : JoinPacer.MAX_WAITING);
            ticket.place = places.take(client, () -> refuse(ticket));
            if (ticket.place.isEmpty()) {
                refuse(ticket);
                return ticket;
            }
            waiting.add(ticket);
            if (places.askingFrom(client) <= PREFERRED_PER_ADDRESS) {
                preferred.add(ticket);
            }
        }
        var unused = ticket.turn.whenComplete((begins, left) -> remove(ticket));
        starter.run();
        return ticket;
    }

    /**
     * Refuses the clients whose deadline has passed, and lets the next one begin if the pace allows it.
     *
     * @param cpuDelayNanos how long a set-up waits for the CPU at present
     * @return false if no client has begun
     */
    public boolean startNext(long cpuDelayNanos) {
        Ticket next;
        synchronized (this) {
            long now = nanoClock.getAsLong();
            pacer.onWait(waitNanos(), now);
            while (waitNanos() >= DEADLINE_NANOS) {
                refuse(waiting.first());
            }
            if (waiting.isEmpty()) {
                return false;
            }
            pacer.update(cpuDelayNanos, now);
            if (starting.get() >= MAX_STARTING || (paced && !pacer.tryStart())) {
                return false;
            }
            next = turns++ % 2 == 0 || preferred.isEmpty() ? waiting.first() : preferred.first();
            next.turnNanos = now;
            remove(next);
        }
        next.turn.complete(true);
        return true;
    }

    /** Counts a client that has had its turn until it reaches the signaling threads. Before that, their delay does not show it. */
    public void onStarting(CompletionStage<Void> reached) {
        starting.incrementAndGet();
        reached.thenRun(starting::decrementAndGet);
    }

    /** A client's media has come up. */
    public synchronized void onFinished() {
        pacer.onFinished();
    }

    public synchronized int waiting() {
        return waiting.size();
    }

    public synchronized long refused() {
        return refused;
    }

    synchronized boolean isBacklogged() {
        return paced && pacer.isBacklogged(nanoClock.getAsLong());
    }

    private long waitNanos() {
        return waiting.isEmpty() ? 0 : nanoClock.getAsLong() - waiting.first().sinceNanos;
    }

    /** The turn completes under the queue's lock, so its callbacks must not wait for a thread that uses the queue. */
    private void refuse(Ticket ticket) {
        remove(ticket);
        refused++;
        long now = nanoClock.getAsLong();
        ticket.turnNanos = now;
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL_NANOS;
            LOG.warn(
                    "JOINS-REFUSED | refused={} waiting={} more clients join than this node can set up; add CPU or nodes"
                            + " if this lasts (see starling_joins_refused_total)",
                    refused, waiting.size());
        }
        ticket.turn.complete(false);
    }

    private synchronized void remove(Ticket ticket) {
        waiting.remove(ticket);
        preferred.remove(ticket);
        ticket.place.ifPresent(FairPlaces.Place::release);
        ticket.place = Optional.empty();
    }
}
