package starling.api.upload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ChannelId;

/** Works off what waits in {@code archive_dir}, round by round and one file at a time. Blocks; for one thread. */
final class Uploader {
    private static final Logger LOG = LoggerFactory.getLogger(Uploader.class);
    /** Then it looks again what waits, behind the file that is on its way. */
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofSeconds(1);
    /** For files that nobody here tells of: those of another node with the same disk, and those that were copied in. */
    private static final Duration IDLE = Duration.ofMinutes(1);
    /** Looking through many recordings takes no more than this share of the time. */
    private static final int LOOK_SHARE = 20;

    private final Path archives;
    private final Bucket bucket;
    private final InstantSource clock;
    private final Progress progress;
    private final Retries retries;
    private final Steps steps;
    private boolean greeted;
    private Instant roundEnd = Instant.MIN;

    /**
     * When the next round is due.
     *
     * @param earliest if there is a new file
     */
    record Next(Duration earliest, Duration latest) {
        static final Next NOW = new Next(Duration.ZERO, Duration.ZERO);
    }

    Uploader(Path archives, Bucket bucket, boolean delete, BiConsumer<ChannelId, ObjectNode> webhook,
            Progress progress, InstantSource clock) {
        this.archives = archives;
        this.bucket = bucket;
        this.clock = clock;
        this.progress = progress;
        this.retries = new Retries(clock);
        this.steps = new Steps(bucket, new UploadEvents(bucket, webhook), new OtherNodes(bucket, clock), retries,
                progress, delete);
    }

    Next round() {
        Instant begin = clock.instant();
        Backlog backlog = new Backlog(archives, steps.delete(), retries, progress);
        List<RecordingFiles> due;
        try {
            due = backlog.look();
        } catch (IOException e) {
            progress.failed(archives, e);
            return new Next(SOON, IDLE);
        }
        Duration rest = Duration.between(begin, clock.instant()).multipliedBy(LOOK_SHARE);
        roundEnd = clock.instant().plus(ROUND).plus(rest);
        greet();
        boolean advanced = false;
        for (RecordingFiles files : due) {
            advanced |= goesOn() && work(files);
        }
        return advanced ? Next.NOW : new Next(rest, rest.plus(backlog.isOpen() || !greeted ? SOON : IDLE));
    }

    /** Ends all pauses after failures. */
    void retryNow() {
        retries.retryNow();
        progress.endPause();
    }

    /** So that a wrong key or bucket is in the log at the start, not after the first meeting. */
    private void greet() {
        if (greeted || progress.isPaused()) {
            return;
        }
        try {
            bucket.lists("");
            greeted = true;
            progress.storageWorks();
            LOG.info("UPLOAD | finished recordings go to {}", bucket.url(""));
        } catch (StorageException e) {
            progress.failed(archives, e);
        }
    }

    private boolean goesOn() {
        return !progress.isPaused() && clock.instant().isBefore(roundEnd) && !Thread.currentThread().isInterrupted();
    }

    /** Whether anything was done. */
    private boolean work(RecordingFiles files) {
        try {
            Optional<Ledger> free = Ledger.open(files.ledger());
            if (free.isEmpty()) {
                return false;
            }
            try (Ledger ledger = free.get()) {
                boolean advanced = work(files, ledger);
                retries.forget(files.directory());
                return advanced;
            }
        } catch (IOException e) {
            failed(files.directory(), e);
            return false;
        }
    }

    private boolean work(RecordingFiles files, Ledger ledger) throws IOException {
        boolean advanced = false;
        boolean again = true;
        Plan plan = Plan.of(files, ledger.lines(), steps.delete());
        while (again && goesOn()) {
            again = false;
            for (Plan.Task task : plan.ready(retries)) {
                again |= goesOn() && take(files, task, ledger);
            }
            advanced |= again;
            plan = Plan.of(files, ledger.lines(), steps.delete());
        }
        for (String orphan : progress.isPaused() ? List.<String>of() : plan.orphans()) {
            new Transfer(bucket, files.id(), ledger).abandon(orphan);
        }
        if (plan.over() && !progress.isPaused()) {
            if (steps.delete()) {
                Files.deleteIfExists(files.directory());
            }
            Files.deleteIfExists(files.ledger());
        }
        ledger.checkWritten();
        return advanced;
    }

    private boolean take(RecordingFiles files, Plan.Task task, Ledger ledger) {
        try {
            return steps.take(files.id(), task, ledger);
        } catch (IOException e) {
            failed(task.item().json(), e);
            return false;
        }
    }

    private void failed(Path what, IOException failure) {
        boolean outage = failure instanceof StorageException storage && storage.isOutage();
        retries.failed(what, outage);
        progress.failed(what, failure);
        if (outage) {
            steps.others().outage();
        }
    }
}
