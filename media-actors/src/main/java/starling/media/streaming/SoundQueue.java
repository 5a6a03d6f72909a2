package starling.media.streaming;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import starling.core.audio.AudioReorderBuffer;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;
import starling.media.engine.MediaTap;

/**
 * The Opus packets of one speaker between its media loop and the gateway. The loop copies them into a ring, without a lock, and never waits:
 * what finds no room is dropped. Those who take packets out hold this object's monitor.
 */
public final class SoundQueue implements MediaTap {
    /** Before each packet, here and with {@code audio_streaming_header}: time 8 bytes, number 8, length 4. */
    public static final int HEADER_BYTES = 20;
    /** A second of 250 kbit/s. */
    static final int BYTES = 1 << 15;
    /** RFC 6716 section 3.2.1: such a packet has no sound (DTX). Gateways make their own silence. */
    private static final int DTX_BYTES = 2;
    /** Ends the wait for a retransmission when no further packet comes. */
    private static final long TICK_NANOS = 100_000_000L;

    private final byte[] ring = new byte[BYTES];
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong overflow = new AtomicLong();

    /** The loop's. */
    private final byte[] writtenHeader = new byte[HEADER_BYTES];
    private final AudioReorderBuffer order = new AudioReorderBuffer(this::append);
    private long number;
    private long latestArrivalNanos = Long.MIN_VALUE;
    private int generation;

    private final byte[] readHeader = new byte[HEADER_BYTES];

    @Override
    public boolean takesVideo() {
        return false;
    }

    @Override
    public void onPacket(MediaKind kind, PacketBuffer packet) {
        if (packet.generation != generation) {
            generation = packet.generation;
            order.flush();
        }
        order.add(packet.sequence, packet.bytes, packet.offset, packet.length, packet.arrivalNanos);
    }

    @Override
    public long onTime(long nowNanos) {
        order.release(nowNanos);
        return nowNanos + TICK_NANOS;
    }

    @Override
    public void onClosed(long nowNanos) {
        order.flush();
    }

    private void append(byte[] rtp, int offset, int rtpLength, long arrivalNanos) {
        int length = RtpHeader.payloadLength(rtp, offset, rtpLength);
        if (length <= DTX_BYTES) {
            return;
        }
        // The gateway's times must not step back behind a retransmission.
        latestArrivalNanos = Math.max(latestArrivalNanos, arrivalNanos);
        number++;
        long at = written.getPlain();
        if (at + HEADER_BYTES + length - read.getAcquire() > BYTES) {
            overflow.incrementAndGet();
            return;
        }
        BigEndian.put64(writtenHeader, 0, latestArrivalNanos);
        BigEndian.put64(writtenHeader, 8, number);
        BigEndian.put32(writtenHeader, 16, length);
        put(at, writtenHeader, 0, HEADER_BYTES);
        put(at + HEADER_BYTES, rtp, RtpHeader.payloadOffset(rtp, offset), length);
        written.setRelease(at + HEADER_BYTES + length);
    }

    @Override
    public void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
        // The gateway is told when a packet came here.
    }

    public boolean isEmpty() {
        return read.getAcquire() == written.getAcquire();
    }

    /** Drops what came before this moment; returns how many packets were lost since the last call, for want of room, too. */
    public synchronized long dropBefore(long nanos) {
        long dropped = overflow.getAndSet(0);
        for (int length = peek(); length > 0 && BigEndian.u64(readHeader, 0) - nanos < 0; length = peek()) {
            read.setRelease(read.getPlain() + HEADER_BYTES + length);
            dropped++;
        }
        return dropped;
    }

    /**
     * Moves the oldest packet into a buffer with an array; false if there is none, or no room for it.
     *
     * @param epochNanos added to the monotonic clock it gives the time since 1970
     */
    public synchronized boolean take(ByteBuffer out, boolean header, long epochNanos) {
        int length = peek();
        if (length == 0 || out.remaining() < HEADER_BYTES + length) {
            return false;
        }
        if (header) {
            out.putLong((BigEndian.u64(readHeader, 0) + epochNanos) / 1000).put(readHeader, 8, HEADER_BYTES - 8);
        }
        long at = read.getPlain() + HEADER_BYTES;
        get(at, out.array(), out.arrayOffset() + out.position(), length);
        out.position(out.position() + length);
        read.setRelease(at + length);
        return true;
    }

    /** Reads the header of the oldest packet, and returns its length; 0: there is none. */
    private int peek() {
        if (isEmpty()) {
            return 0;
        }
        get(read.getPlain(), readHeader, 0, HEADER_BYTES);
        return BigEndian.i32(readHeader, 16);
    }

    private void put(long position, byte[] from, int offset, int length) {
        int at = (int) (position % BYTES);
        int first = Math.min(length, BYTES - at);
        System.arraycopy(from, offset, ring, at, first);
        System.arraycopy(from, offset + first, ring, 0, length - first);
    }

    private void get(long position, byte[] to, int offset, int length) {
        int at = (int) (position % BYTES);
        int first = Math.min(length, BYTES - at);
        System.arraycopy(ring, at, to, offset, first);
        System.arraycopy(ring, 0, to, offset + first, length - first);
    }
}
