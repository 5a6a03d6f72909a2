package starling.core.audio;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

/**
 * Delays a sender's audio so that retransmissions take their place in it. The output is evenly spaced: NetEq sizes its buffer by how much later
 * than the fastest packet of the last 2 s a packet arrives, and remembers that for half a minute. Not thread safe.
 */
public final class RepairDelay {
    /** The longest delay with 10 ms packets and padding. Beyond it the oldest packet leaves early. */
    static final int CAPACITY = 256;
    /** Of the time that passes. NetEq takes a rising delay for jitter, but not a falling one. */
    private static final double RISE = 0.018;
    private static final double FALL = 0.1;

    /** Ordered by sequence number; empty until the first delay. */
    private PacketBuffer[] held = {};
    private int count;
    /** Packets that missed their turn. They follow a newer one, because NetEq does not take reordering for jitter. */
    private final Queue<PacketBuffer> overdue = new ArrayDeque<>(DelayControl.LONGEST_BURST);
    /** The highest sequence number with audio that has left. */
    private long released = -1;
    private long targetNanos;
    private long delayNanos;
    private long adjustedNanos;

    /** The delay approaches this value gradually. */
    public void setTarget(long nanos) {
        targetNanos = nanos;
        if (count == 0 && nanos == 0) { // no packet may come to lower it
            delayNanos = 0;
        }
    }

    public long nanos() {
        return delayNanos;
    }

    /**
     * Takes over a packet that is no duplicate, unless it can go on at once. Call {@link #poll} afterwards.
     *
     * @param latenessNanos 0 unless it fills a gap
     * @return false if the caller forwards it
     */
    public boolean holds(PacketBuffer packet, long latenessNanos, long nowNanos) {
        if (delayNanos != targetNanos) {
            long elapsed = nowNanos - adjustedNanos;
            delayNanos += (long) Math.max(-FALL * elapsed,
                    Math.min(RISE * elapsed, (double) (targetNanos - delayNanos)));
        }
        adjustedNanos = nowNanos;
        if (packet.sequence < released || (count == 0 && delayNanos == 0)) {
            onReleased(packet);
            return false;
        }
        if (latenessNanos > delayNanos && overdue.size() < DelayControl.LONGEST_BURST) {
            return overdue.add(packet);
        }
        held = held.length == 0 ? new PacketBuffer[CAPACITY] : held;
        int at = count++;
        for (; at > 0 && held[at - 1].sequence > packet.sequence; at--) {
            held[at] = held[at - 1];
        }
        held[at] = packet;
        return true;
    }

    /** Returns the next packet that is due, or null. */
    public @Nullable PacketBuffer poll(long nowNanos) {
        if (!overdue.isEmpty() && (count == 0 || overdue.element().sequence < released)) {
            return overdue.remove();
        }
        if (count == 0 || count < CAPACITY && nowNanos < nextDeadlineNanos()) {
            return null;
        }
        PacketBuffer first = held[0];
        System.arraycopy(held, 1, held, 0, --count);
        onReleased(first);
        return first;
    }

    private void onReleased(PacketBuffer packet) {
        released = packet.isEmpty() ? released : Math.max(released, packet.sequence);
    }

    /** {@link Long#MAX_VALUE}: no packet waits. The packets behind a repaired one show when it should have arrived. */
    public long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            long aheadNanos = AudioGaps.nanosUntil(held[0], (int) RtpHeader.timestamp(held[i].bytes, held[i].offset));
            deadline = Math.min(deadline, held[i].arrivalNanos - aheadNanos + delayNanos);
        }
        return deadline;
    }
}
