package starling.api.upload;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.api.archive.RecordingShelf;

/** Reads uploaded recordings, one request at a time. It has a client of its own, which is made at the first use. */
@NullMarked
final class BucketShelf implements RecordingShelf {
    private final Supplier<Bucket> open;
    private @Nullable Bucket bucket;

    BucketShelf(Supplier<Bucket> open) {
        this.open = open;
    }

    @Override
    public synchronized NavigableMap<String, Long> list(String recording) throws IOException {
        return bucket().sizes(recording + "/");
    }

    @Override
    public synchronized byte[] read(String recording, String name, long position, int length) throws IOException {
        byte[] bytes = bucket().read(recording + "/" + name, position, length);
        if (bytes.length != length) {
            throw new IOException("the storage has sent " + bytes.length + " bytes (expected: " + length + ")");
        }
        return bytes;
    }

    private Bucket bucket() {
        if (bucket == null) {
            bucket = open.get();
        }
        return bucket;
    }
}
