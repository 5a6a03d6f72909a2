package starling.api.jobs;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.archive.ArchiveDirectory;
import starling.api.archive.FileLinks;
import starling.api.archive.RecordingShelf;
import starling.api.compose.WorkDirectory;
import starling.api.upload.Uploads;
import starling.cluster.StarlingNode;
import starling.core.id.ChannelId;
import starling.core.id.NodeKey;
import starling.core.json.Json;
import starling.core.settings.NodeSettings;
import starling.media.port.Threads;

/** One node's side of jobs ({@code docs/jobs.md}): it answers {@link ClusterJobs}, and gives held jobs to a node that runs them. Thread safe. */
@NullMarked
public final class JobService {
    /** Below the call page, before {@code NODE_KEY/RECORDING_ID.mp4}. */
    public static final String VIDEO_PATH = "/call/video/";
    private static final Logger LOG = LoggerFactory.getLogger(JobService.class);
    private static final int JOURNAL_SECONDS = 5;
    private static final int RETRY_SECONDS = 3;
    private static final int THREADS = 4;
    private static final int MAX_LISTED_BYTES = 150_000;
    private static final int FILES_PER_PAGE = 1000;

    private final NodeSettings settings;
    private final ClusterJobs cluster;
    private final ArchiveDirectory archives;
    private final Uploads uploads;
    private final ComposeTask compose;
    private final StreamTask stream;
    private final JobQueue queue;
    private final HeldJobs held;
    private final BooleanSupplier draining;
    private final FileLinks links = new FileLinks(new SecureRandom(), InstantSource.system());
    /** For what waits for the journal. */
    private final Executor threads = pool("jobs");
    /** A bucket that hangs must not hold up the queue. */
    private final Executor readers = pool("jobs-files");
    /** Hands jobs over one at a time, so that none goes to two nodes. */
    private final ScheduledThreadPoolExecutor dispatcher = new ScheduledThreadPoolExecutor(1,
            Threads.daemon("jobs-dispatch"),
            new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean retrying = new AtomicBoolean();
    /** For the dispatcher's thread. */
    private boolean warned;

    /** @param webhook takes the members of each event */
    public JobService(NodeSettings settings, StarlingNode node, Uploads uploads,
            BiConsumer<ChannelId, ObjectNode> webhook) {
        this.settings = settings;
        this.uploads = uploads;
        String self = settings.nodeName();
        Path directory = node.channels().recordingDirectory();
        cluster = new ClusterJobs(node.control().calls());
        archives = new ArchiveDirectory(directory);
        compose = new ComposeTask(settings.jobs(), directory, directory.resolve(".jobs").resolve(key(self)), cluster,
                uploads);
        stream = new StreamTask(settings.jobs(), settings.network());
        draining = () -> node.control().drain().status().draining();
        ActorRef<JobStore.Write> store = node.system().systemActorOf(new JobStore(self), "jobs", Props.empty());
        queue = new JobQueue(self, events -> write(store, events), this::task,
                event -> webhook.accept(new ChannelId(event.path("channel_id").asText()), event),
                InstantSource.system());
        held = new HeldJobs(queue, cluster);
        dispatcher.setKeepAliveTime(RETRY_SECONDS, TimeUnit.SECONDS);
        dispatcher.allowCoreThreadTimeOut(true);
    }

    /** Its threads are gone while nothing is asked. */
    private static Executor pool(String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(THREADS, THREADS, RETRY_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), Threads.daemon(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Names a node in paths and links. */
    public static String key(String node) {
        return String.valueOf(NodeKey.of(node));
    }

    /** Call it once the API listens, which stream jobs need. */
    public void start() {
        try {
            new WorkDirectory(compose.work()).close();
        } catch (IOException e) {
            LOG.warn("JOB-FILES | what an earlier process has left cannot be deleted: {}", e.toString());
        }
        dispatcher.execute(this::dispatch);
        cluster.calls().answer(this::answer);
    }

    /** Queues the composition that a recording's report asks for. Its {@code job_id} is the {@code recording_id}. Does not block. */
    CompletionStage<Void> compose(JsonNode report) {
        ObjectNode parameters = Json.object().put("type", Job.COMPOSE).put("layout", report.path("compose").asText());
        List.of("channel_id", "session_id", "recording_id")
                .forEach(name -> parameters.put(name, report.path(name).asText()));
        Job job = Job.create(report.path("recording_id").asText(), parameters, InstantSource.system().instant());
        return CompletableFuture.runAsync(() -> {
            queue.hold(job);
            dispatcher.execute(this::dispatch);
        }, threads);
    }

    public Map<Job.State, Long> counts() {
        return queue.counts();
    }

    /** Completes when the running jobs are stored for the next start. */
    public CompletionStage<Void> stop() {
        dispatcher.shutdownNow();
        return CompletableFuture.runAsync(queue::stop, threads);
    }

    private Optional<Collection<Job>> write(ActorRef<JobStore.Write> store, List<String> events) {
        CompletableFuture<Collection<Job>> done = new CompletableFuture<>();
        store.tell(new JobStore.Write(events, done));
        return done.orTimeout(JOURNAL_SECONDS, TimeUnit.SECONDS).handle((jobs, late) -> {
            if (late != null) {
                dispatchLater();
            }
            return Optional.ofNullable(jobs);
        }).join();
    }

    private Task task(Job job) {
        return job.isComposition() ? compose : stream;
    }

    private void dispatch() {
        queue.advance();
        try {
            held.handOver();
        } catch (CompletionException e) {
            if (!warned) {
                LOG.warn("JOB-WAITING | a composition is queued: {}", Threads.unwrap(e).getMessage());
            }
            warned = true;
            dispatchLater();
            return;
        }
        warned = false;
    }

    private void dispatchLater() {
        if (retrying.compareAndSet(false, true)) {
            var unused = dispatcher.schedule(() -> {
                retrying.set(false);
                dispatch();
            }, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    private CompletionStage<byte[]> answer(String request) {
        ObjectNode json = Json.readObject(request).orElseThrow();
        String operation = json.path("operation").asText();
        ObjectNode argument = json.withObjectProperty("argument");
        return CompletableFuture.supplyAsync(() -> {
            try {
                return operation.equals("read") ? read(argument) : Json.bytes(answer(operation, argument));
            } catch (JobException e) {
                return Json.bytes(Json.object().put(e.reason().name(), e.getMessage()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, List.of("read", "files", "unfinished", "open").contains(operation) ? readers : threads);
    }

    /** The names of the operations and of their fields are wire format. */
    private ObjectNode answer(String operation, ObjectNode argument) throws IOException {
        Job job = new Job(argument);
        String recording = job.text("recording_id");
        ObjectNode answer = Json.object();
        switch (operation) {
            case "load" -> {
                if (task(job).limit() > 0 && !draining.getAsBoolean()) {
                    answer.put("load", (double) queue.load(job) / task(job).limit());
                }
            }
            case "submit" -> answer = queue.submit(job).json();
            case "cancel" -> answer = queue.cancel(job.id()).json();
            case "forget" -> queue.forget(job);
            case "list" -> {
                queue.awaitLoaded();
                list(argument, answer.putArray("jobs"));
            }
            case "files" -> {
                for (Map.Entry<String, Long> file : archives.list(recording).tailMap(job.text("after"), false)
                        .entrySet()) {
                    if (answer.size() < FILES_PER_PAGE) {
                        answer.put(file.getKey(), file.getValue());
                    }
                }
            }
            case "unfinished" -> answer.put("unfinished", Uploads.hasUnfinished(compose.archives(), recording));
            case "open" -> {
                Long size = links.admits(recording, job.text("query"))
                        ? shelfOf(recording, job.text("name")).list(recording).get(job.text("name"))
                        : null;
                if (size == null) {
                    throw new JobException(JobException.Reason.NOT_FOUND, "no such video");
                }
                answer.put("size", size);
            }
            default -> throw JobException.unavailable(operation + " is unknown to " + settings.nodeName());
        }
        return answer;
    }

    /** The newest that fit into a message, and first those that have not ended. */
    private void list(ObjectNode filter, ArrayNode listed) {
        List<Job> all = queue.all();
        int bytes = 0;
        for (boolean ended : new boolean[]{false, true}) {
            for (int i = all.size() - 1; i >= 0 && bytes < MAX_LISTED_BYTES; i--) {
                Job job = all.get(i);
                if (job.hasEnded() == ended && filter.propertyStream()
                        .allMatch(field -> job.text(field.getKey()).equals(field.getValue().asText()))) {
                    ObjectNode json = queue.withProgress(filter.has("session_id") ? withLink(job) : job).json();
                    bytes += Json.bytes(json).length;
                    listed.add(json);
                }
            }
        }
    }

    private Job withLink(Job job) {
        String recording = job.text("recording_id");
        return job.is(Job.State.SUCCEEDED)
                ? job.with(json -> json.put("link",
                        VIDEO_PATH + key(settings.nodeName()) + "/" + recording + (job.isAudioOnly() ? "-audio" : "")
                                + ".mp4?" + links.sign(recording)))
                : job;
    }

    private byte[] read(ObjectNode argument) throws IOException {
        String recording = argument.path("recording_id").asText();
        String name = argument.path("name").asText();
        return (argument.path("anywhere").asBoolean() ? shelfOf(recording, name) : archives).read(recording, name,
                argument.path("position").asLong(),
                Math.min(ClusterJobs.CHUNK_BYTES, argument.path("length").asInt()));
    }

    /** The uploader may have deleted it here. */
    private RecordingShelf shelfOf(String recording, String name) {
        return archives.file(recording, name).isPresent()
                ? archives
                : uploads.bucket().orElse(archives);
    }
}
