package starling.core.codec;

import starling.core.media.Codec;

/** What stands before the encoder's bytes in payloads of VP8 and VP9; {@link PictureIds} has the numbers in it. */
public final class PayloadDescriptors {
    private PayloadDescriptors() {}

    /**
     * The size of the descriptor in bytes.
     *
     * @param len payload bytes without padding, at least 1
     * @return -1 if there is nothing behind it, or it does not fit
     */
    public static int size(Codec codec, byte[] b, int off, int len) {
        int size = codec == Codec.VP8 ? Vp8.descriptorSize(b, off, len) : Vp9.descriptorSize(b, off, len);
        return size < len ? size : -1;
    }

    /** Whether the encoder's frame, with VP9 that of one spatial layer, begins with this payload. */
    public static boolean beginsFrame(Codec codec, byte[] b, int off) {
        return codec == Codec.VP8 ? Vp8.beginsFrame(b, off) : Vp9.beginsFrame(b, off);
    }

    /** Whether a VP9 frame, that of one spatial layer, ends with this payload. */
    public static boolean endsVp9Frame(byte[] b, int off) {
        return Vp9.endsFrame(b, off);
    }

    /** Leaves of a VP9 descriptor what one layer needs, in place; returns by how many bytes the payload is shorter. */
    public static int dropVp9Layers(byte[] b, int off, int len) {
        return Vp9.dropLayers(b, off, len);
    }

    /** Which spatial layer the payload belongs to; 0 is the smallest picture, and all there is with VP8. */
    public static int spatialLayer(Codec codec, byte[] b, int off, int len) {
        return codec == Codec.VP8 ? 0 : Vp9.spatialLayer(b, off, len);
    }
}
