package starling.partition.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import starling.media.port.Timers;
import starling.partition.simulation.EventQueue.Event;

/** The timers and threads of a process, or of an actor system in it. They wait while the process is paused, and vanish when it ends. */
final class Host implements Timers {
    final EventQueue queue;
    final String name;
    /** This host, or the process that it is a part of. */
    final Host process;
    /** The longest wait of an actor or a pooled task for a thread. */
    long cpuDelayNanos = 1;
    /** The same in an overload, which spares the threads with priority. */
    long overloadNanos;
    private final List<Event> held = new ArrayList<>();
    private final List<Runnable> endings = new ArrayList<>();
    private boolean alive = true;
    private boolean paused;

    Host(EventQueue queue, Host parent, String name) {
        this.queue = queue;
        this.name = name;
        this.process = parent == null ? this : parent;
        if (parent != null) {
            parent.atEnd(this::end);
        }
    }

    boolean isAlive() {
        return alive && process.alive;
    }

    boolean isRunning() {
        return isAlive() && !process.paused;
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        held.forEach(event -> queue.add(event, 0));
        held.clear();
    }

    boolean holds(Event event) {
        return process.paused && process.held.add(event);
    }

    void atEnd(Runnable task) {
        endings.add(task);
    }

    void end() {
        if (alive) {
            alive = false;
            resume();
            List.copyOf(endings).forEach(Runnable::run);
        }
    }

    Event post(long delayNanos, Runnable task) {
        return queue.add(new Event(this, task, false), delayNanos);
    }

    void every(long intervalNanos, Runnable task) {
        post(intervalNanos, () -> {
            task.run();
            every(intervalNanos, task);
        });
    }

    /** Draws the wait for a thread. Most waits in an overload are short, and some are very long. */
    long cpuDelay(boolean priority) {
        long overload = priority ? 0 : process.overloadNanos;
        return queue.random.nextLong(process.cpuDelayNanos)
                + (overload == 0 ? 0 : queue.random.nextLong(overload) >> queue.random.nextInt(8));
    }

    @Override
    public Executor background() {
        return task -> post(cpuDelay(false), task);
    }

    @Override
    public Executor delayed(Duration delay, Executor executor) {
        return task -> post(delay.toNanos(), () -> executor.execute(task));
    }

    @Override
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        return unlessDone(future, timeout, () -> future.completeExceptionally(new TimeoutException()));
    }

    @Override
    public <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, Duration timeout) {
        return unlessDone(future, timeout, () -> future.complete(value));
    }

    private <T> CompletableFuture<T> unlessDone(CompletableFuture<T> future, Duration timeout, Runnable task) {
        if (!future.isDone()) {
            Event timer = post(timeout.toNanos(), task);
            var unused = future.whenComplete((value, failure) -> timer.cancelled = true);
        }
        return future;
    }

    @Override
    public ScheduledThreadPoolExecutor thread(ThreadFactory factory) {
        return new VirtualThread();
    }

    /** Starts no thread. Its futures can only be cancelled. */
    private final class VirtualThread extends ScheduledThreadPoolExecutor {
        private boolean stopped;

        VirtualThread() {
            super(0);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            Timer timer = new Timer();
            if (isShutdown()) {
                getRejectedExecutionHandler().rejectedExecution(task, this);
            } else {
                post(unit.toNanos(delay), () -> {
                    if (!stopped && !timer.isCancelled()) {
                        task.run();
                    }
                });
            }
            return timer;
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            return schedule(() -> {
                task.run();
                if (!isShutdown()) {
                    var unused = scheduleWithFixedDelay(task, delay, delay, unit);
                }
            }, first, unit);
        }

        @Override
        public List<Runnable> shutdownNow() {
            stopped = true;
            return super.shutdownNow();
        }
    }

    private static final class Timer extends FutureTask<Boolean> implements ScheduledFuture<Boolean> {
        Timer() {
            super(() -> true);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException();
        }
    }
}
