package starling.api.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.members.NodeCalls;
import starling.core.json.Json;

class JobQueueTest implements Task {
    private final BlockingQueue<ObjectNode> events = new LinkedBlockingQueue<>();
    /** How the next run ends: with this error, or well if it is empty. */
    private final BlockingQueue<String> endings = new LinkedBlockingQueue<>();
    private volatile Map<String, Job> stored = Map.of();
    private volatile boolean diskFull;
    private volatile int process;
    private final BlockingQueue<Boolean> recovered = new LinkedBlockingQueue<>();
    private int created;
    private JobQueue queue = restart();

    @Override
    public int limit() {
        return 1;
    }

    @Override
    public Job accept(Job job) {
        return job;
    }

    @Override
    public void run(Job job, JobRun run, ObjectNode outcome) throws IOException, InterruptedException {
        recovered.add(run.recovered);
        String error = endings.take();
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }

    /** The process before is dead: it neither writes nor reports. */
    private JobQueue restart() {
        int own = ++process;
        queue = new JobQueue("here", lines -> own == process ? write(lines) : Optional.empty(), job -> this, event -> {
            if (own == process) {
                events.add(event);
            }
        }, InstantSource.system());
        return queue;
    }

    private Optional<Collection<Job>> write(List<String> lines) {
        if (diskFull) {
            return Optional.empty();
        }
        lines.forEach(line -> stored = JobStore.apply(stored, line));
        return Optional.of(stored.values());
    }

    private Job job(String id, String type) {
        return Job.create(id, Json.object().put("type", type).put("channel_id", "c"), Instant.ofEpochSecond(created++));
    }

    private ObjectNode expect(String type, String id) throws InterruptedException {
        ObjectNode event = Objects.requireNonNull(events.poll(30, TimeUnit.SECONDS), type);
        assertEquals(type + " " + id, event.path("type").asText() + " " + event.at("/data/job_id").asText());
        return event;
    }

    @AfterEach
    void endThreads() {
        process++;
        endings.addAll(List.of("", "", "", ""));
    }

    @Test
    void shouldRunCompositionsInTurnAndReportEachEnd() throws Exception {
        queue.submit(job("a", "compose"));
        assertTrue(queue.submit(job("b", "compose")).is(Job.State.QUEUED));
        expect("job.started", "a");

        endings.addAll(List.of("no room\n", ""));

        assertEquals("no room?", expect("job.failed", "a").at("/data/error").asText());
        expect("job.started", "b");
        expect("job.succeeded", "b");
    }

    @Test
    void shouldRefuseAStreamThatCannotStartAtOnce() {
        queue.submit(job("a", "hls"));

        assertEquals(JobException.Reason.UNAVAILABLE,
                assertThrows(JobException.class, () -> queue.submit(job("b", "hls"))).reason());
    }

    @Test
    void shouldKeepTheSlotOfACanceledJobUntilItHasEnded() throws Exception {
        queue.submit(job("a", "compose"));
        queue.submit(job("b", "compose"));
        queue.cancel("a");
        queue.advance();
        expect("job.started", "a");
        expect("job.canceled", "a");
        assertTrue(events.isEmpty());

        endings.add("killed");

        expect("job.started", "b");
        assertTrue(queue.all().get(0).is(Job.State.CANCELED));
    }

    @Test
    void shouldRunAgainAfterACrashButNotForEver() throws Exception {
        queue.submit(job("a", "compose"));
        String id = expect("job.started", "a").path("id").asText();

        for (int crashes = 1; crashes < JobQueue.MAX_CRASHES; crashes++) {
            restart().advance();
            assertEquals(id, expect("job.started", "a").path("id").asText());
        }
        restart().advance();

        assertTrue(expect("job.failed", "a").at("/data/error").asText().contains("died 3 times"));
    }

    @Test
    void shouldTellATaskThatItsNodeHasRestarted() throws Exception {
        queue.submit(job("a", "hls"));
        assertEquals(false, recovered.poll(30, TimeUnit.SECONDS));
        restart().advance();
        assertEquals(true, recovered.poll(30, TimeUnit.SECONDS));
        queue.stop();
        restart().advance();
        assertEquals(true, recovered.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void shouldNotStartAHeldJobThatWasCanceledOnItsWayToThisNode() {
        Job job = job("a", "compose");
        queue.hold(job);
        queue.cancel("a");

        assertTrue(queue.submit(job).is(Job.State.CANCELED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCancelAJobOnTheNodeThatWasJustTakingIt(boolean answerIsLost) {
        ObjectNode other = Json.object().put("load", 0);
        ArrayNode taken = other.putArray("jobs");
        List<String> operations = new ArrayList<>();
        NodeCalls calls = new NodeCalls("other", Optional::empty);
        calls.answer(text -> {
            ObjectNode request = Json.readObject(text).orElseThrow();
            String operation = request.path("operation").asText();
            operations.add(operation);
            if (operation.equals("submit")) {
                taken.add(request.withObjectProperty("argument").put("node_name", "other"));
                queue.cancel("a");
                if (answerIsLost) {
                    return CompletableFuture.failedStage(new IOException("timeout"));
                }
            }
            return CompletableFuture.completedStage(Json.bytes(other));
        });
        HeldJobs held = new HeldJobs(queue, new ClusterJobs(calls));
        queue.hold(job("a", "compose"));

        if (answerIsLost) {
            assertThrows(CompletionException.class, held::handOver);
        }
        held.handOver();

        assertEquals(List.of("list", "load", "submit", "list", "cancel"), operations);
    }

    @Test
    void shouldNotCountAStopAsACrash() throws Exception {
        queue.submit(job("a", "compose"));

        for (int stops = 0; stops <= JobQueue.MAX_CRASHES; stops++) {
            expect("job.started", "a");
            queue.stop();
            restart().advance();
        }

        expect("job.started", "a");
    }

    @Test
    void shouldRefuseNewJobsButReportAndKeepOthersWhileTheDiskIsFull() throws Exception {
        queue.submit(job("a", "compose"));
        expect("job.started", "a");
        diskFull = true;

        assertThrows(JobException.class, () -> queue.submit(job("refused", "compose")));
        queue.hold(job("held", "compose"));
        endings.add("No space left on device");
        expect("job.failed", "a");
        diskFull = false;
        queue.advance();
        restart().advance();

        assertEquals(List.of("a failed", "held queued"),
                queue.all().stream().map(job -> job.id() + " " + job.text("state")).toList());
    }

    @Test
    void shouldForgetTheOldestEndedJobs() {
        for (int i = 0; i <= JobQueue.MAX_ENDED; i++) {
            queue.hold(job("j" + i, "compose"));
            queue.cancel("j" + i);
        }

        assertEquals(JobQueue.MAX_ENDED, stored.size());
        assertFalse(stored.containsKey("j0"));
    }
}
