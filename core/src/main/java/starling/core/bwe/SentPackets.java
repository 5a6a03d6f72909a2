package starling.core.bwe;

/**
 * What left to one receiver lately, by transport-wide number: when, how large, as part of which probe, and whether a report told of it.
 * One word for each packet, written one after the other: a cache line lasts for eight packets. Grows when a report comes too late for it.
 */
final class SentPackets {
    static final int FIRST_CAPACITY = 256;
    static final int MAX_CAPACITY = 2_048;
    static final int MAX_PROBE = 63;

    /** What is known of a packet. The record of an unknown one was overwritten, or it never left. */
    static final int UNKNOWN = 0;
    static final int SENT = 1;
    /** A report lacked it. It may still come. */
    static final int MISSING = 2;
    static final int RECEIVED = 3;

    private static final int MAX_BYTES = 0xFFF;
    /** Above zero, so that numbers before the first one do not become negative. */
    private static final long FIRST_NUMBER = 65_536;

    // 40 bits time in microseconds, 12 bits size, 6 bits probe, 4 bits free, 2 bits state
    private static final int TIME_SHIFT = 24;
    private static final long TIME_MASK = (1L << 40) - 1;
    private static final int SIZE_SHIFT = 12;
    private static final int PROBE_SHIFT = 6;

    private long[] records = new long[FIRST_CAPACITY];
    private long first = FIRST_NUMBER;
    private long next = FIRST_NUMBER;
    private long allBytes;

    /** The number this packet is to carry, 16 bits. */
    int add(int bytes, int probe, long sentMicros) {
        long size = Math.min(bytes, MAX_BYTES);
        allBytes += size;
        records[slot(next)] = sentMicros << TIME_SHIFT | size << SIZE_SHIFT | (long) probe << PROBE_SHIFT | SENT;
        return (int) next++ & 0xFFFF;
    }

    /** The number that the next packet will have. */
    long next() {
        return next;
    }

    /** Before the first packet: it is to have this number. */
    void resume(long number) {
        first = number;
        next = number;
    }

    /** Of all packets ever. */
    long allBytes() {
        return allBytes;
    }

    /** The 64-bit number nearest to the last one sent. */
    long unwrap(int number16) {
        long last = next - 1;
        return last + (short) (number16 - (int) last);
    }

    /** {@link #UNKNOWN}, {@link #SENT}, {@link #MISSING} or {@link #RECEIVED}. */
    int state(long number) {
        if (number >= next || number < first || number < next - MAX_CAPACITY) {
            return UNKNOWN;
        }
        if (number < next - records.length) {
            grow();
        }
        return (int) records[slot(number)] & 3;
    }

    void mark(long number, int state) {
        records[slot(number)] = records[slot(number)] & ~3L | state;
    }

    int bytes(long number) {
        return (int) (records[slot(number)] >> SIZE_SHIFT) & MAX_BYTES;
    }

    /** 0 = it was none. */
    int probe(long number) {
        return (int) (records[slot(number)] >> PROBE_SHIFT) & MAX_PROBE;
    }

    /** Completes the 40 bits with those of the present time. */
    long sentMicros(long number, long nowMicros) {
        long agoMicros = nowMicros - (records[slot(number)] >>> TIME_SHIFT) & TIME_MASK;
        return nowMicros - agoMicros;
    }

    /** Whether it left at that time or before; one that nothing is known of any more did. */
    boolean leftBy(long number, long micros, long nowMicros) {
        return number < next && (number < next - records.length || sentMicros(number, nowMicros) <= micros);
    }

    private void grow() {
        long[] old = records;
        records = new long[2 * old.length];
        for (long number = Math.max(first, next - old.length); number < next; number++) {
            records[slot(number)] = old[(int) number & old.length - 1];
        }
    }

    private int slot(long number) {
        return (int) number & records.length - 1;
    }
}
