package starling.core.codec;

import starling.core.media.Codec;

/** The VPCodecConfigurationRecord ("vpcC" in VP Codec ISO Media File Format Binding). */
final class VpxConfiguration {
    private static final int UNSPECIFIED = 2;
    private static final int RGB = 7;
    /** MatrixCoefficients of ISO/IEC 23091-2, by VP9's {@code color_space}. */
    private static final byte[] MATRICES = {UNSPECIFIED, 5, 1, 6, 7, 9, UNSPECIFIED, 0};
    private static final int YUV_420 = 1;
    /** Each level with its largest picture, in pixels. The rate of pictures is not known. */
    private static final int[][] LEVELS = {{10, 36_864}, {11, 73_728}, {20, 122_880}, {21, 245_760}, {30, 552_960},
            {31, 983_040}, {40, 2_228_224}, {50, 8_912_896}};
    private static final int HIGHEST_LEVEL = 60;

    private VpxConfiguration() {}

    /** @param in at the beginning of a key frame of this size (VP9 bitstream specification 6.2) */
    static byte[] of(Codec codec, int size, BitReader in) {
        if (codec == Codec.VP8) {
            return record(0, size, 8 << 4 | YUV_420 << 1, UNSPECIFIED);
        }
        in.skip(2);
        int profile = in.bits(1) | in.bits(1) << 1;
        in.skip((profile == 3 ? 1 : 0) + 4 + 24);
        int depth = profile >= 2 ? 10 + 2 * in.bits(1) : 8;
        int space = in.bits(3);
        int fullRange = space == RGB ? 1 : in.bits(1);
        int chroma = YUV_420;
        if ((profile & 1) != 0) {
            chroma = space != RGB && in.flag() ? ChromaFormat.YUV_422 : ChromaFormat.YUV_444;
        }
        return record(profile, size, depth << 4 | chroma << 1 | fullRange, MATRICES[space]);
    }

    private static byte[] record(int profile, int size, int sampling, int matrix) {
        return new byte[]{(byte) profile, (byte) level((size >>> 16) * (size & 0xFFFF)), (byte) sampling, UNSPECIFIED,
                UNSPECIFIED, (byte) matrix, 0, 0};
    }

    private static int level(int pixels) {
        for (int[] level : LEVELS) {
            if (pixels <= level[1]) {
                return level[0];
            }
        }
        return HIGHEST_LEVEL;
    }
}
