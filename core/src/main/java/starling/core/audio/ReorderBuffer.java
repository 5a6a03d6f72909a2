package starling.core.audio;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.OpusLength;
import starling.core.rtp.RtpHeader;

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
    /** Where the latest audio that went on has ended, and how many numbers were given up since. */
    private long nextTimestamp = -1;
    private long missing;
    private long lostPadding;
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
            advance(packet);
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
        if (count == 0 || held[0].sequence > next && maxWaitNanos > 0 && count < CAPACITY
                && nowNanos < nextDeadlineNanos() && mayLackAudio()) {
            return null;
        }
        PacketBuffer first = held[0];
        System.arraycopy(held, 1, held, 0, --count);
        advance(first);
        return first;
    }

    /** Browsers probe the bandwidth with padding, which they never retransmit. Nothing but padding is missing if the audio continues. */
    private boolean mayLackAudio() {
        for (int i = 0; i < count; i++) {
            if (!held[i].isEmpty()) {
                return !continues(held[i]);
            }
        }
        return true;
    }

    private boolean continues(PacketBuffer packet) {
        return RtpHeader.timestamp(packet.bytes, packet.offset) == nextTimestamp;
    }

    private void advance(PacketBuffer packet) {
        if (packet.sequence < next) {
            return;
        }
        missing += next < 0 ? 0 : packet.sequence - next;
        next = packet.sequence + 1;
        if (!packet.isEmpty()) {
            byte[] b = packet.bytes;
            lostPadding += continues(packet) ? missing : 0;
            missing = 0;
            nextTimestamp = RtpHeader.timestamp(b, packet.offset) + OpusLength.samples(b, RtpHeader.payloadOffset(b, packet.offset),
                    RtpHeader.payloadLength(b, packet.offset, packet.length)) & 0xFFFF_FFFFL;
        }
    }

    /** The lost packets that are known to have had no audio. */
    public long lostPadding() {
        return lostPadding;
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
