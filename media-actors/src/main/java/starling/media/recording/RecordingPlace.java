package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import starling.core.json.JsonText;
import starling.core.member.RecordingFormat;

/**
 * Where the files of one recording are. What is not whole lies where other programs do not look, and beside it what is known of it, so that
 * a later process can finish it.
 *
 * @param work what is not whole
 * @param archive what is: each file gets here at once, its metadata last
 */
record RecordingPlace(Path work, Path archive, WorkFile.Disk disk) {
    private static final long MAX_JSON_BYTES = 1 << 20;
    private static final String JSON = ".json";
    private static final String NEW = ".new";

    Path workMedia(String name, RecordingFormat format) {
        return work.resolve(name + "." + format.text());
    }

    Path media(String name, RecordingFormat format) {
        return archive.resolve(name + "." + format.text());
    }

    Path metadata(String name) {
        return archive.resolve(name + JSON);
    }

    /** Notes what is known of a file that is not whole. */
    void note(String name, ObjectNode json) throws IOException {
        Path written = work.resolve(name + NEW);
        Files.writeString(written, JsonText.of(json).toString());
        Files.move(written, work.resolve(name + JSON), StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    /** What was noted of it; empty if that is gone or nothing of ours. */
    Optional<ObjectNode> noted(String name) throws IOException {
        Path file = work.resolve(name + JSON);
        try {
            return Files.size(file) > MAX_JSON_BYTES
                    ? Optional.empty()
                    : JsonText.parse(Files.readString(file)).map(JsonText::tree)
                            .filter(ObjectNode.class::isInstance).map(ObjectNode.class::cast);
        } catch (NoSuchFileException | CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Of all files that something was noted of. */
    List<String> notedNames() throws IOException {
        return WorkDirectory.list(work).stream().map(path -> path.getFileName().toString())
                .filter(name -> name.endsWith(JSON)).map(name -> name.substring(0, name.length() - JSON.length()))
                .sorted().toList();
    }

    /** There is nothing left to do for it. */
    void forget(String name) throws IOException {
        Files.deleteIfExists(work.resolve(name + JSON));
    }

    /** Writes the metadata that say that a file is whole. */
    void publish(String name, ObjectNode json) throws IOException {
        Path written = work.resolve(name + NEW);
        Files.createDirectories(work);
        Files.deleteIfExists(written);
        byte[] text = JsonText.of(json).toString().getBytes(StandardCharsets.UTF_8);
        WorkFile file = disk.open(written, StandardOpenOption.CREATE_NEW);
        try {
            file.write(text, 0, text.length);
            file.moveTo(metadata(name));
        } finally {
            file.leave();
        }
    }
}
