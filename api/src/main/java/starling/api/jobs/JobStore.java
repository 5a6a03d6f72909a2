package starling.api.jobs;

import akka.actor.typed.SupervisorStrategy;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Json;

/**
 * Keeps a node's jobs in its journal, under a persistence id that older versions never read. An event is a line of JSON: a whole job, or
 * only a {@code job_id} for its removal. A snapshot is a line for each job.
 */
@NullMarked
final class JobStore extends EventSourcedBehavior<JobStore.Write, String, Map<String, Job>> {
    private static final int EVENTS_PER_SNAPSHOT = 200;

    /** @param done gets all jobs once the events are stored; never completes if that fails */
    record Write(List<String> events, CompletableFuture<Collection<Job>> done) {}

    JobStore(String node) {
        super(PersistenceId.ofUniqueId("jobs|" + node),
                SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 0.2));
    }

    @Override
    public Map<String, Job> emptyState() {
        return Map.of();
    }

    @Override
    public CommandHandler<Write, String, Map<String, Job>> commandHandler() {
        return (state, write) -> Effect().persist(write.events())
                .thenRun(stored -> write.done().complete(stored.values()));
    }

    @Override
    public EventHandler<Map<String, Job>, String> eventHandler() {
        return JobStore::apply;
    }

    static Map<String, Job> apply(Map<String, Job> jobs, String lines) {
        Map<String, Job> next = new LinkedHashMap<>(jobs);
        lines.lines().flatMap(line -> Json.readObject(line).stream()).map(Job::new)
                .forEach(job -> next.compute(job.id(), (id, before) -> job.json().has("type") ? job : null));
        return next;
    }

    @Override
    public SnapshotAdapter<Map<String, Job>> snapshotAdapter() {
        return new SnapshotAdapter<>() {
            @Override
            public Object toJournal(Map<String, Job> jobs) {
                return String.join("\n", jobs.values().stream().map(job -> Json.write(job.json())).toList());
            }

            @Override
            public Map<String, Job> fromJournal(Object lines) {
                return apply(Map.of(), (String) lines);
            }
        };
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
    }
}
