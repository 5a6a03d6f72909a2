package starling.cluster.link;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ForkJoinExecutorConfigurator;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.concurrent.ForkJoinPool.ForkJoinWorkerThreadFactory;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.ThreadFactory;

/** Akka's fork-join-executor, configured as that one, with threads of one priority whoever needed them first. */
abstract class PriorityExecutor extends ForkJoinExecutorConfigurator {
    private static final String MAX_THREADS = "parallelism-max";
    private static final int CORES_PER_MAX = 8;

    private final int priority;

    PriorityExecutor(Config dispatcher, DispatcherPrerequisites prerequisites, int priority) {
        super(scaled(dispatcher.getConfig("fork-join-executor"), Runtime.getRuntime().availableProcessors()),
                prerequisites);
        this.priority = priority;
    }

    /** The configured maximum holds up to eight cores, and grows in proportion above. */
    static Config scaled(Config pool, int cores) {
        int threads = pool.getInt(MAX_THREADS) * Math.max(CORES_PER_MAX, cores) / CORES_PER_MAX;
        return pool.withValue(MAX_THREADS, ConfigValueFactory.fromAnyRef(threads));
    }

    @Override
    public final ForkJoinWorkerThreadFactory validate(ThreadFactory threads) {
        ForkJoinWorkerThreadFactory akkas = super.validate(threads);
        return pool -> {
            ForkJoinWorkerThread thread = akkas.newThread(pool);
            thread.setPriority(priority);
            return thread;
        };
    }
}
