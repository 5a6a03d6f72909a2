package starling.api.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The files of one recording, as far as they are here. */
public final class RecordingDirectory {
    private final Path path;
    private final String recording;

    RecordingDirectory(Path path, String recording) {
        this.path = path;
        this.recording = recording;
    }

    /** One that may have been copied, and have another name than the recording. */
    public static RecordingDirectory at(Path path) throws IOException {
        String reported = Entries.names(path, ArchiveNames::isReport).stream().findFirst()
                .map(ArchiveNames::recordingOf).orElse("");
        return new RecordingDirectory(path, reported);
    }

    /** When the report was written or, without one, the last file was begun or finished. */
    long modifiedMillis(BasicFileAttributes itself) {
        return Entries.attributes(reportPath()).orElse(itself).lastModifiedTime().toMillis();
    }

    /** For a list of recordings; empty if this is none. */
    Optional<ObjectNode> summary() {
        ObjectNode summary = JsonNodeFactory.instance.objectNode().put("recording_id", recording);
        Optional<JsonNode> report = report();
        if (report.isEmpty()) {
            return anyMetadata().map(archive -> copy(archive, summary, "channel_id", "start_timestamp"));
        }
        JsonNode archives = report.get().path("archives");
        copy(report.get(), summary, "channel_id", "start_timestamp", "stop_timestamp")
                .put("connections", connections(archives))
                .put("failed", connections(report.get().path("failed_archives")));
        long size = 0;
        for (JsonNode archive : archives) {
            size += archive.path("size").asLong();
        }
        return Optional.of(size == 0 ? summary : summary.put("size", size)); // split files are not counted there
    }

    /** One that has moved is listed once for each node it was on. */
    private static int connections(JsonNode entries) {
        List<String> ids = entries.findValuesAsText("connection_id");
        return entries.size() - (ids.size() - new HashSet<>(ids).size());
    }

    /** The same for all files that one node has written of a connection while it was there. */
    private static String stay(JsonNode file) {
        return file.path("connection_id").asText() + " " + file.path("moves").asInt();
    }

    private Path reportPath() {
        return path.resolve(ArchiveNames.report(recording));
    }

    public Optional<JsonNode> report() {
        return JsonFiles.read(reportPath());
    }

    /** Whether an entry of the report has its whole file here, or all of its parts. */
    public boolean hasAllOf(JsonNode entry) {
        String stay = ArchiveNames.stay(entry);
        int parts = JsonFiles.read(path.resolve("split-archive-end-" + stay + ".json")).orElse(entry)
                .path("split_last_index").asInt();
        return hasMedia("archive-" + stay) || (parts > 0 && IntStream.rangeClosed(1, parts)
                .allMatch(index -> hasMedia(String.format(Locale.ROOT, "split-archive-%s_%04d", stay, index))));
    }

    private boolean hasMedia(String stem) {
        return has(stem + ".json") && (has(stem + ".webm") || has(stem + ".mp4"));
    }

    private boolean has(String name) {
        return Files.exists(path.resolve(name));
    }

    /** Of a recording that goes on, that another node reports, or that was only composed here. */
    private Optional<JsonNode> anyMetadata() {
        try {
            return Entries.names(path, ArchiveNames::isMetadata).stream().min(Comparator.naturalOrder())
                    .or(() -> ArchiveNames.COMPOSED_METADATA.stream().filter(this::has).findFirst())
                    .flatMap(name -> JsonFiles.read(path.resolve(name)));
        } catch (IOException e) {
            return Optional.empty(); // deleted meanwhile
        }
    }

    /**
     * The media files that are here, by name, and behind them the connections whose files are on other nodes.
     *
     * @param limit of the list
     */
    public List<ObjectNode> files(int limit) throws IOException {
        List<ObjectNode> files = new ArrayList<>();
        for (String name : Entries.names(path, ArchiveNames::isMedia).stream().sorted().limit(limit).toList()) {
            Entries.attributes(path.resolve(name)).filter(BasicFileAttributes::isRegularFile)
                    .ifPresent(file -> files.add(describe(name, file.size())));
        }
        Set<String> here = files.stream().map(RecordingDirectory::stay).collect(Collectors.toSet());
        report().ifPresent(report -> report.path("archives").forEach(archive -> {
            if (files.size() < limit && !here.contains(stay(archive))) {
                files.add(copy(archive, JsonNodeFactory.instance.objectNode(), "name", "client_id", "connection_id",
                        "start_time_offset", "stop_time_offset", "node_name", "moves"));
            }
        }));
        return files;
    }

    /**
     * For each connection and node, the whole file or else its parts. Describes everything that is left out, truncated or missing.
     *
     * @param named whether the descriptions may have people's names, which webhooks never get
     */
    public List<ObjectNode> playable(boolean named, Consumer<String> problems) throws IOException {
        List<ObjectNode> files = files(Integer.MAX_VALUE);
        files.stream().filter(file -> !file.has("filename")).forEach(file -> problems.accept(who(file, named)
                + " is left out: the file lies on " + file.path("node_name").asText()
                + " (copy it into the directory)"));
        files.stream().filter(file -> !file.has("connection_id")).map(file -> file.path("filename").asText())
                .filter(name -> name.contains("archive-")).forEach(name -> problems.accept(name
                        + " is left out: its .json is missing or unreadable (copy it into the directory)"));
        List<ObjectNode> media = files.stream()
                .filter(file -> file.has("connection_id") && file.has("filename")).toList();
        Set<String> whole = media.stream().filter(RecordingDirectory::isWhole).map(RecordingDirectory::stay)
                .collect(Collectors.toSet());
        List<ObjectNode> used = media.stream().filter(file -> isWhole(file) || !whole.contains(stay(file))).toList();
        missingMedia(used).forEach(problems);
        return used;
    }

    private static String who(ObjectNode file, boolean named) {
        String id = file.path("client_id").asText();
        String name = file.path("name").asText(id);
        return !named || name.equals(id) ? id : name + " (" + id + ")";
    }

    /**
     * Compares media files with the metadata and the report, and describes what is truncated or missing.
     *
     * @param used of {@link #files}: for each connection and node, either the whole file or the split files
     */
    private List<String> missingMedia(List<ObjectNode> used) throws IOException {
        List<String> problems = new ArrayList<>();
        Map<String, List<ObjectNode>> byStay = used.stream().collect(Collectors.groupingBy(RecordingDirectory::stay));
        for (String name : Entries.names(path, ArchiveNames::isMetadata).stream().sorted().toList()) {
            JsonNode metadata = JsonFiles.read(path.resolve(name)).orElseGet(JsonNodeFactory.instance::objectNode);
            List<ObjectNode> files = byStay.getOrDefault(stay(metadata), List.of());
            Optional<ObjectNode> media = files.stream()
                    .filter(file -> ArchiveNames.metadataOf(file.path("filename").asText()).equals(name)).findAny();
            boolean replaced = files.stream().anyMatch(file -> isWhole(file) || name.startsWith("archive-"));
            if (media.isEmpty() && !replaced && metadata.has("filename")) {
                problems.add(name + " has no media file (copy it into the directory; links are not followed)");
            }
            media.filter(file -> file.path("size").asLong() < metadata.path("size").asLong())
                    .ifPresent(file -> problems.add(file.path("filename").asText() + " has " + file.path("size")
                            + " bytes (expected: " + metadata.path("size") + "); copy it again"));
        }
        JsonNode report = report().orElseGet(JsonNodeFactory.instance::objectNode);
        for (JsonNode archive : report.path("archives")) {
            List<ObjectNode> files = byStay.getOrDefault(stay(archive), List.of());
            int parts = archive.path("split_last_index").asInt();
            if (!files.isEmpty() && !isWhole(files.get(0)) && files.size() < parts) {
                problems.add(archive.path("client_id").asText() + " has " + files.size() + " split file(s) (expected: "
                        + parts + "); copy the others into the directory");
            }
        }
        for (JsonNode failed : report.path("failed_archives")) {
            problems.add("the recording of " + failed.path("client_id").asText() + " failed on "
                    + failed.path("node_name").asText() + (byStay.containsKey(stay(failed))
                            ? "; what it has written is used"
                            : " (see that node's log and archive_dir)"));
        }
        return problems;
    }

    /** Whether an entry of {@link #files} is a connection's whole file, not a split file. */
    private static boolean isWhole(JsonNode file) {
        return file.path("filename").asText().startsWith("archive-");
    }

    private ObjectNode describe(String name, long size) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("filename", name).put("size", size);
        return JsonFiles.read(path.resolve(ArchiveNames.metadataOf(name)))
                .map(archive -> copy(archive, json, "name", "client_id", "connection_id", "start_time_offset",
                        "start_timestamp", "media_start_timestamp", "stop_time_offset", "video", "video_codec_type",
                        "moves", "screen"))
                .orElse(json);
    }

    private static ObjectNode copy(JsonNode from, ObjectNode to, String... names) {
        for (String name : names) {
            if (from.path(name).isValueNode()) {
                to.set(name, from.get(name));
            }
        }
        return to;
    }
}
