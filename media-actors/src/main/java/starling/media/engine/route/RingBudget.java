package starling.media.engine.route;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.PacketBuffer;

/**
 * The memory for bursts between the loops of a node. The number of rings grows with the square of the loops, but few have a backlog at the same
 * time. So each ring may hold {@link #BASE_CAPACITY} packets, and borrows the rest of its capacity from here. Thread safe; never blocks.
 */
@NullMarked
public final class RingBudget {
    static final int CAPACITY = 1024;
    /** What a loop receives in one iteration. */
    static final int BASE_CAPACITY = 64;
    private static final int BUFFER_BYTES = PacketBuffer.HEADROOM + PacketBuffer.MAX_DATAGRAM + PacketBuffer.TAILROOM;

    private final Semaphore portions;

    public RingBudget(long bytes) {
        portions = new Semaphore((int) (bytes / BUFFER_BYTES / BASE_CAPACITY));
    }

    /** Borrows room for another {@link #BASE_CAPACITY} packets; false if there is none. */
    boolean borrow() {
        return portions.tryAcquire();
    }

    void release(int packets) {
        portions.release(packets / BASE_CAPACITY);
    }
}
