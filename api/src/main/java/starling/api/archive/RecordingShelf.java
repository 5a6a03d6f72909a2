package starling.api.archive;

import java.io.IOException;
import java.util.NavigableMap;
import org.jspecify.annotations.NullMarked;

/** A place with finished files of recordings: a node's {@code archive_dir}, or the bucket. Blocks. Thread safe. */
@NullMarked
public interface RecordingShelf {

    /** The size of each file, by name. */
    NavigableMap<String, Long> list(String recording) throws IOException;

    /** Returns exactly so many bytes, which must be no more than {@link #chunkBytes}. */
    byte[] read(String recording, String name, long position, int length) throws IOException;

    default int chunkBytes() {
        return 1 << 20;
    }
}
