package starling.testing;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * An Akka scheduler and a clock that advance only when the test says so. Actors on the calling thread have finished when a call returns.
 * Akka's {@code ManualTime} sleeps for 100 ms instead, which is slow, and too short on a busy machine.
 */
@NullMarked
public final class VirtualTime extends AbstractScheduler {
    /** Timers are rounded up to this. */
    public static final Duration STEP = Duration.ofMillis(1);

    /** Makes this class the scheduler of an actor system. */
    public static final Config CONFIG = ConfigFactory
            .parseString("akka.scheduler.implementation = " + VirtualTime.class.getName());

    /** Also runs every actor on the thread that sends to it. */
    public static final Config SYNCHRONOUS = CONFIG.withFallback(ConfigFactory.parseString("""
            akka.actor.default-dispatcher.type = akka.testkit.CallingThreadDispatcherConfigurator
            akka.actor.internal-dispatcher.type = akka.testkit.CallingThreadDispatcherConfigurator
            """));

    private final TreeSet<Task> tasks = new TreeSet<>(
            Comparator.<Task>comparingLong(task -> task.dueNanos).thenComparingLong(task -> task.number));
    private long scheduled;
    private volatile long nanos;

    /** Called by Akka. */
    public VirtualTime(Config config, LoggingAdapter log, ThreadFactory threads) {}

    public static VirtualTime of(ActorSystem<?> system) {
        return (VirtualTime) system.classicSystem().scheduler();
    }

    public long nanos() {
        return nanos;
    }

    public void step() {
        pass(STEP);
    }

    /** Runs the timers that become due, each at its own time. */
    public void pass(Duration duration) {
        long endNanos = nanos + duration.toNanos();
        for (Task due = takeDue(endNanos); due != null; due = takeDue(endNanos)) {
            nanos = due.dueNanos;
            due.executor.execute(due.runnable);
        }
        nanos = endNanos;
    }

    private synchronized @Nullable Task takeDue(long endNanos) {
        return tasks.isEmpty() || tasks.first().dueNanos > endNanos ? null : tasks.pollFirst();
    }

    @Override
    public double maxFrequency() {
        return 1000;
    }

    @Override
    public synchronized Cancellable scheduleOnce(FiniteDuration delay, Runnable runnable, ExecutionContext executor) {
        long steps = Math.max(1, -Math.floorDiv(-delay.toNanos(), STEP.toNanos()));
        Task task = new Task(nanos + steps * STEP.toNanos(), scheduled++, runnable, executor);
        tasks.add(task);
        return task;
    }

    /** Deprecated for callers only: Akka implements fixed rates with it. */
    @Override
    @SuppressWarnings("deprecation")
    public Cancellable schedule(FiniteDuration first, FiniteDuration interval, Runnable runnable,
            ExecutionContext executor) {
        throw new UnsupportedOperationException("nothing in these tests runs at a fixed rate");
    }

    private final class Task implements Cancellable {
        private final long dueNanos;
        private final long number;
        private final Runnable runnable;
        private final ExecutionContext executor;
        private volatile boolean cancelled;

        private Task(long dueNanos, long number, Runnable runnable, ExecutionContext executor) {
            this.dueNanos = dueNanos;
            this.number = number;
            this.runnable = runnable;
            this.executor = executor;
        }

        @Override
        public boolean cancel() {
            synchronized (VirtualTime.this) {
                cancelled |= tasks.remove(this);
                return cancelled;
            }
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }
    }
}
