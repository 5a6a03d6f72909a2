package starling.core.codec;

/** The size of an H.264 picture, from the sequence parameter set (H.264 7.3.2.1.1), which may stand alone or in a STAP-A. */
final class H264FrameSize {
    private static final int MACROBLOCK = 16;

    private H264FrameSize() {}

    static int of(byte[] b, int off, int len) {
        int type = b[off] & 0x1F;
        if (type == H264.SEQUENCE_PARAMETERS) {
            return inParameters(b, off, len);
        }
        int at = type == H264.STAP_A ? H264.parametersInStap(b, off, len) : -1;
        return at < 0 ? 0 : inParameters(b, at, AggregatedUnits.size(b, at));
    }

    private static int inParameters(byte[] b, int off, int len) {
        BitReader in = BitReader.ofNalUnit(b, off + 1, len - 1);
        int profile = in.bits(8);
        in.skip(16);
        in.ue();
        long chroma = isHigh(profile) ? chromaOfHighProfile(in) : ChromaFormat.YUV_420;
        in.ue();
        skipPictureOrder(in);
        in.ue();
        in.skip(1);
        long width = MACROBLOCK * (in.ue() + 1);
        long mapHeight = MACROBLOCK * (in.ue() + 1);
        int fields = in.flag() ? 1 : 2;
        in.skip(fields); // mb_adaptive_frame_field_flag only if there are two
        if (in.flag()) {
            width -= ChromaFormat.stepX(chroma) * (in.ue() + in.ue());
            mapHeight -= ChromaFormat.stepY(chroma) * (in.ue() + in.ue());
        }
        return in.damaged() ? 0 : PictureSize.of(width, fields * mapHeight);
    }

    static boolean isHigh(int profile) {
        return switch (profile) {
            case 44, 83, 86, 100, 110, 118, 122, 128, 134, 135, 138, 139, 244 -> true;
            default -> false;
        };
    }

    private static long chromaOfHighProfile(BitReader in) {
        long chroma = in.ue();
        in.skip(chroma == ChromaFormat.YUV_444 ? 1 : 0);
        in.ue();
        in.ue();
        in.skip(1);
        boolean scalingLists = in.flag();
        for (int i = 0; scalingLists && i < (chroma == ChromaFormat.YUV_444 ? 12 : 8); i++) {
            if (in.flag()) {
                skipScalingList(in, i < 6 ? 16 : 64);
            }
        }
        return chroma;
    }

    /** H.264 7.3.2.1.1.1: a scale of 0 ends the list early. */
    private static void skipScalingList(BitReader in, int size) {
        int scale = 8;
        for (int i = 0; i < size && scale != 0; i++) {
            scale = (int) (scale + in.se()) & 0xFF;
        }
    }

    private static void skipPictureOrder(BitReader in) {
        long type = in.ue();
        if (type == 0) {
            in.ue();
        }
        if (type == 1) {
            in.skip(1);
            in.se();
            in.se();
            long frames = in.ue();
            for (long i = 0; i < frames && !in.damaged(); i++) {
                in.se();
            }
        }
    }
}
