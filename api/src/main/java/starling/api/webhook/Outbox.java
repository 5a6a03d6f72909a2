package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.journal.OutboxStorage;
import starling.cluster.journal.OutboxStore;

/**
 * Writes the events of a {@link WebhookQueue} to an {@link OutboxStorage} in batches, and pauses while the store fails. Any thread may call
 * the synchronized methods, which never wait for the store. The others are for the queue's thread.
 */
final class Outbox {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);
    private static final int BATCH = 500;
    private static final long BATCH_BYTES = 4 << 20;
    /** Removals are written together. The events whose removal a crash loses are posted again. */
    private static final int REMOVALS = 200;
    private static final long REMOVAL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final OutboxStorage store;
    private final Queue<OutboxStorage.Entry> unwritten = new ArrayDeque<>();
    private final List<Long> removed = new ArrayList<>();
    private long unwrittenBytes;
    private long removalDueNanos;
    private long pauseEndNanos;
    private volatile boolean failing;

    Outbox(OutboxStorage store) {
        this.store = store;
    }

    /** False if the event is too large, or too many wait to be written. Ids must grow from call to call. */
    synchronized boolean add(OutboxStorage.Entry entry, boolean periodic) {
        int size = entry.body().length;
        if (size > OutboxStore.MAX_BODY_BYTES
                || !QueueLimit.MEMORY.admits(unwritten.size(), unwrittenBytes + size, periodic)) {
            return false;
        }
        unwrittenBytes += size;
        return unwritten.add(entry);
    }

    synchronized int unwritten() {
        return unwritten.size();
    }

    /** All events with a lower id are stored. */
    synchronized long firstUnwrittenId() {
        return unwritten.isEmpty() ? Long.MAX_VALUE : unwritten.element().id();
    }

    boolean isFailing() {
        return failing;
    }

    boolean isPaused(long nowNanos) {
        return failing && pauseEndNanos - nowNanos > 0;
    }

    /** The time until {@link #write} has work; {@link Long#MAX_VALUE} if it has none. */
    long idleNanos(long nowNanos) {
        if (isPaused(nowNanos)) {
            return pauseEndNanos - nowNanos;
        }
        if (unwritten() > 0 || removed.size() >= REMOVALS) {
            return 0;
        }
        return removed.isEmpty() ? Long.MAX_VALUE : Math.max(0, removalDueNanos - nowNanos);
    }

    /** Writes the oldest batch of events and all removals. After a failure they stay, for the next call. */
    void write() throws IOException {
        List<OutboxStorage.Entry> batch = oldestBatch();
        store.write(batch, removed);
        removed.clear();
        synchronized (this) {
            batch.forEach(entry -> unwrittenBytes -= unwritten.remove().body().length);
        }
        if (failing) {
            failing = false;
            LOG.info("OUTBOX | can be written again");
        }
    }

    private synchronized List<OutboxStorage.Entry> oldestBatch() {
        List<OutboxStorage.Entry> batch = new ArrayList<>();
        long bytes = 0;
        for (OutboxStorage.Entry entry : unwritten) {
            bytes += entry.body().length;
            if (batch.size() == BATCH || bytes > BATCH_BYTES) {
                break;
            }
            batch.add(entry);
        }
        return batch;
    }

    /** Empty if the event is missing or damaged. */
    Optional<ObjectNode> read(long id) throws IOException {
        return store.read(id).flatMap(StoredBodies::read);
    }

    void remove(long id, long nowNanos) {
        if (removed.isEmpty()) {
            removalDueNanos = nowNanos + REMOVAL_DELAY_NANOS;
        }
        removed.add(id);
    }

    void pause(IOException cause, long nowNanos) {
        pauseEndNanos = nowNanos + PAUSE_NANOS;
        if (!failing) {
            failing = true;
            LOG.error("OUTBOX | cannot be written: free or repair the disk, or start the server of journal_url", cause);
        }
    }

    /** Writes what waits and closes the store. Returns the events that could not be written. Nothing may be added from now on. */
    List<ObjectNode> close() {
        try (store) {
            while (unwritten() > 0 || !removed.isEmpty()) {
                write();
            }
        } catch (IOException | RuntimeException e) { // whatever the cause, the caller can still save the events
            LOG.error("OUTBOX | {} events were not written before the node ended", unwritten(), e);
        }
        return unwritten.stream().flatMap(entry -> StoredBodies.read(entry.body()).stream()).toList();
    }
}
