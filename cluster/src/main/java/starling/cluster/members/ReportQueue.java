package starling.cluster.members;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Sends reports to entities in order and in batches, which saves a thread wake-up for each. Thread safe. */
@NullMarked
final class ReportQueue<R> {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final int BATCH = 2_000;
    /** Further reports are dropped; their entities ask the nodes instead. */
    static final int CAPACITY = 20_000;

    private final Queue<R> waiting = new LinkedBlockingQueue<>(CAPACITY);
    private final BooleanSupplier paused;
    private final Consumer<R> send;

    ReportQueue(BooleanSupplier paused, Consumer<R> send) {
        this.paused = paused;
        this.send = send;
    }

    void add(R report) {
        waiting.offer(report);
    }

    /** To be called every {@link #INTERVAL}, by one thread at a time. */
    void flush() {
        if (waiting.isEmpty() || paused.getAsBoolean()) {
            return;
        }
        for (int left = Math.min(BATCH, waiting.size()); left > 0; left--) {
            send.accept(waiting.remove());
        }
    }
}
