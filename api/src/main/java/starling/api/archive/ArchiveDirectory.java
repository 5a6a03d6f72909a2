package starling.api.archive;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * The recordings in {@code archive_dir}, as their files tell. Whoever records writes them, tools move and delete them, and anybody may have
 * put something else there: what is not understood is left out. Reads the disk, which may take its time.
 */
public final class ArchiveDirectory implements RecordingShelf {
    private final Path directory;

    private record Found(RecordingDirectory recording, long modifiedMillis) {}

    /** @param directory need not be there yet */
    public ArchiveDirectory(Path directory) {
        this.directory = directory;
    }

    /** What there is to tell of the newest recordings, the newest first. */
    public List<ObjectNode> newest(int limit) throws IOException {
        PriorityQueue<Found> newest = new PriorityQueue<>(Comparator.comparingLong(Found::modifiedMillis));
        for (String recording : Entries.names(directory, ArchiveNames::isRecording)) {
            find(recording).ifPresent(newest::add);
            if (newest.size() > limit) {
                newest.remove();
            }
        }
        List<ObjectNode> summaries = new ArrayList<>();
        while (!newest.isEmpty()) {
            newest.remove().recording().summary().ifPresent(summary -> summaries.add(0, summary));
        }
        return summaries;
    }

    private Optional<Found> find(String recording) {
        Path path = directory.resolve(recording);
        RecordingDirectory found = new RecordingDirectory(path, recording);
        return Entries.attributes(path).filter(BasicFileAttributes::isDirectory)
                .map(itself -> new Found(found, found.modifiedMillis(itself)));
    }

    /** {@link RecordingDirectory#files} of a recording; none if there is no such. */
    public List<ObjectNode> files(String recording, int limit) throws IOException {
        Optional<Found> found = ArchiveNames.isRecording(recording) ? find(recording) : Optional.empty();
        return found.isPresent() ? found.get().recording().files(limit) : List.of();
    }

    /** A media file that lies in the recording's directory; no link leads anywhere else. */
    public Optional<StoredFile> file(String recording, String name) {
        return ArchiveNames.isMedia(name) ? finished(recording, name) : Optional.empty();
    }

    @Override
    public NavigableMap<String, Long> list(String recording) throws IOException {
        NavigableMap<String, Long> sizes = new TreeMap<>();
        if (ArchiveNames.isRecording(recording)) {
            Entries.names(directory.resolve(recording), any -> true)
                    .forEach(name -> finished(recording, name).ifPresent(file -> sizes.put(name, file.sizeBytes())));
        }
        return sizes;
    }

    @Override
    public byte[] read(String recording, String name, long position, int length) throws IOException {
        return finished(recording, name).orElseThrow(() -> new NoSuchFileException(name)).read(position, length);
    }

    /** A media file or a .json. */
    public Optional<StoredFile> finished(String recording, String name) {
        if (!ArchiveNames.isRecording(recording) || !(ArchiveNames.isMedia(name) || ArchiveNames.isInput(name)
                || ArchiveNames.COMPOSED_METADATA.contains(name))) {
            return Optional.empty();
        }
        try {
            Path path = directory.toRealPath().resolve(recording).resolve(name);
            return path.toRealPath().equals(path)
                    ? Entries.attributes(path).filter(BasicFileAttributes::isRegularFile)
                            .map(file -> new StoredFile(path, file.size(), file.lastModifiedTime().toMillis()))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
