package starling.core.mp4;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.BigEndian;
import starling.core.recording.MediaFile;

/** A table of the moov, which is never in memory as a whole. It is told its numbers twice: to count them, and to write them into its hole. */
final class Table {
    private static final int PIECE = 8 << 10;

    private final int columns;
    private long numbers;
    /** Of its hole in the moov, then of what is written next in the file. */
    private long position;
    private @Nullable MediaFile file;
    private byte[] piece = {};
    private int length;

    /** @param columns numbers of 32 bits in a row */
    Table(int columns) {
        this.columns = columns;
    }

    long rows() {
        return numbers / columns;
    }

    void add(long number) throws IOException {
        if (file == null) {
            numbers++;
            return;
        }
        BigEndian.put32(piece, length, number);
        length += Integer.BYTES;
        if (length == piece.length) {
            flush();
        }
    }

    /** Ends its box: the count of the rows, and the hole for them. */
    void describe(Boxes moov) {
        position = moov.u32(rows()).size();
        moov.hole(numbers * Integer.BYTES).close();
    }

    /** From now on numbers are written. */
    void writeInto(MediaFile target, long moovPosition) {
        file = target;
        position += moovPosition;
        piece = new byte[PIECE];
    }

    void flush() throws IOException {
        if (file != null && length > 0) {
            file.overwrite(position, piece, 0, length);
            position += length;
            length = 0;
        }
    }
}
