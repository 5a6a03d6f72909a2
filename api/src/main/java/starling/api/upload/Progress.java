package starling.api.upload;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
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
    /** Counts the reasons to scan {@code archive_dir}; the start is the first. */
    private final AtomicLong changes = new AtomicLong(1);
    private volatile long scannedChanges;
    /** The last failure, until everything that has failed is done or gone. */
    private volatile String lastFailure = "";
    /** Whether something that has failed still waits. */
    private boolean failing;
    private int storageFailures;
    private boolean complained;
    private Instant pauseEnd = Instant.MIN;
    private Instant nextStorageLine = Instant.MIN;
    private Instant nextResumedLine = Instant.MIN;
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

    void endPause() {
        pauseEnd = Instant.MIN;
    }

    /** There may be new files. Any thread. */
    void changed() {
        changes.incrementAndGet();
    }

    long changes() {
        return changes.get();
    }

    /** Any thread. */
    UploadQueue.Pending pending() {
        boolean scanned = scannedChanges == changes.get(); // first: the counts are then at least as new
        return new UploadQueue.Pending(counts.waitingFiles(), scanned, lastFailure);
    }

    /**
     * @param changesBefore {@link #changes} at the start of the scan
     * @param anyFailing whether something that has failed still waits
     */
    void scanned(long changesBefore, long files, long bytes, boolean anyFailing) {
        UploadCounts now = counts;
        counts = new UploadCounts(files, bytes, now.files(), now.bytes(), now.failures());
        scannedChanges = changesBefore;
        failing = anyFailing;
        checkResumed();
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
        storageFailures = 0;
        checkResumed();
    }

    /**
     * One success proves little: a proxy may pass small files and refuse large ones. A failure after this line is logged at once, so the
     * last line is never a false all-clear. Limiting this line bounds the log of a storage that comes and goes.
     */
    private void checkResumed() {
        if (failing || storageFailures > 0) {
            return;
        }
        lastFailure = "";
        Instant now = clock.instant();
        if (complained && !now.isBefore(nextResumedLine)) {
            LOG.info("UPLOAD-RESUMED | the storage works again; {} files wait", counts.waitingFiles());
            complained = false;
            nextResumedLine = now.plus(QUIET);
            nextStorageLine = now;
        }
    }

    /** A drain gives up on a failure, but would wait for ever without one. */
    void crashed(RuntimeException defect) {
        lastFailure = defect.toString();
    }

    void failed(Path what, IOException failure) {
        if (Thread.currentThread().isInterrupted()) {
            return; // the node stops
        }
        UploadCounts before = counts;
        counts = new UploadCounts(before.waitingFiles(), before.waitingBytes(), before.files(), before.bytes(),
                before.failures() + 1);
        failing = true;
        lastFailure = what + ": " + (failure instanceof StorageException ? failure.getMessage() : failure.toString());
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
