package starling.load.media;

import starling.core.buffer.BigEndian;
import starling.core.media.Codec;
import starling.core.media.MediaKind;

/**
 * The last bytes of every payload, by which a receiver knows who sent it, when, and as which packet. Static functions over
 * array and offset.
 *
 * <pre>
 *  0        4        5       6          8                12             16           24
 *  | magic  | window | what  | sender   | packet number  | capture time | send time  |
 * </pre>
 */
public final class PayloadStamp {
    public static final int LENGTH = 24;

    private static final int MAGIC = 0x57A41106;
    private static final Codec[] CODECS = Codec.values();
    private static final int CODEC = 0x07;
    private static final int KEY_FRAME = 0x08;
    private static final int ENCODING_SHIFT = 4;

    private PayloadStamp() {}

    /** @param encoding of the track's simulcast encodings; 0 without simulcast */
    static int what(Codec codec, int encoding, boolean keyFrame) {
        return codec.ordinal() | encoding << ENCODING_SHIFT | (keyFrame ? KEY_FRAME : 0);
    }

    /**
     * @param window 0 outside of the measured window, else 1..255
     * @param what see {@link #what}
     * @param sender 0..65535
     * @param number of the packet within its encoding, from 0
     * @param captureNanos of its frame; the same in all encodings
     */
    static void write(byte[] b, int off, int window, int what, int sender, int number, long captureNanos,
            long sendNanos) {
        BigEndian.put32(b, off, MAGIC);
        b[off + 4] = (byte) window;
        b[off + 5] = (byte) what;
        BigEndian.put16(b, off + 6, sender);
        BigEndian.put32(b, off + 8, number);
        BigEndian.put32(b, off + 12, captureNanos / 1_000);
        BigEndian.put64(b, off + 16, sendNanos);
    }

    /** Stamps the end of an Opus packet that was built elsewhere. */
    public static void writeAudio(byte[] b, int sender, int number, long nowNanos) {
        write(b, b.length - LENGTH, 0, what(Codec.OPUS, 0, false), sender, number, nowNanos, nowNanos);
    }

    /** Whether the bytes up to {@code end} close with a stamp; its offset is then {@code end - LENGTH}. */
    public static boolean isAt(byte[] b, int off, int end) {
        return end - off >= LENGTH && (int) BigEndian.u32(b, end - LENGTH) == MAGIC
                && (b[end - LENGTH + 5] & CODEC) < CODECS.length;
    }

    static int window(byte[] b, int off) {
        return b[off + 4] & 0xFF;
    }

    static Codec codec(byte[] b, int off) {
        return CODECS[b[off + 5] & CODEC];
    }

    public static boolean isVideo(byte[] b, int off) {
        return codec(b, off).kind() == MediaKind.VIDEO;
    }

    static boolean isKeyFrame(byte[] b, int off) {
        return (b[off + 5] & KEY_FRAME) != 0;
    }

    static int encoding(byte[] b, int off) {
        return b[off + 5] >> ENCODING_SHIFT & 3;
    }

    public static int sender(byte[] b, int off) {
        return BigEndian.u16(b, off + 6);
    }

    static int number(byte[] b, int off) {
        return (int) BigEndian.u32(b, off + 8);
    }

    /** Microseconds, of which only the low 32 bits are known: for differences. */
    static int captureMicros(byte[] b, int off) {
        return (int) BigEndian.u32(b, off + 12);
    }

    public static long sendNanos(byte[] b, int off) {
        return BigEndian.u64(b, off + 16);
    }
}
