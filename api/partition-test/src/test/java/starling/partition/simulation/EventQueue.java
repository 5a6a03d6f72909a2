package starling.partition.simulation;

import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** The one thread and the one clock of a simulation. Events run in the order of their times, and then of their scheduling. */
final class EventQueue {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    static final class Event implements Comparable<Event> {
        private final Host host;
        private final Runnable task;
        /** An actor's mailbox, which has to run even on a dead host, or the actor would never stop. */
        private final boolean mailbox;
        private long atNanos;
        private long order;
        boolean cancelled;

        Event(Host host, Runnable task, boolean mailbox) {
            this.host = host;
            this.task = task;
            this.mailbox = mailbox;
        }

        @Override
        public int compareTo(Event other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(order, other.order);
        }
    }

    /** Draws by host and time instead of in sequence. One more message then changes no other delay, so the runs of two builds stay comparable. */
    private final class Steady implements RandomGenerator {
        private final long seed;
        private final SplittableRandom setup;

        Steady(long seed) {
            this.seed = seed;
            this.setup = new SplittableRandom(seed);
        }

        @Override
        public long nextLong() {
            return now == 0
                    ? setup.nextLong()
                    : new SplittableRandom(seed + 31 * (now / (100 * MILLI)) + ((long) current.name.hashCode() << 32))
                            .nextLong();
        }

        /** The default would draw again for some values, and get the same one for ever. */
        @Override
        public long nextLong(long origin, long bound) {
            return origin + Math.floorMod(nextLong(), bound - origin);
        }

        @Override
        public long nextLong(long bound) {
            return nextLong(0, bound);
        }

        @Override
        public int nextInt(int bound) {
            return (int) nextLong(0, bound);
        }
    }

    final RandomGenerator random;
    /** The clients, the backend and the network, which never fail. */
    final Host world = new Host(this, null, "world");
    /** Whose event is running. */
    Host current = world;
    long now;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Runnable afterEvent;
    private final BiConsumer<Host, Throwable> failed;
    private long scheduled;

    /** @param steady see {@link Steady} */
    EventQueue(long seed, boolean steady, Runnable afterEvent, BiConsumer<Host, Throwable> failed) {
        this.random = steady ? new Steady(seed) : new SplittableRandom(seed);
        this.afterEvent = afterEvent;
        this.failed = failed;
    }

    Event add(Event event, long delayNanos) {
        if (event.mailbox || event.host.isAlive()) {
            event.atNanos = now + Math.max(0, delayNanos);
            event.order = scheduled++;
            events.add(event);
        }
        return event;
    }

    long between(long fromNanos, long toNanos) {
        return random.nextLong(fromNanos, toNanos);
    }

    /** Runs events until the condition holds, or the time is over. */
    void run(long forNanos, BooleanSupplier until) {
        long end = now + forNanos;
        afterEvent.run();
        while (!until.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.atNanos > end) {
                now = end;
                return;
            }
            now = events.remove().atNanos;
            run(next);
        }
    }

    private void run(Event event) {
        if (event.cancelled || !(event.mailbox || event.host.isAlive()) || event.host.holds(event)) {
            return;
        }
        current = event.host;
        try {
            event.task.run();
        } catch (RuntimeException e) {
            if (event.host == world) {
                throw e;
            }
            failed.accept(event.host, e);
        }
        current = world;
        afterEvent.run();
    }
}
