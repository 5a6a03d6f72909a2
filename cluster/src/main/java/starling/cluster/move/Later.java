package starling.cluster.move;

import java.time.Duration;

/** Runs something later, on any thread. */
@FunctionalInterface
public interface Later {
    void run(Duration delay, Runnable task);
}
