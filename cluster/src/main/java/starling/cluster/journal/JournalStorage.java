package starling.cluster.journal;

import com.typesafe.config.Config;
import org.jspecify.annotations.NullMarked;

/** The database below a {@link SessionsJournal}. Thread safe. */
@NullMarked
public interface JournalStorage extends AutoCloseable {
    /** Configures Akka Persistence in the local actor system. */
    Config config();

    /** The record with this number was written. Returns false if that cannot be noted on the disk. */
    boolean written(long sequence);

    /** A read or a write has failed. */
    void disconnect();

    @Override
    void close();
}
