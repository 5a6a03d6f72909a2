package starling.api.upload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far the upload of one recording has come: a file of lines that only grows, of which the last about a name holds. Who has it open has its
 * lock, so that of nodes with the same disk one at a time works on a recording. Without it nothing is lost: the bucket is asked again.
 */
final class Ledger implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    /** Half a million lines; what lies behind is not known, and done again. */
    private static final int MAX_BYTES = 64 << 20;

    enum State {
        /** In the bucket, and told. */
        TOLD,
        /** The same, and verified while deleting was wished. */
        RELEASED,
        /** Its media file was gone before it was sent. */
        GONE,
        /** Of a media file: an upload in parts has begun. */
        PARTS,
        /** Of a media file: there is none any more. */
        NO_PARTS
    }

    /**
     * @param stamp tells whether it is still the same file
     * @param upload the storage's id for the parts; empty in all other states
     */
    record Line(String name, State state, String stamp, String upload) {}

    private final FileChannel file;
    private final Map<String, Line> lines = new HashMap<>();
    private @Nullable IOException unwritten;

    private Ledger(FileChannel file) throws IOException {
        this.file = file;
        byte[] all = new FileSlice(file, 0, file.size()).readNBytes(MAX_BYTES);
        new String(all, StandardCharsets.UTF_8).lines().flatMap(text -> parse(text).stream())
                .forEach(line -> lines.put(line.name(), line));
    }

    /** Empty: another node has it. */
    static Optional<Ledger> open(Path path) throws IOException {
        Files.createDirectories(path.getParent());
        FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        Optional<Ledger> held = Optional.empty();
        try {
            held = file.tryLock() == null ? held : Optional.of(new Ledger(file));
            return held;
        } catch (OverlappingFileLockException e) {
            return held; // another node in this process
        } finally {
            if (held.isEmpty()) {
                file.close();
            }
        }
    }

    /** What it says now, whoever has it. Not while this process has: closing a file gives up all its locks on it. */
    static Map<String, Line> peek(Path path) throws IOException {
        if (!Files.exists(path)) {
            return Map.of();
        }
        try (FileChannel file = FileChannel.open(path)) {
            return new Ledger(file).lines;
        }
    }

    /** Empty: cut off by a crash, or of a later version. */
    private static Optional<Line> parse(String text) {
        try {
            JsonNode line = JSON.readTree(text);
            return Arrays.stream(State.values()).filter(state -> state.name().equals(line.path("state").asText()))
                    .findFirst().map(state -> new Line(line.path("name").asText(), state, line.path("stamp").asText(),
                            line.path("upload").asText()));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    Map<String, Line> lines() {
        return lines;
    }

    Optional<Line> parts(String name) {
        return Optional.ofNullable(lines.get(name)).filter(line -> line.state() == State.PARTS);
    }

    void partsBegun(String name, String checksum, String upload) {
        add(new Line(name, State.PARTS, checksum, upload));
    }

    void partsOver(String name) {
        add(new Line(name, State.NO_PARTS, "", ""));
    }

    void note(String name, State state, String stamp) {
        add(new Line(name, state, stamp, ""));
    }

    /** A full disk holds nothing up: it is by uploading and deleting that it gets room again. */
    private void add(Line line) {
        lines.put(line.name(), line);
        try {
            ByteBuffer bytes = ByteBuffer.wrap(("\n" + JSON.writeValueAsString(line)).getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                file.write(bytes, file.size());
            }
            file.force(false);
        } catch (IOException e) {
            unwritten = e;
        }
    }

    /** Fails if something since the last call is known only in memory. */
    void checkWritten() throws IOException {
        IOException failure = unwritten;
        unwritten = null;
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
