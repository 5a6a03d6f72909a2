package starling.core.audio;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;

/**
 * Holds the audio packets behind a lost one until its retransmission arrives. A browser lengthens its jitter buffer for packets that are all
 * late, but it gives up single ones that arrive an RTT after their successors. Not thread safe.
 */
public final class ReorderBuffer {
    /** More than the longest wait, at 10 ms a packet. */
    static final int CAPACITY = 64;

    /** Ordered by sequence number. */
    private final PacketBuffer[] held = new PacketBuffer[CAPACITY];
    private int count;
    /** The sequence number that is due; -1: any. */
    private long next = -1;
    private long maxWaitNanos;

    /** @param nanos how long a packet may be held; 0: not at all */
    public void maxWait(long nanos) {
        maxWaitNanos = nanos;
    }

    /**
     * Takes over a packet that is no duplicate, unless it can go on at once. Call {@link #poll} afterwards.
     *
     * @return false if the caller forwards it
     */
    public boolean holds(PacketBuffer packet) {
        if (next < 0 || packet.sequence <= next || count == 0 && maxWaitNanos == 0) {
            next = Math.max(next, packet.sequence + 1);
            return false;
        }
        int at = count++;
        for (; at > 0 && held[at - 1].sequence > packet.sequence; at--) {
            held[at] = held[at - 1];
        }
        held[at] = packet;
        return true;
    }

    /** Returns the next packet that is in order or has waited long enough, or null. */
    public @Nullable PacketBuffer poll(long nowNanos) {
        boolean mayWait = maxWaitNanos > 0 && count < CAPACITY && nowNanos < nextDeadlineNanos();
        if (count == 0 || held[0].sequence > next && mayWait) {
            return null;
        }
        PacketBuffer first = held[0];
        System.arraycopy(held, 1, held, 0, --count);
        next = first.sequence + 1;
        return first;
    }

    /** When the oldest packet has waited long enough; {@link Long#MAX_VALUE}: none waits. */
    public long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            deadline = Math.min(deadline, held[i].arrivalNanos + maxWaitNanos);
        }
        return deadline;
    }
}
