package starling.cluster.journal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/**
 * The epochs of the connections that came to this node from another, also in its earlier processes. This node reports their end, so their former owner must
 * not. The maps are by connection id, oldest first. Thread safe.
 */
@NullMarked
public final class StoredArrivals {
    /** Each snapshot of the journal holds all of them, at 30 bytes each. */
    static final int MAX = 20_000;
    /** In place of an epoch: the connection has continued on another node. */
    static final int DEPARTED = 0;

    private final Map<String, Integer> changes = new LinkedHashMap<>();
    private final Map<String, Integer> unwritten = new LinkedHashMap<>();
    private Optional<Map<String, Integer>> recovered = Optional.empty();

    /** Whether the journal has been read. Until then {@link #epoch} is incomplete. */
    public synchronized boolean isRecovered() {
        return recovered.isPresent();
    }

    public synchronized Optional<Integer> epoch(ConnectionId id) {
        return Optional.ofNullable(changes.get(id.value())).or(() -> recovered.map(all -> all.get(id.value())))
                .filter(epoch -> epoch != DEPARTED);
    }

    synchronized void put(ConnectionId id, int epoch) {
        append(changes, id.value(), epoch);
        append(unwritten, id.value(), epoch);
    }

    /** The journal was read, at the start or after a failed write. */
    synchronized void recover(Map<String, Integer> stored) {
        recovered = Optional.of(stored);
        unwritten.clear();
        unwritten.putAll(changes);
    }

    synchronized boolean isWritten() {
        return unwritten.isEmpty();
    }

    synchronized Map<String, Integer> takeUnwritten() {
        Map<String, Integer> taken = new LinkedHashMap<>(unwritten);
        unwritten.clear();
        return taken;
    }

    static Map<String, Integer> apply(Map<String, Integer> stored, Map<String, Integer> written) {
        if (written.isEmpty()) {
            return stored;
        }
        Map<String, Integer> next = new LinkedHashMap<>(stored);
        written.forEach((id, epoch) -> append(next, id, epoch));
        return next;
    }

    private static void append(Map<String, Integer> epochs, String id, int epoch) {
        epochs.remove(id);
        epochs.put(id, epoch);
        if (epochs.size() > MAX) {
            epochs.remove(epochs.keySet().iterator().next());
        }
    }
}
