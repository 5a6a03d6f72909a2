package starling.api.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.archive.RecordingShelf;
import starling.cluster.members.NodeCalls;
import starling.core.json.Json;
import starling.media.port.Threads;

/**
 * The jobs of all nodes, as any node's API sees them. It keeps no state: each node's {@link JobService} answers for its own jobs. Refusals are
 * {@link JobException}s. Thread safe.
 */
@NullMarked
public record ClusterJobs(NodeCalls calls) {
    static final int CHUNK_BYTES = 128 * 1024;
    private static final int MAX_FILES = 100_000;

    /** @param holder the node that stores it */
    private record Held(String holder, Job job) {}

    private record Listing(List<Held> jobs, List<String> silent) {}

    List<String> nodes() {
        return calls.nodes();
    }

    /** @param node empty: the one with the least load */
    public CompletionStage<ObjectNode> start(String id, ObjectNode parameters, Optional<String> node, Instant now) {
        return place(Job.create(id, parameters, now), node).thenApply(Job::shown);
    }

    /** @param filter the values that fields must have */
    public CompletionStage<ObjectNode> list(ObjectNode filter) {
        return find(filter).thenApply(listing -> {
            ObjectNode json = Json.object();
            ArrayNode jobs = json.putArray("jobs");
            listing.jobs().forEach(held -> jobs.add(held.job().shown()));
            listing.silent().forEach(json.putArray("unanswered_nodes")::add);
            return json;
        });
    }

    public CompletionStage<ObjectNode> get(String id) {
        return find(id).thenApply(held -> held.job().shown());
    }

    public CompletionStage<ObjectNode> cancel(String id) {
        return find(id).thenCompose(held -> ask(held.holder(), "cancel", held.job().json()))
                .thenApply(json -> new Job(json).shown());
    }

    /** If the old node does not hear of the new attempt, both have the job, and lists show the later attempt. */
    public CompletionStage<ObjectNode> retry(String id, Optional<String> node) {
        return find(id).thenCompose(held -> {
            if (!held.job().hasEnded()) {
                throw JobException.invalid("job_id: " + id + " is " + held.job().text("state")
                        + " (expected: a job that has ended; CancelJob ends it)");
            }
            return place(held.job().nextAttempt(), node).thenCompose(
                    job -> ask(held.holder(), "forget", held.job().json()).handle((done, silent) -> job.shown()));
        });
    }

    /** Gives a held job to a node that runs jobs, unless one has it already: a recording can be reported twice. */
    CompletionStage<?> handOver(Job job) {
        return find(Json.object().put("job_id", job.id())).thenCompose(listing -> listing.jobs().stream().map(Held::job)
                .filter(known -> !known.node().isEmpty()).findAny()
                .<CompletionStage<Job>>map(CompletableFuture::completedStage)
                .orElseGet(() -> place(job, Optional.empty())));
    }

    /** Cancels a held job on the node that has taken it meanwhile, if there is one. */
    CompletionStage<?> cancelTaken(Job job) {
        return find(Json.object().put("job_id", job.id())).thenCompose(listing -> listing.jobs().stream()
                .filter(held -> !held.job().hasEnded() && held.job().attempt() == job.attempt()).findAny()
                .map(held -> ask(held.holder(), "cancel", held.job().json()))
                .orElseGet(() -> CompletableFuture.completedStage(job.json())));
    }

    private CompletionStage<Job> place(Job job, Optional<String> named) {
        return askAll(named.map(List::of).orElseGet(this::nodes), "load", Json.object().put("type", job.text("type")))
                .thenCompose(loads -> ask(loads.entrySet().stream().filter(node -> node.getValue().has("load"))
                        .min(Comparator.comparingDouble(node -> node.getValue().path("load").asDouble()))
                        .orElseThrow(() -> JobException.unavailable(named.map(name -> name + " does not run")
                                .orElse("no node runs")
                                + " such jobs (expected: a reachable node that is not draining, with "
                                + (job.isComposition() ? "job_compositions" : "job_streams") + " in its sora.conf)"))
                        .getKey(), "submit", job.json()))
                .thenApply(Job::new);
    }

    private CompletionStage<Held> find(String id) {
        return find(Json.object().put("job_id", id)).thenApply(listing -> listing.jobs().stream().findAny()
                .orElseThrow(() -> new JobException(JobException.Reason.NOT_FOUND,
                        "job_id: unknown (expected: one of ListJobs)"
                                + (listing.silent().isEmpty() ? "" : "; no answer from " + listing.silent()))));
    }

    /** The newest first. */
    private CompletionStage<Listing> find(ObjectNode filter) {
        List<String> nodes = nodes();
        return askAll(nodes, "list", filter).thenApply(answers -> {
            Comparator<Held> later = Comparator.comparingInt((Held held) -> held.job().attempt())
                    .thenComparing(held -> held.job().node());
            Map<String, Held> byId = new HashMap<>();
            answers.forEach((node, answer) -> answer.path("jobs")
                    .forEach(json -> byId.merge(json.path("job_id").asText(),
                            new Held(node, new Job((ObjectNode) json)),
                            (one, other) -> later.compare(one, other) < 0 ? other : one)));
            return new Listing(byId.values().stream()
                    .sorted(Comparator.comparing((Held held) -> held.job().text("created_timestamp")).reversed())
                    .toList(),
                    nodes.stream().filter(node -> !answers.containsKey(node)).toList());
        });
    }

    /** The compositions of a session, each with a link once it has succeeded. */
    public CompletionStage<JsonNode> videos(String channel, String session) {
        return find(Json.object().put("channel_id", channel).put("session_id", session)).thenApply(listing -> {
            ArrayNode videos = Json.object().arrayNode();
            listing.jobs().forEach(held -> videos.add(held.job().json().deepCopy()
                    .retain("recording_id", "state", "progress", "size", "duration", "link")));
            return videos;
        });
    }

    /** Completes with the size of the video, if the node has signed this link. */
    public CompletionStage<Long> openVideo(String node, String recording, String name, String query) {
        return ask(node, "open", Json.object().put("recording_id", recording).put("name", name).put("query", query))
                .thenApply(json -> json.path("size").asLong());
    }

    /** @param anywhere whether the node also looks into the bucket */
    public CompletionStage<byte[]> read(String node, String recording, String name, long position, int length,
            boolean anywhere) {
        return calls.call(node, request("read", Json.object().put("recording_id", recording).put("name", name)
                .put("position", position).put("length", length).put("anywhere", anywhere)));
    }

    /** Whether the node may still add files to the recording, as after a crash. Blocks. */
    boolean hasUnfinished(String node, String recording) throws IOException {
        return await(ask(node, "unfinished", Json.object().put("recording_id", recording))).path("unfinished")
                .asBoolean();
    }

    /** A node's {@code archive_dir}. */
    RecordingShelf shelf(String node) {
        return new RecordingShelf() {
            @Override
            public NavigableMap<String, Long> list(String recording) throws IOException {
                TreeMap<String, Long> files = new TreeMap<>();
                for (int known = -1; known < files.size() && files.size() < MAX_FILES;) {
                    known = files.size();
                    await(ask(node, "files", Json.object().put("recording_id", recording)
                            .put("after", files.isEmpty() ? "" : files.lastKey())))
                            .forEachEntry((name, size) -> files.put(name, size.asLong()));
                }
                return files;
            }

            @Override
            public byte[] read(String recording, String name, long position, int length) throws IOException {
                return await(ClusterJobs.this.read(node, recording, name, position, length, false));
            }

            @Override
            public int chunkBytes() {
                return CHUNK_BYTES;
            }
        };
    }

    private static <T> T await(CompletionStage<T> answer) throws IOException {
        try {
            return answer.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IOException(Threads.unwrap(Objects.requireNonNullElse(e.getCause(), e)).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** The answers of those that have answered, in the order of the nodes. */
    private CompletionStage<Map<String, ObjectNode>> askAll(List<String> nodes, String operation, ObjectNode argument) {
        List<CompletableFuture<Optional<ObjectNode>>> answers = new ArrayList<>();
        nodes.forEach(node -> answers.add(ask(node, operation, argument).thenApply(Optional::of)
                .exceptionally(silent -> Optional.empty()).toCompletableFuture()));
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenApply(done -> {
            Map<String, ObjectNode> byNode = new LinkedHashMap<>();
            for (int i = 0; i < nodes.size(); i++) {
                String node = nodes.get(i);
                answers.get(i).join().ifPresent(answer -> byNode.put(node, answer));
            }
            return byNode;
        });
    }

    private CompletionStage<ObjectNode> ask(String node, String operation, ObjectNode argument) {
        return calls.call(node, request(operation, argument)).handle((bytes, failure) -> {
            if (failure != null) {
                throw JobException.unavailable("no answer from " + node + ": "
                        + Threads.unwrap(failure).getMessage());
            }
            ObjectNode answer = Json.readObject(new String(bytes, StandardCharsets.UTF_8)).orElseThrow();
            Stream.of(JobException.Reason.values()).filter(reason -> answer.has(reason.name())).forEach(reason -> {
                throw new JobException(reason, answer.path(reason.name()).asText());
            });
            return answer;
        });
    }

    private static String request(String operation, ObjectNode argument) {
        return Json.write(Json.object().put("operation", operation).set("argument", argument));
    }
}
