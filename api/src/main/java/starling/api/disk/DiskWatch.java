package starling.api.disk;

import java.io.File;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.settings.NodeSettings;
import starling.media.port.Threads;

/**
 * Looks how much room there is where the node writes, and tells the operator before a disk is full. Nobody else waits for a disk
 * that does not answer, not even the look at another one. Thread safe.
 */
public final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final int EVERY_SECONDS = 10;

    private final Map<WrittenDirectory, File> directories;
    private final Map<WrittenDirectory, DiskRoom> rooms = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService threads;

    DiskWatch(Map<WrittenDirectory, File> directories) {
        this.directories = Map.copyOf(directories);
        this.threads = new ScheduledThreadPoolExecutor(directories.size(), Threads.daemon("disk-watch"));
    }

    /** Of everything the node writes into; {@link #start} begins. */
    public static DiskWatch of(NodeSettings settings) {
        Map<WrittenDirectory, File> directories = new EnumMap<>(WrittenDirectory.class);
        for (WrittenDirectory directory : WrittenDirectory.values()) {
            directories.put(directory, directory.in(settings));
        }
        return new DiskWatch(directories);
    }

    public void start() {
        directories.keySet().forEach(directory -> threads.scheduleWithFixedDelay(() -> look(directory), 0,
                EVERY_SECONDS, TimeUnit.SECONDS));
    }

    /** At the last look, which was ten seconds ago at most unless the disk does not answer. Empty before the first. */
    public List<DiskRoom> rooms() {
        return List.copyOf(rooms.values());
    }

    void look(WrittenDirectory directory) {
        File place = directories.get(directory);
        while (!place.exists() && place.getParentFile() != null) {
            place = place.getParentFile(); // the node makes archive_dir when there is something for it
        }
        long size = place.getTotalSpace();
        if (size <= 0) {
            return; // it does not say
        }
        DiskRoom before = rooms.get(directory);
        boolean wasScarce = before != null && before.scarce();
        DiskRoom now = DiskRoom.of(directory, place.getUsableSpace(), size, wasScarce);
        rooms.put(directory, now);
        if (now.scarce() && !wasScarce) {
            LOG.warn("DISK-SCARCE | {}: {} of {} MiB are free on the disk of {}; make room before it is full: then {}",
                    directory.key(), now.freeBytes() >> 20, size >> 20, directories.get(directory),
                    directory.whenFull());
        } else if (wasScarce && !now.scarce()) {
            LOG.info("DISK-ROOM | {}: {} of {} MiB are free again on the disk of {}", directory.key(),
                    now.freeBytes() >> 20, size >> 20, directories.get(directory));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
