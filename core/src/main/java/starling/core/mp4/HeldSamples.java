package starling.core.mp4;

import java.util.Arrays;
import starling.core.buffer.BigEndian;
import starling.core.codec.AnnexB;

/** The samples of one track that no fragment has taken yet: their bytes, and their rows of a track run (ISO/IEC 14496-12 8.8.8). */
final class HeldSamples {
    /** Duration, size, flags and composition offset. */
    static final int ROW = 16;
    /** Without the offset: a run without B-frames keeps the layout that older versions can repair. */
    static final int SHORT_ROW = 12;
    static final int MAX_SAMPLES = 128;
    static final int INDEPENDENT = 0x0200_0000;
    private static final int DEPENDENT = 0x0101_0000;
    private static final int LEAST_BYTES = 4 << 10;
    private static final int LARGE = 1 << 20;

    final Track track;
    final byte[] rows = new byte[MAX_SAMPLES * ROW];
    private byte[] b = new byte[LEAST_BYTES];
    private int length;
    /** Where the sample begins that is being appended. */
    private int begin;
    private int count;
    private long firstTicks;
    private long lastTicks;
    private boolean hasOffsets;

    HeldSamples(Track track) {
        this.track = track;
    }

    int count() {
        return count;
    }

    /** How much of each row goes into the file. */
    int rowBytes() {
        return hasOffsets ? ROW : SHORT_ROW;
    }

    byte[] array() {
        return b;
    }

    int length() {
        return length;
    }

    long firstTicks() {
        return firstTicks;
    }

    /** When the last one is over. */
    long endTicks() {
        return lastTicks + BigEndian.u32(rows, (count - 1) * ROW);
    }

    void append(byte[] from, int off, int len) {
        makeRoom(len);
        System.arraycopy(from, off, b, length, len);
        length += len;
    }

    /** NAL units get their lengths in place of start codes. */
    void appendUnits(byte[] from, int off, int len) {
        int end = off + len;
        int unit = AnnexB.nextUnit(from, off, end);
        while (unit < end) {
            int next = AnnexB.nextUnit(from, unit, end);
            int size = AnnexB.length(from, unit, next, end);
            if (size > 0) {
                makeRoom(Integer.BYTES);
                BigEndian.put32(b, length, size);
                length += Integer.BYTES;
                append(from, unit, size);
            }
            unit = next;
        }
    }

    /** What was appended is a sample, if it is anything. The one before lasts until this one begins. */
    void complete(long ticks, int offsetTicks, int durationTicks, boolean keyFrame) {
        if (length == begin) {
            return;
        }
        int row = count++ * ROW;
        if (row == 0) {
            firstTicks = ticks;
        } else {
            BigEndian.put32(rows, row - ROW, ticks - lastTicks);
        }
        BigEndian.put32(rows, row, durationTicks);
        BigEndian.put32(rows, row + 4, length - begin);
        BigEndian.put32(rows, row + 8, keyFrame ? INDEPENDENT : DEPENDENT);
        BigEndian.put32(rows, row + SHORT_ROW, offsetTicks);
        hasOffsets |= offsetTicks != 0;
        lastTicks = ticks;
        begin = length;
    }

    void clear() {
        if (b.length > LARGE && b.length / 8 > length) {
            b = new byte[b.length / 4]; // one large frame must not cost memory for a day
        }
        count = 0;
        hasOffsets = false;
        length = 0;
        begin = 0;
    }

    /** Memory that it takes. */
    int heldBytes() {
        return b.length + rows.length;
    }

    /** Takes no more memory than there is something for. */
    void trim() {
        b = Arrays.copyOf(b, Math.max(LEAST_BYTES, length));
    }

    private void makeRoom(int more) {
        if (length + more > b.length) {
            b = Arrays.copyOf(b, Math.max(2 * b.length, length + more));
        }
    }
}
