package starling.api.jobs;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import starling.api.archive.ArchiveDirectory;
import starling.api.archive.ArchiveNames;
import starling.api.archive.RecordingShelf;
import starling.api.archive.StoredFile;

/** Collects the files of one recording into a directory: from this node's disk, from the other nodes, and from the bucket. Blocks. */
@NullMarked
final class RecordingCopies {
    /** Calls share the network. */
    private static final int MAX_MBPS = 200;

    private final String recording;
    private final Path directory;
    private final JobRun run;
    /** The nodes that have listed and delivered all their files. */
    private final Set<String> answered = new HashSet<>();
    /** The last failure of each place. */
    private final Map<String, String> failures = new TreeMap<>();

    RecordingCopies(String recording, Path directory, JobRun run) {
        this.recording = recording;
        this.directory = directory;
        this.run = run;
    }

    /** Hard links cost nothing, and keep a file that the uploader deletes. */
    void link(ArchiveDirectory archives) throws IOException {
        for (String name : archives.list(recording).keySet()) {
            try {
                Optional<StoredFile> file = archives.finished(recording, name);
                if (file.isPresent() && isWanted(name)) {
                    Files.createLink(directory.resolve(name), file.get().path());
                }
            } catch (IOException | UnsupportedOperationException e) {
                return; // it is copied like those of other nodes
            }
        }
    }

    /** A node that has restarted lists its files before it has finished those of its crash, so it is asked about those first. */
    void copyFromNode(String node, ClusterJobs cluster) throws IOException {
        boolean unfinished;
        try {
            unfinished = cluster.hasUnfinished(node, recording);
        } catch (IOException e) {
            fail(node, String.valueOf(e.getMessage()));
            return;
        }
        copy(node, cluster.shelf(node));
        if (unfinished) {
            fail(node, "some are not finished yet");
        }
    }

    private void fail(String place, String why) {
        answered.remove(place);
        failures.put(place, why);
    }

    /** Copies what is not here yet. Fails only if this disk does. */
    void copy(String place, RecordingShelf shelf) throws IOException {
        Map<String, Long> files;
        answered.remove(place);
        try {
            files = shelf.list(recording);
        } catch (IOException e) {
            failures.put(place, String.valueOf(e.getMessage()));
            return;
        }
        failures.remove(place);
        for (Map.Entry<String, Long> file : files.entrySet()) {
            if (isWanted(file.getKey())) {
                copy(place, shelf, file.getKey(), file.getValue());
            }
        }
        if (!failures.containsKey(place)) {
            answered.add(place);
        }
    }

    private boolean isWanted(String name) {
        return ArchiveNames.isInput(name) && Files.notExists(directory.resolve(name));
    }

    private void copy(String place, RecordingShelf shelf, String name, long size) throws IOException {
        Path part = directory.resolve("copying");
        long position = 0;
        try (OutputStream out = Files.newOutputStream(part)) {
            while (position < size && !run.mustEnd()) {
                long startNanos = System.nanoTime();
                Optional<byte[]> bytes = read(place, shelf, name, position, size);
                if (bytes.isEmpty()) {
                    return;
                }
                out.write(bytes.get());
                position += bytes.get().length;
                LockSupport.parkNanos(startNanos + TimeUnit.MICROSECONDS.toNanos(bytes.get().length * 8L / MAX_MBPS)
                        - System.nanoTime());
            }
        }
        if (position == size) {
            Files.move(part, directory.resolve(name));
        }
    }

    private Optional<byte[]> read(String place, RecordingShelf shelf, String name, long position, long size) {
        try {
            return Optional
                    .of(shelf.read(recording, name, position, (int) Math.min(size - position, shelf.chunkBytes())));
        } catch (IOException e) {
            failures.put(place, name + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    boolean hasAnswered(String node) {
        return answered.contains(node);
    }

    List<String> failures() {
        List<String> lines = new ArrayList<>();
        failures.forEach((place, why) -> lines.add(place + " has not delivered its files: " + why));
        return lines;
    }
}
