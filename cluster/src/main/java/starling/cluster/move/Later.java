package starling.cluster.move;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs something later, on any thread. */
@FunctionalInterface
public interface Later {
    /** By the machine's clock. */
    Later SYSTEM = (delay, task) -> CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
            .execute(task);

    void run(Duration delay, Runnable task);
}
