package starling.api.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A directory for intermediate files, which is deleted when it is closed. */
@NullMarked
public record WorkDirectory(Path path) implements AutoCloseable {

    /** Deletes what a killed process has left there. */
    public static WorkDirectory create(Path path) throws IOException {
        WorkDirectory work = new WorkDirectory(path);
        work.close();
        Files.createDirectories(path);
        return work;
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> all = Files.walk(path)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
