package starling.media.actor.command;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.media.port.Timers;

/**
 * Orders a node's bursts of control work (ADR 77). If a thousand jobs began together, all would miss their timeouts and begin again. A connection or
 * a local channel has at most two jobs here. Thread safe.
 */
@NullMarked
public final class ControlQueue {
    /** A job starts while fewer are running of its own kind and of more urgent ones. */
    public static final int WINDOW = 32;
    /** A job that takes longer waits for a client or another node, which costs nothing. It stops counting. */
    public static final Duration OVERDUE = Duration.ofSeconds(3);
    /** Early media waits for the CPU and not for the window. So it is overdue only when no other has finished for this long. */
    private static final Duration STALLED = Duration.ofSeconds(1);
    /** A migration that succeeds counts for so long, because a drain sends its channels to several nodes in turn. */
    private static final Duration MIGRATION_COUNTS = Duration.ofSeconds(5);

    /** The most urgent first. */
    public enum Kind {
        /** A takeover whose media waits for it, until the client's answer. */
        TAKEOVER,
        /** A loop resumes media ahead of the takeover. It never waits, because it takes round trips and little CPU. */
        EARLY_MEDIA,
        /** The rest of that takeover, until the client's answer. */
        COMPLETION,
        /** A restored channel gets its coordinator. */
        COORDINATOR,
        /** A connection migrates here. It never waits, because its node sets the pace. */
        MIGRATION,
        /** A connection gets a standby. */
        APPOINTMENT;

        private boolean waits() {
            return this != EARLY_MEDIA && this != MIGRATION;
        }

        /** Eight migrations fill the window, so that a drain goes before the appointments, which cost more. */
        private int weight() {
            return this == MIGRATION ? WINDOW / 8 : 1;
        }
    }

    /** One piece of work, waiting or running. */
    public final class Job {
        private final Kind kind;
        private final Runnable start;
        private boolean counted;

        private Job(Kind kind, Runnable start) {
            this.kind = kind;
            this.start = start;
        }

        /** Starts it now if it still waits. */
        public void expedite() {
            synchronized (ControlQueue.this) {
                if (waiting.get(kind.ordinal()).remove(this)) {
                    run();
                }
            }
        }

        private void run() {
            counted = true;
            running[kind.ordinal()] += kind.weight();
            expireIn(kind == Kind.MIGRATION ? MIGRATION_COUNTS : OVERDUE);
            start.run();
        }

        private void expireIn(Duration delay) {
            long before = earlyMediaEnded;
            timers.after(delay, () -> {
                synchronized (ControlQueue.this) {
                    if (counted && kind == Kind.EARLY_MEDIA && earlyMediaEnded != before) {
                        expireIn(STALLED);
                    } else {
                        remove();
                    }
                }
            });
        }

        /** It is done, or no longer needed. May be called again. */
        public void end() {
            synchronized (ControlQueue.this) {
                earlyMediaEnded += counted && kind == Kind.EARLY_MEDIA ? 1 : 0;
                remove();
            }
        }

        private void remove() {
            waiting.get(kind.ordinal()).remove(this);
            running[kind.ordinal()] -= counted ? kind.weight() : 0;
            counted = false;
            startWaiting();
        }
    }

    private final Timers timers;
    private final List<Set<Job>> waiting = Stream.of(Kind.values()).<Set<Job>>map(kind -> new LinkedHashSet<>())
            .toList();
    private final int[] running = new int[Kind.values().length];
    private long earlyMediaEnded;

    public ControlQueue(Timers timers) {
        this.timers = timers;
    }

    /** {@code start} runs on any thread, perhaps at once, and must only send a message. */
    public synchronized Job add(Kind kind, Runnable start) {
        Job job = new Job(kind, start);
        if (kind.waits()) {
            waiting.get(kind.ordinal()).add(job);
            startWaiting();
        } else {
            job.run();
        }
        return job;
    }

    private void startWaiting() {
        int ahead = 0;
        for (int kind = 0; kind < running.length; kind++) {
            Set<Job> jobs = waiting.get(kind);
            while (ahead + running[kind] < WINDOW && !jobs.isEmpty()) {
                jobs.iterator().next().expedite();
            }
            ahead += running[kind];
        }
    }

    /** Whether takeovers wait for their turn. */
    public synchronized boolean hasTakeoverBacklog() {
        return !waiting.get(Kind.TAKEOVER.ordinal()).isEmpty() || !waiting.get(Kind.COMPLETION.ordinal()).isEmpty();
    }
}
