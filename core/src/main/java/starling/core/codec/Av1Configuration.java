package starling.core.codec;

import java.io.ByteArrayOutputStream;

/** The AV1CodecConfigurationRecord ("av1C", AV1 in ISOBMFF 2.3), which files have before the first frame. */
public final class Av1Configuration {
    private static final int SEQUENCE_HEADER = 1;
    private static final int MARKER_AND_VERSION = 0x81;
    private static final int SEQUENCE_HEADER_WITH_SIZE = 0x0A;
    /** In the record: that of its sequence header. */
    private static final int SIZE_AT = 5;
    /** Longer than any honest sequence header. */
    private static final int LONGEST_HEADER = 256;
    private static final byte[] NONE = {};

    private Av1Configuration() {}

    /**
     * Four bytes and the sequence header OBU; empty if there is none that can be read.
     *
     * @param b a key frame: OBUs with their sizes; the last one may have none
     */
    public static byte[] of(byte[] b, int off, int len) {
        int end = off + len;
        int at = off;
        while (at < end) {
            int header = b[at];
            int sizeAt = at + 1 + (header >> 2 & 1); // behind the extension
            boolean sized = (header & 0x02) != 0;
            int sizeBytes = sized ? Leb128.length(b, sizeAt, end) : 0;
            int contentAt = sizeAt + sizeBytes;
            int size = sized ? Leb128.read(b, sizeAt, sizeBytes) : end - contentAt;
            if (sized && sizeBytes == 0 || contentAt > end || size > end - contentAt) {
                return NONE;
            }
            if ((header >> 3 & 0x0F) == SEQUENCE_HEADER) {
                return record(b, contentAt, size);
            }
            at = contentAt + size;
        }
        return NONE;
    }

    /** Of the largest picture in a record that {@link #of} has made; see {@link FrameSizes#of}. */
    static int frameSize(byte[] record) {
        if (record.length == 0) {
            return 0;
        }
        int header = SIZE_AT + Leb128.length(record, SIZE_AT, record.length);
        return new Av1SequenceHeader(BitReader.of(record, header, record.length - header)).frameSize();
    }

    private static byte[] record(byte[] b, int off, int len) {
        BitReader in = BitReader.of(b, off, len);
        int capabilities = new Av1SequenceHeader(in).capabilities();
        if (in.damaged() || len > LONGEST_HEADER) {
            return NONE;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(MARKER_AND_VERSION);
        out.write(capabilities >> 8);
        out.write(capabilities);
        out.write(0); // nobody knows the delay before the first picture
        out.write(SEQUENCE_HEADER_WITH_SIZE);
        byte[] size = new byte[Leb128.length(len)];
        Leb128.write(size, 0, size.length, len);
        out.writeBytes(size);
        out.write(b, off, len);
        return out.toByteArray();
    }
}
