package starling.api.jobs;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Gives the jobs that this node only holds to nodes that run them. For one thread. */
@NullMarked
final class HeldJobs {
    private final JobQueue queue;
    private final ClusterJobs cluster;
    /** The ids of jobs that another node may have taken without its answer arriving. */
    private final Set<String> offered = new HashSet<>();

    HeldJobs(JobQueue queue, ClusterJobs cluster) {
        this.queue = queue;
        this.cluster = cluster;
    }

    /** Blocks. After a {@link java.util.concurrent.CompletionException}, call it again later. */
    void handOver() {
        for (Job job : queue.all()) {
            if (job.node().isEmpty() && !job.hasEnded()) {
                offered.add(job.id());
                cluster.handOver(job).toCompletableFuture().join();
            }
            if (offered.contains(job.id())) {
                if (job.node().isEmpty() && !queue.release(job)) {
                    cluster.cancelTaken(job).toCompletableFuture().join();
                }
                offered.remove(job.id());
            }
        }
    }
}
