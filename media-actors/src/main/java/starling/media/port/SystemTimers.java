package starling.media.port;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JDK's timers and threads. */
@NullMarked
record SystemTimers(Executor background) implements Timers {
    private static final Logger LOG = LoggerFactory.getLogger(SystemTimers.class);
    static final Timers INSTANCE = new SystemTimers(new CompletableFuture<>().defaultExecutor());

    @Override
    public Executor delayed(Duration delay, Executor executor) {
        return CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, executor);
    }

    @Override
    public ScheduledThreadPoolExecutor thread(ThreadFactory factory) {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, factory) {
            /** The executor would keep a task's failure in a future that nobody reads. */
            @Override
            protected void afterExecute(Runnable task, @Nullable Throwable unused) {
                if (task instanceof Future<?> result && result.isDone() && !result.isCancelled()) {
                    try {
                        result.get();
                    } catch (ExecutionException e) {
                        LOG.error("TASK-FAILED | thread={} please report this", Thread.currentThread().getName(),
                                e.getCause());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }
            }
        };
        thread.setRemoveOnCancelPolicy(true);
        return thread;
    }

    @Override
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        return future.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, Duration timeout) {
        return future.completeOnTimeout(value, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
}
