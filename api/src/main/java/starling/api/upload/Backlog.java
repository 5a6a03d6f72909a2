package starling.api.upload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import starling.api.archive.ArchiveNames;

/** One look through {@code archive_dir}: how much waits, and whose turn it is. The disk is the queue; of it a few recordings are in memory. */
final class Backlog {
    private static final int MOST = 1_000;
    /** A directory that has changed so lately may change again and keep its time. */
    private static final long SETTLED_MILLIS = 60_000;
    private static final Comparator<Due> ORDER = Comparator.comparing(Due::tried).thenComparing(Due::changed);

    private record Due(RecordingFiles files, Instant tried, FileTime changed) {}

    private final Path archives;
    private final boolean delete;
    private final Retries retries;
    private final Progress progress;
    private final PriorityQueue<Due> due = new PriorityQueue<>(ORDER.reversed());
    private long waitingFiles;
    private long waitingBytes;
    private boolean open;
    private boolean failing;

    Backlog(Path archives, boolean delete, Retries retries, Progress progress) {
        this.archives = archives;
        this.delete = delete;
        this.retries = retries;
        this.progress = progress;
    }

    /** Returns the recordings that there is something to do for now, the oldest first. */
    List<RecordingFiles> look() throws IOException {
        long changes = progress.changes();
        RecordingFiles.eachName(archives, name -> {
            if (ArchiveNames.isRecording(name)
                    && Files.isDirectory(archives.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                look(new RecordingFiles(archives, name), true);
            }
        });
        RecordingFiles.eachName(archives.resolve(RecordingFiles.LEDGERS), name -> {
            String id = name.replace(RecordingFiles.LEDGER_SUFFIX, "");
            if (ArchiveNames.isRecording(id) && Files.notExists(archives.resolve(id), LinkOption.NOFOLLOW_LINKS)) {
                look(new RecordingFiles(archives, id), false);
            }
        });
        progress.scanned(changes, waitingFiles, waitingBytes, failing);
        return due.stream().sorted(ORDER).map(Due::files).toList();
    }

    /** Whether anything is left to do, now or later. */
    boolean isOpen() {
        return open;
    }

    private void look(RecordingFiles files, boolean there) {
        try {
            FileTime changed = Files.getLastModifiedTime(there ? files.directory() : files.ledger());
            boolean markable = there && !delete && changed.toMillis() < System.currentTimeMillis() - SETTLED_MILLIS
                    && Files.exists(files.ledger());
            // A ledger with the time of its directory says that all is done: years of recordings are not read again.
            if (markable && changed.equals(Files.getLastModifiedTime(files.ledger()))) {
                return;
            }
            Plan plan = Plan.of(files, Ledger.peek(files.ledger()), delete);
            if (!plan.isDone()) {
                add(files, plan, changed);
            } else if (markable) {
                Files.setLastModifiedTime(files.ledger(), changed);
            }
        } catch (IOException e) {
            if (!Files.exists(files.directory())) {
                return;
            }
            waitingFiles++; // unknown, but a drain must not take it for none
            failing = true;
            if (retries.isDue(files.directory())) {
                retries.failed(files.directory(), false);
                progress.failed(files.directory(), e);
            }
        }
    }

    private void add(RecordingFiles files, Plan plan, FileTime changed) {
        open = true;
        failing |= retries.hasFailed(files.directory())
                || plan.tasks().stream().anyMatch(task -> retries.hasFailed(task.item().json()));
        plan.tasks().stream().filter(task -> task.step() == Plan.Step.UPLOAD).forEach(task -> {
            waitingFiles += task.item().files().size();
            waitingBytes += task.item().sizeBytes();
        });
        List<Plan.Task> ready = plan.ready(retries);
        if (retries.isDue(files.directory()) && (!ready.isEmpty() || !plan.orphans().isEmpty() || plan.over())) {
            due.add(new Due(files, retries.last(ready.isEmpty() ? files.directory() : ready.get(0).item().json()),
                    changed));
        }
        if (due.size() > MOST) {
            due.remove();
        }
    }
}
