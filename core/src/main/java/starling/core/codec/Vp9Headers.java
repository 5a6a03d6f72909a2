package starling.core.codec;

import org.jspecify.annotations.NullMarked;

/**
 * Reads the uncompressed headers of one VP9 stream in decoding order (VP9 bitstream specification 6.2), and hides frames.
 *
 * <p>Encoders mark the frame of every spatial layer as shown. FFmpeg's decoder, which most players use, then shows each layer as a frame of
 * its own. A hidden frame is still decoded, so the layers above can refer to it. Allocates nothing.
 */
@NullMarked
public final class Vp9Headers {
    private static final int FRAME_MARKER = 2;
    private static final int SYNC_CODE = 0x498342;
    private static final int RGB = 7;
    private static final int REFERENCES = 3;
    private static final int SEGMENTS = 8;

    /** The frame size in each reference slot: most headers name a slot instead of a size. */
    private final int[] slots = new int[8];
    private byte[] bytes = {};
    private int offset;
    private int length;
    /** In bits from {@link #offset}. */
    private int position;
    /** The position of {@code show_frame}; 0 if the frame is hidden already or only repeats another. */
    private int showFrameAt;
    private boolean keyFrame;
    private boolean errorResilient;
    private int size;

    /** Reads the next frame's header up to its size. Returns {@code width << 16 | height}, or 0 if the header cannot be read. */
    public int read(byte[] b, int off, int len) {
        bytes = b;
        offset = off;
        length = len;
        position = 0;
        showFrameAt = 0;
        keyFrame = false;
        size = bits(2) == FRAME_MARKER ? readToSize() : 0;
        return size;
    }

    /** Whether the frame that was read last is a key frame. */
    boolean isKeyFrame() {
        return keyFrame;
    }

    /**
     * Hides the frame that was read last, in place. Its header may grow by one byte, so there must be room for one behind it.
     *
     * @return by how many bytes the frame has grown; -1 if its header cannot be read, and then it is unchanged
     */
    public int hide() {
        if (size == 0) {
            return -1;
        }
        if (showFrameAt == 0) {
            return 0;
        }
        int growth = keyFrame ? 0 : insertIntraOnly();
        if (growth >= 0) {
            setBit(showFrameAt, 0);
        }
        return growth;
    }

    /** Only a hidden frame has the field {@code intra_only}. All that follows it moves by one bit, up to the header's padding. */
    private int insertIntraOnly() {
        skipToEnd();
        if (isOverrun()) {
            return -1;
        }
        int growth = position % 8 == 0 ? 1 : 0;
        if (growth > 0) {
            int end = position / 8;
            System.arraycopy(bytes, offset + end, bytes, offset + end + 1, length - end);
            bytes[offset + end] = 0;
        }
        int intraOnlyAt = showFrameAt + 2;
        for (int at = position; at > intraOnlyAt; at--) {
            setBit(at, bit(at - 1));
        }
        setBit(intraOnlyAt, 0);
        return growth;
    }

    private int readToSize() {
        int profile = bits(1) | bits(1) << 1;
        position += profile == 3 ? 1 : 0;
        if (flag()) { // show_existing_frame
            return slots[bits(3)];
        }
        keyFrame = !flag();
        boolean shown = flag();
        showFrameAt = shown ? position - 1 : 0;
        errorResilient = flag();
        boolean intra = keyFrame || !shown && flag();
        position += keyFrame || errorResilient ? 0 : 2;
        if (intra && bits(24) != SYNC_CODE) {
            return 0;
        }
        if (keyFrame || intra && profile > 0) {
            skipColorConfig(profile);
        }
        int refreshed = keyFrame ? 0xFF : bits(8);
        int frameSize = intra ? explicitSize() : sizeWithReferences();
        if (isOverrun()) {
            return 0;
        }
        for (int slot = 0; slot < slots.length; slot++) {
            slots[slot] = (refreshed >> slot & 1) != 0 ? frameSize : slots[slot];
        }
        return frameSize;
    }

    private void skipColorConfig(int profile) {
        position += profile >= 2 ? 1 : 0;
        boolean rgb = bits(3) == RGB;
        position += rgb ? 0 : 1;
        if ((profile & 1) != 0) {
            position += rgb ? 1 : 3;
        }
    }

    private int explicitSize() {
        return PictureSize.of(bits(16) + 1, bits(16) + 1);
    }

    private int sizeWithReferences() {
        int references = bits(4 * REFERENCES); // each has a slot of three bits, and a sign
        for (int i = REFERENCES - 1; i >= 0; i--) {
            if (flag()) {
                return slots[references >> 4 * i + 1 & 7];
            }
        }
        return explicitSize();
    }

    /** From behind the size of an inter frame. */
    private void skipToEnd() {
        skipOptional(1, 32); // render_size
        position++; // allow_high_precision_mv
        skipUnless(2); // interpolation_filter
        position += (errorResilient ? 0 : 2) + 2 + 9; // frame contexts, loop filter level and sharpness
        boolean deltasEnabled = flag();
        if (deltasEnabled && flag()) {
            skipOptional(6, 7); // loop filter deltas
        }
        position += 8; // base_q_idx
        skipOptional(3, 5);
        if (flag()) {
            skipSegmentation();
        }
        skipTileInfo();
        position += 16; // header_size_in_bytes
    }

    private void skipSegmentation() {
        if (flag()) { // update_map
            skipOptional(7, 8);
            skipOptional(flag() ? 3 : 0, 8);
        }
        if (flag()) { // update_data
            position++;
            for (int i = 0; i < SEGMENTS; i++) {
                skipOptional(1, 9);
                skipOptional(1, 7);
                skipOptional(1, 2);
                position++;
            }
        }
    }

    /** A tile is 4 to 64 superblocks wide, and the number of columns is unary within what that allows (6.2.14). */
    private void skipTileInfo() {
        int superblocks = ((size >>> 16) + 63) / 64;
        int log2Columns = 0;
        while (64 << log2Columns < superblocks) {
            log2Columns++;
        }
        while (superblocks >> log2Columns + 1 >= 4 && flag()) {
            log2Columns++;
        }
        skipOptional(1, 1);
    }

    /** Skips fields that each follow a flag that says whether they are there. */
    private void skipOptional(int fields, int bitsEach) {
        for (int i = 0; i < fields; i++) {
            if (flag()) {
                position += bitsEach;
            }
        }
    }

    private void skipUnless(int count) {
        if (!flag()) {
            position += count;
        }
    }

    private boolean isOverrun() {
        return position > 8 * length;
    }

    private boolean flag() {
        return bits(1) != 0;
    }

    /** Behind the end there are zeros. */
    private int bits(int count) {
        int value = 0;
        for (int i = 0; i < count; i++, position++) {
            value = value << 1 | (position < 8 * length ? bit(position) : 0);
        }
        return value;
    }

    private int bit(int at) {
        return bytes[offset + at / 8] >> 7 - at % 8 & 1;
    }

    private void setBit(int at, int value) {
        int shift = 7 - at % 8;
        bytes[offset + at / 8] = (byte) (bytes[offset + at / 8] & ~(1 << shift) | value << shift);
    }
}
