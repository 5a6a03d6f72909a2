package starling.cluster.journal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Keeps undelivered webhooks over the end of the process. For one thread. */
@NullMarked
public interface OutboxStorage extends AutoCloseable {
    /**
     * One message.
     *
     * @param id unique on the node, greater than those before it
     * @param lane messages of one lane keep their order
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Entry(long id, int lane, byte[] body) {}

    /** Gets what is stored, oldest first. */
    interface Visitor {
        void entry(long id, int lane, int bytes);
    }

    void scan(Visitor visitor) throws IOException;

    /** Adds and removes, both or nothing. */
    void write(List<Entry> added, List<Long> removed) throws IOException;

    /** Returns the body of a stored message; empty if there is none with this id. */
    Optional<byte[]> read(long id) throws IOException;

    @Override
    void close();
}
