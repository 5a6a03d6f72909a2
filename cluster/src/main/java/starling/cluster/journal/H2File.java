package starling.cluster.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * Opens the embedded databases so that they keep every commit. It is an H2 file system because the connection pool also reopens
 * a database, for example after a full disk, and {@link H2Header} must run then too. Public only because H2 instantiates it.
 */
public final class H2File extends FilePathWrapper {
    private static final String SCHEME = "starling";

    static {
        FilePath.register(new H2File());
    }

    /** The JDBC URL of a database, given its path without {@code .mv.db}. */
    static String url(Path database) {
        // A commit is written before it returns, and the JVM's shutdown hook must not close the database under its writer.
        return "jdbc:h2:" + SCHEME + ":" + database + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE"
        // Compaction at close can cut off chunks that the file still lists: https://github.com/h2database/h2database/issues/4247
                + ";MAX_COMPACT_TIME=0";
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        FileChannel file = super.open(mode);
        if (mode.equals("rw") && name.endsWith(".mv.db")) {
            // If the file is in use, H2 fails to lock it next and reports that.
            try (FileLock lock = file.tryLock()) {
                if (lock != null) {
                    H2Header.pointToNewestChunk(file);
                }
            } catch (OverlappingFileLockException inUseByThisProcess) {
                return file;
            } catch (IOException e) {
                file.close();
                throw e;
            }
        }
        return file;
    }
}
