package starling.core.codec;

/** The size of an H.265 picture, from the sequence parameter set (H.265 7.3.2.2), which may stand alone or in an aggregation packet. */
final class H265FrameSize {
    private static final int HEADER = 2;
    /** Of {@code profile_tier_level()}: the part that tells a profile. */
    private static final int PROFILE_BITS = 88;
    private static final int LEVEL_BITS = 8;

    private H265FrameSize() {}

    static int of(byte[] b, int off, int len) {
        int type = H265.type(b, off);
        if (type == H265.SEQUENCE_PARAMETERS) {
            return inParameters(b, off, len);
        }
        int at = type == H265.AGGREGATION
                ? H265.inAggregate(b, off, len, H265.SEQUENCE_PARAMETERS)
                : -1;
        return at < 0 ? 0 : inParameters(b, at, AggregatedUnits.size(b, at));
    }

    private static int inParameters(byte[] b, int off, int len) {
        BitReader in = BitReader.ofNalUnit(b, off + HEADER, len - HEADER);
        in.skip(4);
        int lowerSubLayers = in.bits(3);
        in.skip(1);
        in.skip(PROFILE_BITS + LEVEL_BITS);
        skipSubLayers(in, lowerSubLayers);
        in.ue();
        long chroma = in.ue();
        in.skip(chroma == ChromaFormat.YUV_444 ? 1 : 0);
        return read(in, chroma);
    }

    /** From {@code pic_width_in_luma_samples} to the end of the conformance window. */
    static int read(BitReader in, long chroma) {
        long width = in.ue();
        long height = in.ue();
        if (in.flag()) {
            width -= ChromaFormat.stepX(chroma) * (in.ue() + in.ue());
            height -= ChromaFormat.stepY(chroma) * (in.ue() + in.ue());
        }
        return in.damaged() ? 0 : PictureSize.of(width, height);
    }

    /** The rest of {@code profile_tier_level()}, H.265 7.3.3. */
    static void skipSubLayers(BitReader in, int lowerSubLayers) {
        if (lowerSubLayers == 0) {
            return;
        }
        int present = in.bits(16); // two flags for each of eight: profile, level
        for (int i = 0; i < lowerSubLayers; i++) {
            in.skip((present >> 15 - 2 * i & 1) * PROFILE_BITS + (present >> 14 - 2 * i & 1) * LEVEL_BITS);
        }
    }
}
