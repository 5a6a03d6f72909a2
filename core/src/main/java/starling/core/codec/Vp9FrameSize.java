package starling.core.codec;

/**
 * The size of a VP9 picture: from the scalability structure in the payload descriptor (RFC 9628 4.2.1) if that tells it, else from
 * the uncompressed header behind it (VP9 bitstream specification 6.2).
 */
final class Vp9FrameSize {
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
        return structure ? inStructure(in) : Vp9Headers.keyFrameSize(in);
    }

    private static int inStructure(BitReader in) {
        int lowerLayers = in.bits(3);
        boolean sizes = in.flag();
        boolean pictureGroup = in.flag();
        in.skip(3);
        if (sizes) {
            in.skip(32 * lowerLayers);
            int size = PictureSize.of(in.bits(16), in.bits(16));
            return in.damaged() ? 0 : size;
        }
        int pictures = pictureGroup ? in.bits(8) : 0;
        for (int i = 0; i < pictures; i++) {
            in.skip(4);
            int references = in.bits(2);
            in.skip(2 + 8 * references);
        }
        return lowerLayers == 0 ? Vp9Headers.keyFrameSize(in) : 0;
    }
}
