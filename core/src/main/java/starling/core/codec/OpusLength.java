package starling.core.codec;

/** How long a packet of Opus sounds, from its first bytes (RFC 6716 3.1, 3.2). */
public final class OpusLength {
    /** Of a frame, by the configuration: SILK, hybrid, CELT. */
    private static final short[] SAMPLES = {480, 960, 1920, 2880, 480, 960, 1920, 2880, 480, 960, 1920, 2880, 480, 960,
            480, 960, 120, 240, 480, 960, 120, 240, 480, 960, 120, 240, 480, 960, 120, 240, 480, 960};
    private static final int LONGEST = 5_760;

    private OpusLength() {}

    /** In samples at 48 kHz; 0 if no packet is like that. */
    public static int samples(byte[] b, int off, int len) {
        if (len < 1) {
            return 0;
        }
        int frames = switch (b[off] & 3) {
            case 0 -> 1;
            case 1 -> len % 2 == 1 ? 2 : 0;
            case 2 -> len > 1 ? 2 : 0;
            default -> len > 1 ? b[off + 1] & 0x3F : 0;
        };
        int samples = frames * SAMPLES[b[off] >> 3 & 0x1F];
        return samples > LONGEST ? 0 : samples;
    }
}
