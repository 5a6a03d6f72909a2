package starling.core.codec;

/**
 * The size of a VP9 picture: from the scalability structure in the payload descriptor (RFC 9628 4.2.1) if that tells it, else from
 * the uncompressed header behind it (VP9 bitstream specification 6.2).
 */
final class Vp9FrameSize {
    private static final int FRAME_MARKER = 2;
    private static final int SYNC_CODE = 0x498342;
    private static final int RGB = 7;

    private Vp9FrameSize() {}

    /** Of a packet that begins a key frame. */
    static int of(byte[] b, int off, int len) {
        BitReader in = BitReader.of(b, off, len);
        boolean pictureId = in.flag();
        in.skip(1);
        boolean layers = in.flag();
        boolean flexible = in.flag();
        in.skip(2);
        boolean structure = in.flag();
        in.skip(1);
        if (pictureId) {
            in.skip(in.flag() ? 15 : 7);
        }
        if (layers) {
            in.skip(flexible ? 8 : 16);
        }
        return structure ? inStructure(in) : inHeader(in);
    }

    private static int inStructure(BitReader in) {
        int lowerLayers = in.bits(3);
        boolean sizes = in.flag();
        boolean pictureGroup = in.flag();
        in.skip(3);
        if (sizes) {
            in.skip(32 * lowerLayers);
            return size(in, in.bits(16), in.bits(16));
        }
        int pictures = pictureGroup ? in.bits(8) : 0;
        for (int i = 0; i < pictures; i++) {
            in.skip(4);
            int references = in.bits(2);
            in.skip(2 + 8 * references);
        }
        return lowerLayers == 0 ? inHeader(in) : 0;
    }

    private static int inHeader(BitReader in) {
        int marker = in.bits(2);
        int profile = in.bits(1) | in.bits(1) << 1;
        in.skip(profile == 3 ? 1 : 0);
        boolean shownBefore = in.flag();
        boolean predicted = in.flag();
        in.skip(2);
        if (marker != FRAME_MARKER || shownBefore || predicted || in.bits(24) != SYNC_CODE) {
            return 0;
        }
        in.skip(profile >= 2 ? 1 : 0);
        boolean rgb = in.bits(3) == RGB;
        in.skip(rgb ? 0 : 1);
        if ((profile & 1) != 0) {
            in.skip(rgb ? 1 : 3);
        }
        return size(in, in.bits(16) + 1, in.bits(16) + 1);
    }

    private static int size(BitReader in, int width, int height) {
        return in.damaged() ? 0 : PictureSize.of(width, height);
    }
}
