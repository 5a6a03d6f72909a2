package starling.core.codec;

/**
 * Reads a picture's header bit by bit. Behind the end there are zeros, and {@link #damaged} remembers that they were read: a parser
 * reads on, and asks once before it believes what it has read.
 */
final class BitReader {
    private final boolean escaped;
    private byte[] b = {};
    private int start;
    private int end;
    private int next;
    private int zeroBytes;
    private int current;
    private int left;
    private boolean damaged;

    /** An empty reader, for code that must not allocate and calls {@link #reset}. */
    BitReader() {
        this(false);
    }

    private BitReader(boolean escaped) {
        this.escaped = escaped;
    }

    static BitReader of(byte[] b, int off, int len) {
        return new BitReader().reset(b, off, len);
    }

    /** Of a NAL unit, where a 3 behind two zeros is no content (H.264 7.4.1, H.265 7.4.2). */
    static BitReader ofNalUnit(byte[] b, int off, int len) {
        return new BitReader(true).reset(b, off, len);
    }

    BitReader reset(byte[] bytes, int off, int len) {
        b = bytes;
        start = off;
        end = off + len;
        next = off;
        zeroBytes = 0;
        left = 0;
        damaged = false;
        return this;
    }

    /** The number of bits read, unless {@link #damaged}. */
    int position() {
        return 8 * (next - start) - left;
    }

    boolean damaged() {
        return damaged;
    }

    boolean flag() {
        if (left == 0) {
            load();
        }
        left--;
        return (current >> left & 1) != 0;
    }

    /** @param count at most 32 */
    int bits(int count) {
        int value = 0;
        for (int i = 0; i < count; i++) {
            value = value << 1 | (flag() ? 1 : 0);
        }
        return value;
    }

    /** However many a sender claims: it ends with the data. */
    void skip(long count) {
        for (long i = 0; i < count && !damaged; i++) {
            flag();
        }
    }

    /** An Exp-Golomb code of up to 32 bits, {@code ue(v)} in H.264 9.1. */
    long ue() {
        int zeros = 0;
        while (!damaged && !flag()) {
            zeros++;
        }
        if (zeros > 31) {
            damaged = true;
        }
        return damaged ? 0 : (1L << zeros) - 1 + bits(zeros);
    }

    /** The same with a sign, {@code se(v)} in H.264 9.1.1. */
    long se() {
        long code = ue();
        return (code & 1) == 0 ? -code / 2 : (code + 1) / 2;
    }

    private void load() {
        if (escaped && zeroBytes >= 2 && next < end && b[next] == 3) {
            next++;
            zeroBytes = 0;
        }
        damaged |= next >= end;
        current = damaged ? 0 : b[next++] & 0xFF;
        zeroBytes = current == 0 ? zeroBytes + 1 : 0;
        left = 8;
    }
}
