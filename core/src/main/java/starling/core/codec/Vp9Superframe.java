package starling.core.codec;

import org.jspecify.annotations.NullMarked;

/**
 * The index behind several VP9 frames that a file holds as one (VP9 bitstream specification, annex B).
 *
 * <pre>
 * |1|1|0| bytes of a length - 1 (2 bits) | frames - 1 (3 bits) |   before and behind the lengths, which are little-endian
 * </pre>
 */
@NullMarked
public final class Vp9Superframe {
    public static final int MAX_FRAMES = 8;
    private static final int MARKER = 0xC0;
    private static final int LENGTH_BYTES = 3;

    private Vp9Superframe() {}

    public static int indexLength(int frames) {
        return 2 + LENGTH_BYTES * frames;
    }

    public static void writeIndex(byte[] b, int off, int[] lengths, int frames) {
        b[off] = (byte) (MARKER | LENGTH_BYTES - 1 << 3 | frames - 1);
        for (int i = 0; i < LENGTH_BYTES * frames; i++) {
            b[off + 1 + i] = (byte) (lengths[i / LENGTH_BYTES] >> 8 * (i % LENGTH_BYTES));
        }
        b[off + indexLength(frames) - 1] = b[off];
    }

    /** The size that a key frame is shown in: that of the last frame if it is a superframe. 0 if it is no key frame. */
    static int keyFrameSize(byte[] b, int off, int len) {
        Vp9Headers headers = new Vp9Headers();
        int size = headers.read(b, off, len);
        if (size == 0 || !headers.isKeyFrame()) {
            return 0;
        }
        int marker = b[off + len - 1];
        int lengthBytes = (marker >> 3 & 3) + 1;
        int frames = (marker & 7) + 1;
        int index = off + len - 2 - lengthBytes * frames;
        if ((marker & 0xE0) != MARKER || index < off || b[index] != marker) {
            return size;
        }
        int at = off;
        for (int frame = 0; frame < frames; frame++) {
            int length = 0;
            for (int i = 0; i < lengthBytes; i++) {
                length |= (b[index + 1 + frame * lengthBytes + i] & 0xFF) << 8 * i;
            }
            if (length < 0 || length > index - at) {
                return 0;
            }
            size = headers.read(b, at, length);
            at += length;
        }
        return size;
    }
}
