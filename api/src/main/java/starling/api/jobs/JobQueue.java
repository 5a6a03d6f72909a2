package starling.api.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import starling.api.jobs.Job.State;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.member.Notify;
import starling.core.text.TerminalText;
import starling.media.port.Threads;

/** The jobs of one node: their states, their threads and their events. Thread safe. Changes wait for the journal; reading never waits. */
@NullMarked
final class JobQueue {
    static final int MAX_UNFINISHED = 1000;
    static final int MAX_ENDED = 200;
    /** A job that takes its node down must not do so for ever. */
    static final int MAX_CRASHES = 3;
    private static final Logger LOG = LoggerFactory.getLogger(JobQueue.class);
    private static final int MAX_ERROR = 1000;
    /** A service manager signals FFmpeg and the node together, and FFmpeg may end first. */
    private static final long STOP_RACE_MILLIS = 500;

    private final String self;
    private final Journal journal;
    private final Function<Job, Task> tasks;
    private final Consumer<ObjectNode> events;
    private final InstantSource clock;
    private final Map<String, Job> jobs = new ConcurrentHashMap<>();
    /** A canceled job stays here until its programs have ended. */
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<State, Long> ended = new ConcurrentHashMap<>();
    /** The ids of jobs that have changed or were removed, and that the journal does not have yet. */
    private final Set<String> unsaved = new HashSet<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean loaded;

    interface Journal {
        /** Stores events of {@link JobStore}, and returns all stored jobs; empty if that has failed. Then {@link #advance} must be called later. */
        Optional<Collection<Job>> write(List<String> events);
    }

    private record Running(Task task, JobRun run) {}

    JobQueue(String self, Journal journal, Function<Job, Task> tasks, Consumer<ObjectNode> events,
            InstantSource clock) {
        this.self = self;
        this.journal = journal;
        this.tasks = tasks;
        this.events = events;
        this.clock = clock;
    }

    /** So that no job seems unknown just after a start. */
    void awaitLoaded() throws IOException {
        if (!loaded && !load()) {
            throw new IOException("the journal cannot be read");
        }
    }

    /** The oldest first. */
    List<Job> all() {
        return jobs.values().stream().sorted(Comparator.comparing(job -> job.text("created_timestamp"))).toList();
    }

    Job withProgress(Job job) {
        Running now = running.get(job.id());
        return now == null || job.hasEnded() ? job : job.with(json -> json.put("progress", now.run().progress));
    }

    /** The jobs that are queued or running, and those that have ended since the start. */
    Map<State, Long> counts() {
        Map<State, Long> counts = new EnumMap<>(State.class);
        counts.putAll(ended);
        Stream.of(State.QUEUED, State.RUNNING)
                .forEach(state -> counts.put(state, jobs.values().stream().filter(job -> job.is(state)).count()));
        return counts;
    }

    /** How many jobs of this one's kind are queued or running here. */
    long load(Job like) {
        return jobs.values().stream()
                .filter(job -> !job.hasEnded() && job.node().equals(self)
                        && job.isComposition() == like.isComposition())
                .count();
    }

    /** Takes a job for this node once it is stored. Repeating the request changes nothing. */
    synchronized Job submit(Job given) {
        Task task = tasks.apply(given);
        Job job = task.accept(given).with(json -> json.put("node_name", self));
        boolean ready = load();
        Job before = jobs.get(job.id());
        if (before != null && (!before.node().isEmpty() || before.hasEnded()) && before.attempt() >= job.attempt()) {
            return before;
        }
        int limit = job.isComposition() && task.limit() > 0 ? MAX_UNFINISHED : task.limit();
        if (load(job) >= limit) {
            throw JobException
                    .unavailable(self + " has " + load(job) + " such jobs (expected: fewer than " + limit + ")");
        }
        put(job);
        if (!ready || closed.getCount() == 0 || !save()) {
            jobs.compute(job.id(), (id, refused) -> before);
            throw JobException
                    .unavailable(self + " cannot store the job (expected: a running node with a writable journal)");
        }
        advance();
        return jobs.getOrDefault(job.id(), job);
    }

    /** Keeps a job until a node that runs jobs has taken it. */
    synchronized void hold(Job job) {
        load();
        if (!jobs.containsKey(job.id())) {
            put(job);
            if (jobs.values().stream().filter(each -> each.node().isEmpty() && !each.hasEnded())
                    .count() > MAX_UNFINISHED) {
                end(job, State.FAILED,
                        error(MAX_UNFINISHED + " jobs wait for a node (expected: one with job_compositions)"));
            }
        }
        save();
    }

    /** Forgets a held job after its hand-over. Returns false, and keeps it, if it has been canceled meanwhile. */
    synchronized boolean release(Job held) {
        Job now = jobs.get(held.id());
        if (now != null && now.node().isEmpty() && now.hasEnded()) {
            return false;
        }
        forget(held);
        return true;
    }

    /** Removes a job that another node has taken, unless that node is this one. */
    synchronized void forget(Job job) {
        Job now = jobs.get(job.id());
        if (now != null && now.attempt() == job.attempt() && now.node().equals(job.node())) {
            jobs.remove(job.id());
            unsaved.add(job.id());
            save();
        }
    }

    synchronized Job cancel(String id) {
        Job job = jobs.get(id);
        if (job == null) {
            throw new JobException(JobException.Reason.NOT_FOUND,
                    "job_id: " + id + " has just left " + self + "; call again");
        }
        if (!job.hasEnded()) {
            Optional.ofNullable(running.get(id)).ifPresent(now -> now.run().canceled = true);
            end(job, State.CANCELED, Json.object());
        }
        save();
        return jobs.getOrDefault(id, job);
    }

    /** Stores what is not stored yet, and starts the jobs that have room. */
    synchronized void advance() {
        if (!load() || !save()) {
            return;
        }
        for (Job job : all()) {
            Task task = tasks.apply(job);
            if (!job.is(State.QUEUED) || !job.node().equals(self) || running.containsKey(job.id())
                    || closed.getCount() == 0) {
                continue;
            }
            if (task.limit() == 0) {
                end(job, State.FAILED, error(self + " no longer runs such jobs (expected: RetryJob on another node)"));
            } else if (running.values().stream().filter(now -> now.task().equals(task)).count() < task.limit()) {
                start(job, task);
            }
        }
        save();
    }

    private void start(Job queued, Task task) {
        JobRun run = new JobRun(queued.json().has("started_timestamp"));
        Job job = queued.with(State.RUNNING)
                .with(json -> json.put("started_timestamp", Notify.timestamp(clock.instant())));
        put(job);
        running.put(job.id(), new Running(task, run));
        report("job.started", job);
        Thread thread = Threads.daemon("job").newThread(() -> work(job, task, run));
        thread.setPriority(Thread.MIN_PRIORITY);
        thread.start();
    }

    private void work(Job job, Task task, JobRun run) {
        ObjectNode outcome = Json.object();
        try {
            try {
                task.run(job, run, outcome);
            } catch (IOException | JobException e) {
                outcome.setAll(error(e.getClass() == IOException.class || e instanceof JobException
                        ? String.valueOf(e.getMessage())
                        : e.toString()));
                var unused = closed.await(STOP_RACE_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException | RuntimeException e) {
            LOG.error("JOB-DEFECT | job_id={}: please report this", job.id(), e);
            outcome.setAll(error("a defect; see JOB-DEFECT in sora.jsonl"));
        }
        finish(job, run, outcome);
    }

    private synchronized void finish(Job job, JobRun run, ObjectNode outcome) {
        running.remove(job.id());
        if (!run.mustEnd()) {
            end(job, outcome.has("error") ? State.FAILED : State.SUCCEEDED, outcome);
        }
        if (!run.abandoned) {
            advance();
        }
    }

    private static ObjectNode error(String message) {
        return Json.object().put("error",
                TerminalText.line(message.substring(0, Math.min(message.length(), MAX_ERROR))));
    }

    private void end(Job job, State state, ObjectNode outcome) {
        Job done = job.with(state)
                .with(json -> json.put("ended_timestamp", Notify.timestamp(clock.instant())).setAll(outcome));
        put(done);
        ended.merge(state, 1L, Long::sum);
        report("job." + state.text(), done);
        jobs.values().stream().filter(Job::hasEnded)
                .sorted(Comparator.comparing((Job each) -> each.text("ended_timestamp")).reversed()).skip(MAX_ENDED)
                .map(Job::id).toList().forEach(id -> {
                    jobs.remove(id);
                    unsaved.add(id);
                });
    }

    /** Comes before the journal, so that a crash repeats an event, with the same id, and a full disk does not hide it. */
    private void report(String type, Job job) {
        LOG.atLevel(job.is(State.FAILED) ? Level.WARN : Level.INFO)
                .log("JOB | job_id={} type={} state={}{}", job.id(), job.text("type"), job.text("state"),
                        job.json().has("error") ? ": " + job.text("error") : "");
        long seed = UUID.nameUUIDFromBytes((job.id() + job.attempt() + type).getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        events.accept(Json.object().put("type", type).put("id", SessionId.random(new SplittableRandom(seed)).value())
                .put("channel_id", job.text("channel_id")).set("data", job.shown()));
    }

    private void put(Job job) {
        jobs.put(job.id(), job);
        unsaved.add(job.id());
    }

    /** Reads the journal once. A job that is stored as running has lost its node. */
    private synchronized boolean load() {
        if (!loaded) {
            journal.write(List.of()).ifPresent(stored -> {
                stored.forEach(job -> jobs.put(job.id(), job));
                loaded = true;
                stored.stream().filter(job -> job.is(State.RUNNING)).forEach(this::recover);
            });
        }
        return loaded;
    }

    private void recover(Job job) {
        int crashes = job.json().path(Job.CRASHES).asInt() + 1;
        if (crashes < MAX_CRASHES) {
            put(job.with(State.QUEUED).with(json -> json.put(Job.CRASHES, crashes)));
        } else {
            end(job, State.FAILED,
                    error("the node has died " + crashes + " times during this job (expected: enough memory)"));
        }
    }

    private boolean save() {
        if (unsaved.isEmpty()) {
            return true;
        }
        if (!loaded
                || journal.write(unsaved.stream().map(id -> Json.write(Optional.ofNullable(jobs.get(id)).map(Job::json)
                        .orElseGet(() -> Json.object().put("job_id", id)))).toList()).isEmpty()) {
            LOG.error("JOB-JOURNAL | {} changes of jobs are not stored yet (expected: a writable journal)",
                    unsaved.size());
            return false;
        }
        unsaved.clear();
        return true;
    }

    /** Kills what runs, and stores it as queued for the next start. Jobs can still be held. */
    synchronized void stop() {
        closed.countDown();
        running.values().forEach(now -> now.run().abandoned = true);
        all().stream().filter(job -> job.is(State.RUNNING)).forEach(job -> put(job.with(State.QUEUED)));
        save();
    }
}
