package starling.api.upload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.archive.ArchiveNames;
import starling.api.archive.RecordingShelf;
import starling.core.id.ChannelId;
import starling.core.settings.RecordingSettings;
import starling.core.settings.UploadSettings;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.NodeEvents;

/**
 * Brings a node's finished recordings into a bucket ({@code docs/upload.md}), on a thread of its own. The recorder knows nothing of it: what it
 * reports only wakes that thread. Without a bucket there is no thread, and the library is not loaded. Any thread may call.
 */
public final class Uploads implements NodeEvents, UploadQueue, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Uploads.class);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration AFTER_DEFECT = Duration.ofMinutes(1);
    private static final long CLOSE_MILLIS = 1_000;

    private final InstantSource clock = Clocks.SYSTEM.steady();
    private final Progress progress = new Progress(clock);
    private final Semaphore news = new Semaphore(0);
    private final AtomicBoolean retry = new AtomicBoolean();
    private Optional<Thread> thread = Optional.empty();
    private Optional<RecordingShelf> bucket = Optional.empty();

    private Uploads() {}

    /**
     * @param webhook is told the members of an event for each arrival
     * @throws IOException if a file of the settings cannot be used; the message is one line for the operator
     */
    public static Uploads of(RecordingSettings settings, BiConsumer<ChannelId, ObjectNode> webhook)
            throws IOException {
        Uploads uploads = new Uploads();
        if (settings.upload().isPresent()) {
            UploadSettings upload = settings.upload().get();
            UploadAccess access = new UploadAccess(upload);
            UploadAccess reading = new UploadAccess(upload);
            uploads.bucket = Optional
                    .of(new BucketShelf(() -> new Bucket(S3Clients.of(upload, reading, PATIENCE), upload)));
            uploads.thread = Optional.of(new Thread(() -> uploads.run(new Uploader(Path.of(settings.directory()),
                    new Bucket(S3Clients.of(upload, access, PATIENCE), upload), upload.delete(), webhook,
                    uploads.progress, uploads.clock)), "archive-upload"));
        }
        return uploads;
    }

    public void start() {
        thread.ifPresent(own -> {
            own.setDaemon(true);
            own.setPriority(Thread.MIN_PRIORITY);
            own.start();
        });
    }

    @Override
    public UploadCounts counts() {
        return progress.counts();
    }

    @Override
    public Optional<Pending> pending() {
        return thread.map(own -> progress.pending());
    }

    @Override
    public void retryNow() {
        retry.set(true);
        wake();
    }

    @Override
    public void reported(ChannelReport report) {
        if (report instanceof ChannelReport.Recorded) {
            wake();
        }
    }

    public Optional<RecordingShelf> bucket() {
        return bucket;
    }

    /** Whether a recorder of this disk, living or dead, has files of the recording that are still to be finished. */
    public static boolean hasUnfinished(Path archives, String recording) throws IOException {
        return ArchiveNames.isRecording(recording)
                && new RecordingFiles(archives, recording).unfinished().filter(names -> !names.isEmpty()).isPresent();
    }

    /** There are new files. */
    public void wake() {
        progress.changed();
        if (news.availablePermits() == 0) {
            news.release();
        }
    }

    private void run(Uploader uploader) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                news.drainPermits();
                if (retry.getAndSet(false)) {
                    uploader.retryNow();
                }
                Uploader.Next next = round(uploader);
                TimeUnit.MILLISECONDS.sleep(next.earliest().toMillis());
                news.tryAcquire(next.latest().minus(next.earliest()).toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Uploader.Next round(Uploader uploader) {
        try {
            return uploader.round();
        } catch (RuntimeException e) {
            LOG.error("uploading goes on after a defect; please report this", e);
            progress.crashed(e);
            return new Uploader.Next(AFTER_DEFECT, AFTER_DEFECT);
        }
    }

    /** Breaks off what is on its way; the next start goes on from there. */
    @Override
    public void close() {
        thread.ifPresent(own -> {
            own.interrupt();
            try {
                own.join(CLOSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
