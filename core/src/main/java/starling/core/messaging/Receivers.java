package starling.core.messaging;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;

/**
 * Whom a message is for: all who read its label, or those of them whom its sender has chosen. Never changes. The list is what
 * {@code receiver_connection_id_list} puts before a message:
 *
 * <pre>
 * how many (8 bits), so many connection ids (26 characters each)
 * </pre>
 */
public final class Receivers {
    public static final Receivers ALL = new Receivers(new byte[0]);

    private static final int ID_SIZE = 26;

    /** Sorted, each once. Bytes, so that a message that waits takes no more than its sender has paid for. */
    private final byte[] list;

    private Receivers(byte[] list) {
        this.list = list;
    }

    /**
     * Of the list that begins there. What is no connection id is passed over, like one that nobody has.
     *
     * @return null: it is cut short, or has no connection id. Never {@link #ALL}: a mistake must not tell everybody
     */
    public static @Nullable Receivers read(byte[] b, int off) {
        if (off >= b.length || end(b, off) > b.length) {
            return null;
        }
        SortedSet<String> ids = new TreeSet<>();
        for (int at = off + 1; at < end(b, off); at += ID_SIZE) {
            String id = new String(b, at, ID_SIZE, StandardCharsets.US_ASCII);
            if (ConnectionId.isValid(id)) {
                ids.add(id);
            }
        }
        ByteBuffer list = ByteBuffer.allocate(1 + ID_SIZE * ids.size()).put((byte) ids.size());
        ids.forEach(id -> list.put(id.getBytes(StandardCharsets.US_ASCII)));
        return ids.isEmpty() ? null : new Receivers(list.array());
    }

    /** Where the list ends that begins there. */
    public static int end(byte[] b, int off) {
        return off + 1 + ID_SIZE * (b[off] & 0xFF);
    }

    public boolean areChosen() {
        return list.length > 0;
    }

    /** How many are chosen. */
    public int count() {
        return list.length / ID_SIZE;
    }

    /** Of the list; 0 if there is none. */
    public int sizeBytes() {
        return list.length;
    }

    /** The list, if there is one. */
    public void write(ByteBuffer out) {
        out.put(list);
    }

    public boolean include(ConnectionId connection) {
        int low = 0;
        int high = count() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(1 + ID_SIZE * middle, connection.value());
            if (order == 0) {
                return true;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return !areChosen();
    }

    private int compare(int at, String id) {
        int order = 0;
        for (int i = 0; i < ID_SIZE && order == 0; i++) {
            order = list[at + i] - id.charAt(i);
        }
        return order;
    }
}
