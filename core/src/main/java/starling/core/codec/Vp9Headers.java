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
    private final BitReader in = new BitReader();
    private byte[] bytes = {};
    private int offset;
    private int length;
    /** The bit position of {@code show_frame}; 0 if the frame is hidden already or only repeats another. */
    private int showFrameAt;
    private boolean keyFrame;
    private boolean errorResilient;
    private int size;

    /** Reads the next frame's header up to its size. Returns {@code width << 16 | height}, or 0 if the header cannot be read. */
    public int read(byte[] b, int off, int len) {
        bytes = b;
        offset = off;
        length = len;
        in.reset(b, off, len);
        showFrameAt = 0;
        keyFrame = false;
        size = in.bits(2) == FRAME_MARKER ? readToSize() : 0;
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
        if (in.damaged()) {
            return -1;
        }
        int position = in.position();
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
        int profile = profile(in);
        if (in.flag()) { // show_existing_frame
            return slots[in.bits(3)];
        }
        keyFrame = !in.flag();
        boolean shown = in.flag();
        showFrameAt = shown ? in.position() - 1 : 0;
        errorResilient = in.flag();
        boolean intra = keyFrame || !shown && in.flag();
        in.skip(keyFrame || errorResilient ? 0 : 2);
        if (intra && in.bits(24) != SYNC_CODE) {
            return 0;
        }
        if (keyFrame || intra && profile > 0) {
            skipColorConfig(in, profile);
        }
        int refreshed = keyFrame ? 0xFF : in.bits(8);
        int frameSize = intra ? explicitSize(in) : sizeWithReferences();
        if (in.damaged()) {
            return 0;
        }
        for (int slot = 0; slot < slots.length; slot++) {
            slots[slot] = (refreshed >> slot & 1) != 0 ? frameSize : slots[slot];
        }
        return frameSize;
    }

    /** Like {@link #read}, but only for a key frame, which needs no state. */
    static int keyFrameSize(BitReader in) {
        int marker = in.bits(2);
        int profile = profile(in);
        // show_existing_frame and frame_type are 0; show_frame and error_resilient_mode follow.
        if (marker != FRAME_MARKER || in.bits(4) >> 2 != 0 || in.bits(24) != SYNC_CODE) {
            return 0;
        }
        skipColorConfig(in, profile);
        int frameSize = explicitSize(in);
        return in.damaged() ? 0 : frameSize;
    }

    private static int profile(BitReader in) {
        int profile = in.bits(1) | in.bits(1) << 1;
        in.skip(profile == 3 ? 1 : 0);
        return profile;
    }

    private static void skipColorConfig(BitReader in, int profile) {
        in.skip(profile >= 2 ? 1 : 0);
        boolean rgb = in.bits(3) == RGB;
        in.skip(rgb ? 0 : 1);
        if ((profile & 1) != 0) {
            in.skip(rgb ? 1 : 3);
        }
    }

    private static int explicitSize(BitReader in) {
        return PictureSize.of(in.bits(16) + 1, in.bits(16) + 1);
    }

    private int sizeWithReferences() {
        int references = in.bits(4 * REFERENCES); // each has a slot of three bits, and a sign
        for (int i = REFERENCES - 1; i >= 0; i--) {
            if (in.flag()) {
                return slots[references >> 4 * i + 1 & 7];
            }
        }
        return explicitSize(in);
    }

    /** From behind the size of an inter frame. */
    private void skipToEnd() {
        skipOptional(1, 32); // render_size
        in.skip(1); // allow_high_precision_mv
        in.skip(in.flag() ? 0 : 2); // interpolation_filter
        in.skip((errorResilient ? 0 : 2) + 2 + 9); // frame contexts, loop filter level and sharpness
        boolean deltasEnabled = in.flag();
        if (deltasEnabled && in.flag()) {
            skipOptional(6, 7); // loop filter deltas
        }
        in.skip(8); // base_q_idx
        skipOptional(3, 5);
        if (in.flag()) {
            skipSegmentation();
        }
        skipTileInfo();
        in.skip(16); // header_size_in_bytes
    }

    private void skipSegmentation() {
        if (in.flag()) { // update_map
            skipOptional(7, 8);
            skipOptional(in.flag() ? 3 : 0, 8);
        }
        if (in.flag()) { // update_data
            in.skip(1);
            for (int i = 0; i < SEGMENTS; i++) {
                skipOptional(1, 9);
                skipOptional(1, 7);
                skipOptional(1, 2);
                in.skip(1);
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
        while (superblocks >> log2Columns + 1 >= 4 && in.flag()) {
            log2Columns++;
        }
        skipOptional(1, 1);
    }

    /** Skips fields that each follow a flag that says whether they are there. */
    private void skipOptional(int fields, int bitsEach) {
        for (int i = 0; i < fields; i++) {
            in.skip(in.flag() ? bitsEach : 0);
        }
    }

    private int bit(int at) {
        return bytes[offset + at / 8] >> 7 - at % 8 & 1;
    }

    private void setBit(int at, int value) {
        int shift = 7 - at % 8;
        bytes[offset + at / 8] = (byte) (bytes[offset + at / 8] & ~(1 << shift) | value << shift);
    }
}
