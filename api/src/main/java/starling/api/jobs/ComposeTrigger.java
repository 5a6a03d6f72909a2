package starling.api.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.media.port.ChannelReport;
import starling.media.port.NodeEvents;

/** Queues the composition that a recording's report asks for. A node that has crashed reports before its jobs have started. Thread safe. */
@NullMarked
public final class ComposeTrigger implements NodeEvents {
    private final CompletableFuture<JobService> service = new CompletableFuture<>();
    private CompletableFuture<Void> stored = CompletableFuture.completedFuture(null);

    public void start(JobService jobs) {
        service.complete(jobs);
    }

    @Override
    public void reported(ChannelReport report) {
        if (report instanceof ChannelReport.Recorded recorded && recorded.type().equals("recording.report")) {
            JsonNode data = recorded.data().tree();
            if (data.has("compose")) {
                synchronized (this) {
                    stored = CompletableFuture.allOf(stored, service.thenCompose(jobs -> jobs.compose(data)));
                }
            }
        }
    }

    /** Completes when the jobs of all reports so far are in the journal. */
    public synchronized CompletionStage<Void> stored() {
        return stored;
    }
}
