package starling.core.frame;

import starling.core.codec.FrameSizes;
import starling.core.codec.Leb128;
import starling.core.media.Codec;

/**
 * AV1 (RTP Payload Format For AV1 4.3 to 4.5). A payload has elements: OBUs, the first and the last perhaps only a part of one. They come
 * without their size, which a container wants.
 *
 * <pre>
 * |Z|Y| W |N|-|-|-|   aggregation header: the first element continues one, the last will be continued, number of elements or 0
 * |F| type  |X|S|-|   OBU header; a second byte if X, then the size if S
 * </pre>
 */
final class Av1Depacketizer extends Depacketizer {
    private static final int CONTINUES = 0x80;
    private static final int TO_BE_CONTINUED = 0x40;
    private static final int EXTENSION = 0x04;
    private static final int HAS_SIZE = 0x02;

    private static final int SEQUENCE_HEADER = 1;
    private static final int TEMPORAL_DELIMITER = 2;
    private static final int TILE_LIST = 8;
    private static final int PADDING = 15;

    /** Where the OBU begins that is not complete yet; -1 if there is none. */
    private int open;

    Av1Depacketizer(FrameBytes out) {
        super(Codec.AV1, out);
    }

    @Override
    void begin() {
        super.begin();
        open = -1;
    }

    @Override
    boolean add(byte[] b, int off, int len) {
        boolean continues = (b[off] & CONTINUES) != 0;
        if (continues != open >= 0) {
            return false;
        }
        if (keyFrameSize == 0) {
            keyFrameSize = FrameSizes.of(codec, b, off, len);
        }
        boolean lastIsWhole = (b[off] & TO_BE_CONTINUED) == 0;
        int elements = b[off] >> 4 & 0x03;
        int end = off + len;
        int at = off + 1;
        for (int i = 1; at < end; i++) {
            int size = end - at;
            if (i != elements) {
                int bytes = Leb128.length(b, at, end);
                size = Leb128.read(b, at, bytes);
                at += bytes;
                if (bytes == 0 || size > end - at) {
                    return false;
                }
            }
            open = open < 0 ? out.length() : open;
            out.append(b, at, size);
            at += size;
            if ((at < end || lastIsWhole) && !complete()) {
                return false;
            }
        }
        return true;
    }

    @Override
    boolean end() {
        if (!hasParameters) {
            keyFrameSize = 0;
        }
        return open < 0;
    }

    /** Inside a frame of several tile groups there may be such payloads, too; encoders for calls make no such frames. */
    @Override
    boolean begins(byte[] b, int off, int len) {
        return (b[off] & CONTINUES) == 0;
    }

    /** The OBU is whole: gives it its size, or takes it out if it is none for a container. */
    private boolean complete() {
        int obu = open;
        int length = out.length() - obu;
        open = -1;
        if (length == 0 || out.isTooLarge()) {
            return true;
        }
        int header = out.array()[out.begin() + obu];
        int headerSize = (header & EXTENSION) != 0 ? 2 : 1;
        if (length < headerSize) {
            return false;
        }
        int type = header >> 3 & 0x0F;
        if (type == TEMPORAL_DELIMITER || type == TILE_LIST || type == PADDING) {
            out.truncate(obu);
            return true;
        }
        boolean sized = (header & HAS_SIZE) != 0;
        if (sized && !cutToSize(obu + headerSize)) {
            return false;
        }
        if (!sized) {
            addSize(obu, headerSize, length - headerSize);
        }
        hasParameters |= type == SEQUENCE_HEADER;
        return true;
    }

    private void addSize(int obu, int headerSize, int size) {
        int bytes = Leb128.length(size);
        out.insert(obu + headerSize, bytes);
        if (!out.isTooLarge()) {
            int at = out.begin() + obu;
            out.array()[at] |= HAS_SIZE;
            Leb128.write(out.array(), at + headerSize, bytes, size);
        }
    }

    /** It tells its size itself, and ends there. */
    private boolean cutToSize(int at) {
        int from = out.begin() + at;
        int end = out.begin() + out.length();
        int bytes = Leb128.length(out.array(), from, end);
        int size = Leb128.read(out.array(), from, bytes);
        if (bytes == 0 || size > end - from - bytes) {
            return false;
        }
        out.truncate(at + bytes + size);
        return true;
    }
}
