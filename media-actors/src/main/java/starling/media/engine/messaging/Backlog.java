package starling.media.engine.messaging;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.DataChannels;
import starling.core.sctp.MessageBytes;

/** Messages for a client whose data channels stand still, as it is between two nodes. Used by one loop's thread alone. */
public final class Backlog {
    /** What a message takes besides its bytes. */
    private static final int OVERHEAD_BYTES = 128;

    private record Entry(@Nullable MessageBytes message, Runnable delivery) {
        int bytes() {
            return OVERHEAD_BYTES + (message == null ? 0 : message.length());
        }
    }

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private int bytes;
    private boolean incomplete;

    /**
     * Keeps as much as may wait for a client that does not read; what may be left out gets only half of the room.
     *
     * @param message counts as held meanwhile; null: there is only something to count
     * @return false: there is no room
     */
    public boolean add(@Nullable MessageBytes message, boolean reliable, Runnable delivery) {
        Entry entry = new Entry(message, delivery);
        if (incomplete || bytes + entry.bytes() > DataChannels.MAX_RELIABLE_BYTES / (reliable ? 1 : 2)) {
            incomplete |= reliable;
            return false;
        }
        if (message != null) {
            message.hold();
        }
        entries.add(entry);
        bytes += entry.bytes();
        return true;
    }

    public int bytes() {
        return bytes;
    }

    /** Whether nothing is missing that may not be left out. */
    public boolean isComplete() {
        return !incomplete;
    }

    /** All of them, in their order. */
    public void deliver() {
        empty(true);
    }

    /** Nobody gets them, nor any that follow. */
    public void discard() {
        incomplete = true;
        empty(false);
    }

    private void empty(boolean delivers) {
        for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
            bytes -= entry.bytes();
            try {
                if (delivers) {
                    entry.delivery.run();
                }
            } finally {
                if (entry.message != null) {
                    entry.message.release();
                }
            }
        }
    }
}
