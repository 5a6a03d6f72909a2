package starling.api.upload;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what arrives and what fails, says so in the log, each kind of failure once in five minutes, and leaves a storage that fails in peace for a
 * while. For the thread that uploads; any thread may read the counts.
 */
final class Progress {
    private static final Logger LOG = LoggerFactory.getLogger(Progress.class);
    private static final Duration QUIET = Duration.ofMinutes(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final InstantSource clock;
    private volatile UploadCounts counts = UploadCounts.NONE;
    private int storageFailures;
    private boolean complained;
    private Instant pauseEnd = Instant.MIN;
    private Instant nextStorageLine = Instant.MIN;
    private Instant nextFileLine = Instant.MIN;

    Progress(InstantSource clock) {
        this.clock = clock;
    }

    UploadCounts counts() {
        return counts;
    }

    boolean isPaused() {
        return clock.instant().isBefore(pauseEnd);
    }

    void waiting(long files, long bytes) {
        UploadCounts now = counts;
        counts = new UploadCounts(files, bytes, now.files(), now.bytes(), now.failures());
    }

    void arrived(Item item) {
        UploadCounts now = counts;
        int files = item.files().size();
        counts = new UploadCounts(Math.max(0, now.waitingFiles() - files),
                Math.max(0, now.waitingBytes() - item.sizeBytes()), now.files() + files,
                now.bytes() + item.sizeBytes(), now.failures());
        storageWorks();
    }

    void storageWorks() {
        if (complained) {
            LOG.info("UPLOAD-RESUMED | the storage works again; {} files wait", counts.waitingFiles());
        }
        complained = false;
        storageFailures = 0;
    }

    void failed(Path what, IOException failure) {
        if (Thread.currentThread().isInterrupted()) {
            return; // the node stops
        }
        UploadCounts before = counts;
        counts = new UploadCounts(before.waitingFiles(), before.waitingBytes(), before.files(), before.bytes(),
                before.failures() + 1);
        Instant now = clock.instant();
        if (failure instanceof StorageException) {
            pauseEnd = now.plus(Retries.pause(++storageFailures, LONGEST_PAUSE));
            if (!now.isBefore(nextStorageLine)) {
                nextStorageLine = now.plus(QUIET);
                complained = true;
                LOG.warn("UPLOAD-FAILING | {}: {}; {} files stay here and are tried again", what, failure.getMessage(),
                        before.waitingFiles());
            }
        } else if (!now.isBefore(nextFileLine)) {
            nextFileLine = now.plus(QUIET);
            LOG.warn("UPLOAD-FILE | {}: {} (expected: files that the node may read, on a disk that it can write); it is"
                    + " tried again, others go on", what, failure.toString());
        }
    }
}
