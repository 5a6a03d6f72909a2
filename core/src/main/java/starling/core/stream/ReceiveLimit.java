package starling.core.stream;

/**
 * What one client may send in the long run, in bytes and in packets, with a second of that in advance. Only authentic packets
 * count, so that nobody uses it up for somebody else; once it is used up, packets are refused before they are decrypted.
 */
public final class ReceiveLimit {
    private static final long AHEAD_NANOS = 1_000_000_000L;
    private static final long NANOS_PER_BYTE_AT_1_KBPS = 8_000_000L;

    private final int kilobitsPerSecond;
    private final long packetNanos;
    /** Until when the bytes, and the packets, so far would have taken at the highest rate. */
    private long bytesUntil;
    private long packetsUntil;

    public ReceiveLimit(int kilobitsPerSecond, int packetsPerSecond, long nowNanos) {
        this.kilobitsPerSecond = kilobitsPerSecond;
        this.packetNanos = AHEAD_NANOS / packetsPerSecond;
        this.bytesUntil = nowNanos;
        this.packetsUntil = nowNanos;
    }

    /** Of things whose size does not matter: {@link #onPacket} with 0 bytes. */
    public static ReceiveLimit ofPackets(int perSecond, long nowNanos) {
        return new ReceiveLimit(1, perSecond, nowNanos);
    }

    /** Whether there is room for another packet now. */
    public boolean admits(long nowNanos) {
        return Math.max(bytesUntil, packetsUntil) - nowNanos < AHEAD_NANOS;
    }

    /** The same for a client that is told to {@linkplain #pauseNanos pause}, and may have sent this much before it hears of that. */
    public boolean admits(long nowNanos, int windowBytes, int windowPackets) {
        return Math.max(bytesUntil - windowBytes * NANOS_PER_BYTE_AT_1_KBPS / kilobitsPerSecond,
                packetsUntil - windowPackets * packetNanos) - nowNanos < AHEAD_NANOS;
    }

    /** The time until half of the advance is free again. */
    public long pauseNanos(long nowNanos) {
        return Math.max(0, Math.max(bytesUntil, packetsUntil) - nowNanos - AHEAD_NANOS / 2);
    }

    /** An authentic packet came. */
    public void onPacket(int bytes, long nowNanos) {
        bytesUntil = Math.max(bytesUntil, nowNanos) + bytes * NANOS_PER_BYTE_AT_1_KBPS / kilobitsPerSecond;
        packetsUntil = Math.max(packetsUntil, nowNanos) + packetNanos;
    }
}
