package starling.core.audio;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;

/**
 * Delays a sender's audio while its uplink loses bursts that neither RED nor FEC covers, so that retransmissions arrive in time. Browsers do not
 * wait for single packets that are an RTT late. Not thread safe.
 */
public final class RepairDelay {
    /** A longer delay disturbs a conversation more than the gaps do. */
    static final long MAX_NANOS = 500_000_000L;
    /** The longest delay with 10 ms packets and padding. Beyond it the oldest packet leaves early. */
    static final int CAPACITY = 256;
    /** Retransmissions wait in the sender's pacer, the longer the lower its bandwidth estimate is. */
    private static final long PACER_NANOS = 200_000_000L;
    /** Each second. A jitter buffer follows that by stretching the audio. */
    private static final long STEP_NANOS = 60_000_000L;
    /** Shares of the packets that only a retransmission can bring. */
    private static final double START = 0.016;
    private static final double STOP = 0.008;
    /** Each second, so that about the last 15 count. */
    private static final double FADE = 0.93;
    private static final int MIN_PACKETS = 400;
    /** Longer gaps are outages, which no delay bridges. */
    private static final int LONGEST_BURST = 10;

    /** Ordered by sequence number; empty until the first delay. */
    private PacketBuffer[] held = {};
    private int count;
    private long released = -1;
    private double packets;
    private double uncovered;
    private double retransmitted;
    private long targetNanos;
    private long delayNanos;

    /**
     * @param retransmissions that arrived in the last second; a sender that makes none is not waited for
     * @param rttNanos of the uplink
     */
    public void onSecond(long retransmissions, long rttNanos) {
        retransmitted = FADE * retransmitted + retransmissions;
        double share = uncovered / Math.max(packets, MIN_PACKETS);
        boolean helps = share >= (targetNanos > 0 ? STOP : START) && retransmitted >= uncovered / 4
                && rttNanos < MAX_NANOS;
        targetNanos = helps ? Math.max(targetNanos, Math.min(MAX_NANOS, 2 * rttNanos + PACER_NANOS)) : 0;
        delayNanos += Math.max(-STEP_NANOS, Math.min(STEP_NANOS, targetNanos - delayNanos));
        packets *= FADE;
        uncovered *= FADE;
    }

    /** @param gap the packets of audio that are missing just before the newest one, after RED */
    public void onAudio(int gap) {
        packets++;
        uncovered += gap > 1 && gap <= LONGEST_BURST ? gap - 1 : 0; // in-band FEC covers the last one
    }

    public long nanos() {
        return delayNanos;
    }

    /**
     * Takes over a packet that is no duplicate, unless it can go on at once. Call {@link #poll} afterwards.
     *
     * @return false if the caller forwards it
     */
    public boolean holds(PacketBuffer packet) {
        if (packet.sequence < released || count == 0 && delayNanos == 0) {
            released = Math.max(released, packet.sequence);
            return false;
        }
        held = held.length == 0 ? new PacketBuffer[CAPACITY] : held;
        int at = count++;
        for (; at > 0 && held[at - 1].sequence > packet.sequence; at--) {
            held[at] = held[at - 1];
        }
        held[at] = packet;
        return true;
    }

    /** Returns the next packet if it, or one behind it, has waited long enough; else null. */
    public @Nullable PacketBuffer poll(long nowNanos) {
        if (count == 0 || count < CAPACITY && nowNanos < nextDeadlineNanos()) {
            return null;
        }
        PacketBuffer first = held[0];
        System.arraycopy(held, 1, held, 0, --count);
        released = first.sequence;
        return first;
    }

    /** {@link Long#MAX_VALUE}: no packet waits. */
    public long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            deadline = Math.min(deadline, held[i].arrivalNanos + delayNanos);
        }
        return deadline;
    }
}
