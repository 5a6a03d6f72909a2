package starling.media.port;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.NullMarked;

/** Runs tasks later or on other threads. The control plane uses it in place of the JDK's timers, so that it can run in virtual time. Thread safe. */
@NullMarked
public interface Timers {
    /** For work that must leave the caller's thread. */
    Executor background();

    /** Hands each task to {@code executor} after the delay. */
    Executor delayed(Duration delay, Executor executor);

    /** Returns an executor with one thread, which logs the failures of its tasks. The caller has to shut it down. */
    ScheduledThreadPoolExecutor thread(ThreadFactory factory);

    /** As {@link CompletableFuture#orTimeout}. */
    <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout);

    /** As {@link CompletableFuture#completeOnTimeout}. */
    <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, Duration timeout);

    default Executor delayed(Duration delay) {
        return delayed(delay, background());
    }

    default void after(Duration delay, Runnable task) {
        delayed(delay).execute(task);
    }
}
