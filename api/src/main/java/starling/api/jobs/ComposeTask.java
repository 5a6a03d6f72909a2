package starling.api.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.archive.ArchiveDirectory;
import starling.api.archive.ArchiveNames;
import starling.api.archive.RecordingDirectory;
import starling.api.archive.RecordingShelf;
import starling.api.compose.Composition;
import starling.api.compose.Ffmpeg;
import starling.api.compose.WorkDirectory;
import starling.api.upload.Uploads;
import starling.core.json.Json;
import starling.core.settings.JobSettings;

/**
 * Collects a recording's files, composes them, and puts the result where the uploader finds it. It deletes only its own copies.
 *
 * @param archives this node's {@code archive_dir}
 * @param work holds a directory for each running job; on the same disk, so that the result can be renamed
 */
@NullMarked
record ComposeTask(JobSettings settings, Path archives, Path work, ClusterJobs cluster,
        Uploads uploads) implements Task {
    private static final String BUCKET = "the bucket";
    private static final String INPUT_MILLIS = "input_duration_ms";
    private static final int MAX_MISSING = 20;
    private static final int MAX_LINE = 300;
    private static final long LOOK_SECONDS = 2;

    @Override
    public int limit() {
        return settings.compositions();
    }

    @Override
    public Job accept(Job job) {
        if (!ArchiveNames.isRecording(job.text("recording_id"))) {
            throw JobException.invalid("recording_id: missing or malformed (expected: that of StartRecording)");
        }
        return job.with(json -> json.remove(List.of(Job.STREAM_URL, Job.ACCESS_TOKEN)));
    }

    @Override
    public void run(Job job, JobRun run, ObjectNode outcome) throws IOException, InterruptedException {
        String recording = job.text("recording_id");
        Ffmpeg ffmpeg = new Ffmpeg(List.of("nice", "-n", String.valueOf(settings.nice())), run::mustEnd);
        ffmpeg.check();
        List<String> missing = new ArrayList<>();
        try (WorkDirectory own = WorkDirectory.create(work.resolve(job.id()))) {
            Path inputs = Files.createDirectory(own.path().resolve(recording));
            collect(recording, inputs, run, missing);
            if (RecordingDirectory.at(inputs).files(1).isEmpty()) {
                throw new IOException(
                        "no node and no bucket has files of this recording (expected: one that has ended)");
            }
            Composition composition = new Composition(inputs, ffmpeg, false, missing::add);
            String name = job.isAudioOnly() ? ArchiveNames.COMPOSED_AUDIO : ArchiveNames.COMPOSED;
            if (!missing.isEmpty()) {
                protectEarlier(job, name, composition.inputMillis());
            }
            Path result = composition.render(own.path(), "mp4", !job.isAudioOnly(), percent -> run.progress = percent);
            missing.addAll(composition.warnings());
            Path target = archives.resolve(recording).resolve(name);
            ObjectNode facts = Json.object().put("file_path", target.toString()).put("size", Files.size(result))
                    .put("duration", Math.round(composition.seconds() * 1000) / 1000.0);
            ObjectNode metadata = job.shown().retain("job_id", "channel_id", "session_id", "recording_id", "layout")
                    .put("filename", name).put(INPUT_MILLIS, composition.inputMillis()).setAll(facts);
            publish(result, target, putMissing(metadata, missing));
            outcome.setAll(facts);
        } finally {
            putMissing(outcome, missing);
        }
    }

    /** Waits for files that may still come: from a node that restarts, or that is of an older version and still uploads. */
    private void collect(String recording, Path inputs, JobRun run, List<String> missing)
            throws IOException, InterruptedException {
        RecordingCopies copies = new RecordingCopies(recording, inputs, run);
        long deadlineNanos = System.nanoTime() + settings.inputWait().toNanos();
        while (!run.mustEnd()) {
            copies.link(new ArchiveDirectory(archives));
            for (String node : cluster.nodes()) {
                copies.copyFromNode(node, cluster);
            }
            // Last, because the uploader deletes a file only once it is there.
            if (uploads.bucket().isPresent()) {
                copies.copy(BUCKET, uploads.bucket().get());
            }
            RecordingDirectory collected = RecordingDirectory.at(inputs);
            Optional<JsonNode> report = collected.report();
            if (report.isPresent() && isComplete(report.get(), collected, copies)) {
                return;
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                if (report.isEmpty()) {
                    missing.add("the recording's report was not found, so files may be missing unnoticed");
                }
                missing.addAll(copies.failures());
                return;
            }
            TimeUnit.SECONDS.sleep(LOOK_SECONDS);
        }
    }

    /** Each entry's files are here, or both places that could have them have answered. */
    private boolean isComplete(JsonNode report, RecordingDirectory inputs, RecordingCopies copies) {
        boolean askedBucket = uploads.bucket().isEmpty() || copies.hasAnswered(BUCKET);
        return Stream.concat(report.path("archives").valueStream(), report.path("failed_archives").valueStream())
                .allMatch(entry -> inputs.hasAllOf(entry)
                        || (askedBucket && copies.hasAnswered(entry.path("node_name").asText())));
    }

    /** Fails if an earlier result was made of more media: the new one would replace it, also in the bucket. */
    private void protectEarlier(Job job, String name, long inputMillis) throws IOException {
        String recording = job.text("recording_id");
        long earlierMillis = 0;
        for (String node : cluster.nodes()) {
            try {
                earlierMillis = Math.max(earlierMillis, inputMillis(cluster.shelf(node), recording, name));
            } catch (IOException e) {
                // What that node has is not replaced.
            }
        }
        try {
            if (uploads.bucket().isPresent()) {
                earlierMillis = Math.max(earlierMillis, inputMillis(uploads.bucket().get(), recording, name));
            }
        } catch (IOException e) {
            if (job.attempt() > 1 || !job.id().equals(recording)) { // only the automatic job is sure to be the first
                throw new IOException("media is missing, and the bucket may have a more complete " + name
                        + " (expected: a bucket that can be read): " + e.getMessage(), e);
            }
        }
        if (earlierMillis > inputMillis) {
            throw new IOException("the earlier " + name + " has more of the recording, and is kept (expected: the files"
                    + " in missing; or delete it first)");
        }
    }

    /** 0 if there is no such result. */
    private static long inputMillis(RecordingShelf shelf, String recording, String name) throws IOException {
        Map<String, Long> sizes = shelf.list(recording);
        String metadata = ArchiveNames.metadataOf(name);
        long size = sizes.getOrDefault(metadata, 0L);
        if (!sizes.containsKey(name) || size == 0 || size > shelf.chunkBytes()) {
            return 0;
        }
        return Json.readObject(new String(shelf.read(recording, metadata, 0, (int) size), StandardCharsets.UTF_8))
                .map(json -> json.path(INPUT_MILLIS).asLong()).orElse(0L);
    }

    /** The uploader takes the video once its .json is there. */
    private void publish(Path result, Path target, ObjectNode metadata) throws IOException {
        String name = ArchiveNames.metadataOf(target.getFileName().toString());
        Path written = Files.writeString(result.resolveSibling(name), Json.write(metadata));
        Path json = target.resolveSibling(name);
        Files.deleteIfExists(json);
        Files.createDirectories(target.getParent());
        Files.move(result, target, StandardCopyOption.ATOMIC_MOVE);
        Files.move(written, json, StandardCopyOption.ATOMIC_MOVE);
        uploads.wake();
    }

    private static ObjectNode putMissing(ObjectNode json, List<String> missing) {
        missing.stream().limit(MAX_MISSING).map(line -> line.substring(0, Math.min(line.length(), MAX_LINE)))
                .forEach(json.putArray("missing")::add);
        if (missing.size() > MAX_MISSING) {
            json.withArray("missing").add("and " + (missing.size() - MAX_MISSING) + " more");
        }
        return json;
    }
}
