package starling.core.frame;

import starling.core.buffer.PacketBuffer;

/**
 * Puts the packets of one track into the order of their numbers. Where one is missing, those behind it wait until it comes late or as a
 * retransmission, but no longer than a second. What follows in order, nearly everything, is not copied.
 */
final class PacketOrder {
    /** Whoever asks for lost packets has given up by then. */
    static final long MAX_WAIT_NANOS = 1_000_000_000L;
    /** A second of 40 Mbit/s, 8 MB at most. A number further away than this belongs to another row. */
    static final int MAX_PACKETS = 1 << 12;

    private static final int LEAST_PLACES = 64;
    private static final int SMALL = 256;
    private static final int KEPT_SPARE = 64;
    /** In {@link #waiting} and {@link #missingSince}. */
    private static final int PLACE_BYTES = 12;

    /** Takes the packets in their order. */
    interface Output {
        void onPacket(long timestamp, boolean marker, byte[] b, int off, int len, long arrivalNanos);

        /** One or more are missing before the next one, for good. */
        void onLoss();
    }

    private static final class Packet {
        /** As long as it has to be: those of a flood of small ones are small. */
        byte[] bytes = {};
        int length;
        long timestamp;
        boolean marker;
        long arrivalNanos;
        /** Below it on the pile of spare ones. */
        Packet below;
    }

    private final Output output;
    /** Those who wait, by their number modulo the length; and since when the others are missing. */
    private Packet[] waiting = new Packet[LEAST_PLACES];
    private long[] missingSince = new long[LEAST_PLACES];
    private int count;
    private Packet spare;
    private int spares;
    /** In packets, spare ones included. */
    private int packetBytes;

    private boolean started;
    private long next;
    /** Behind the highest of those who waited. */
    private long end;

    PacketOrder(Output output) {
        this.output = output;
    }

    /** @param number its low 16 bits count */
    void onPacket(long number, long timestamp, boolean marker, byte[] b, int off, int len, long arrivalNanos) {
        if (!started) {
            begin(number);
        }
        long seq = next + (short) (number - next);
        if (seq < next - MAX_PACKETS) {
            flush();
            begin(seq);
        }
        while (seq - next >= MAX_PACKETS) {
            giveUp(seq);
        }
        if (seq == next) {
            pass(timestamp, marker, b, off, len, arrivalNanos);
            passWaiting();
        } else if (seq > next) {
            keep(seq, timestamp, marker, b, off, len, arrivalNanos);
        }
    }

    /** Gives up what has been missing for too long. */
    void onTimer(long nowNanos) {
        while (count > 0 && nowNanos - missingSince[place(next)] >= MAX_WAIT_NANOS) {
            giveUp(end);
        }
    }

    /** Nobody waits any longer; the next packet, whatever its number, is in order. */
    void restart() {
        flush();
        started = false;
    }

    /** Memory that it takes. */
    int heldBytes() {
        return packetBytes + waiting.length * PLACE_BYTES;
    }

    /** Takes no more memory than there is something for. */
    void trim() {
        for (; spares > 0; spares--) {
            packetBytes -= spare.bytes.length;
            spare = spare.below;
        }
        if (count == 0) {
            waiting = new Packet[LEAST_PLACES];
            missingSince = new long[LEAST_PLACES];
        }
    }

    private void begin(long seq) {
        started = true;
        next = seq;
        end = seq;
        output.onLoss();
    }

    /** Nobody waits any longer for what is missing. */
    void flush() {
        while (count > 0) {
            giveUp(end);
        }
    }

    /** Goes on with the first of those who wait, or with {@code seq} if nobody does. */
    private void giveUp(long seq) {
        if (count == 0) {
            next = seq;
        }
        while (count > 0 && waiting[place(next)] == null) {
            next++;
        }
        output.onLoss();
        passWaiting();
    }

    private void passWaiting() {
        while (count > 0 && waiting[place(next)] != null) {
            Packet p = waiting[place(next)];
            waiting[place(next)] = null;
            count--;
            pass(p.timestamp, p.marker, p.bytes, 0, p.length, p.arrivalNanos);
            if (spares < KEPT_SPARE) {
                p.below = spare;
                spare = p;
                spares++;
            } else {
                packetBytes -= p.bytes.length;
            }
        }
    }

    private void pass(long timestamp, boolean marker, byte[] b, int off, int len, long arrivalNanos) {
        next++;
        if (len > 0) {
            output.onPacket(timestamp, marker, b, off, len, arrivalNanos);
        }
    }

    private void keep(long seq, long timestamp, boolean marker, byte[] b, int off, int len, long arrivalNanos) {
        if (seq - next >= waiting.length) {
            grow(seq - next);
        }
        if (waiting[place(seq)] != null || len > PacketBuffer.MAX_DATAGRAM) {
            return;
        }
        for (end = Math.max(end, next); end < seq; end++) {
            missingSince[place(end)] = arrivalNanos;
        }
        end = Math.max(end, seq + 1);
        Packet p = take();
        if (p.bytes.length < len) {
            packetBytes -= p.bytes.length;
            p.bytes = new byte[len <= SMALL ? SMALL : PacketBuffer.MAX_DATAGRAM];
            packetBytes += p.bytes.length;
        }
        System.arraycopy(b, off, p.bytes, 0, len);
        p.length = len;
        p.timestamp = timestamp;
        p.marker = marker;
        p.arrivalNanos = arrivalNanos;
        waiting[place(seq)] = p;
        count++;
    }

    private Packet take() {
        Packet p = spare;
        if (p == null) {
            return new Packet();
        }
        spare = p.below;
        p.below = null;
        spares--;
        return p;
    }

    private void grow(long distance) {
        Packet[] packets = waiting;
        long[] since = missingSince;
        int places = Integer.highestOneBit((int) distance) * 2;
        waiting = new Packet[places];
        missingSince = new long[places];
        for (long seq = next; seq < end; seq++) {
            int old = (int) seq & packets.length - 1;
            waiting[place(seq)] = packets[old];
            missingSince[place(seq)] = since[old];
        }
    }

    private int place(long seq) {
        return (int) seq & waiting.length - 1;
    }
}
