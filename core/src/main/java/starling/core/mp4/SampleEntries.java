package starling.core.mp4;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import starling.core.buffer.BigEndian;
import starling.core.codec.DecoderSetup;
import starling.core.media.Codec;

/** How the samples of a track are decoded (ISO/IEC 14496-12 8.5.2): an entry for each size and each set of parameters that it has had. */
final class SampleEntries {
    static final int MAX_ENTRY_BYTES = DecoderSetup.MAX_BYTES + 128;
    /** FFmpeg refuses a file with more than 1,024. */
    static final int MAX_ENTRIES = 1_000;
    private static final int SIZE_AT = 32;
    private static final int DPI_72 = 72 << 16;
    private static final byte[] SQUARE_PIXELS = new Boxes().open("pasp").u32(1).u32(1).close().toBytes();

    /** With their numbers, from 1. */
    private final Map<ByteBuffer, Integer> entries = new LinkedHashMap<>();
    private int present;

    /** Two channels, nothing to skip, no gain, mapping family 0 (Encapsulation of Opus in ISO Base Media File Format 4.3). */
    static byte[] opus() {
        int rate = Track.AUDIO.ticksPerSecond;
        return begin("Opus").zeros(8).u16(2).u16(16).zeros(4).u16(rate).u16(0)
                .open("dOps").bytes((byte) 0, (byte) 2).u16(0).u32(rate).zeros(3).close().close().toBytes();
    }

    static byte[] video(Codec codec, DecoderSetup setup) {
        Boxes entry = switch (codec) {
            case H264 -> visual("avc1", setup).open("avcC");
            case H265 -> visual("hvc1", setup).open("hvcC"); // Apple's players do not take hev1
            case AV1 -> visual("av01", setup).open("av1C");
            case VP9 -> visual("vp09", setup).open("vpcC", 1, 0);
            case VP8 -> visual("vp08", setup).open("vpcC", 1, 0);
            case OPUS -> throw new IllegalArgumentException("codec: " + codec + " (expected: video)");
        };
        return entry.bytes(setup.configuration()).close().close().toBytes();
    }

    private static Boxes visual(String type, DecoderSetup setup) {
        return begin(type).zeros(16).u16(setup.width()).u16(setup.height()).u32(DPI_72).u32(DPI_72).u32(0).u16(1)
                .zeros(32).u16(24).u16(-1);
    }

    private static Boxes begin(String type) {
        return new Boxes().open(type).zeros(6).u16(1);
    }

    /** The samples from now on have this one. If there are too many they keep the last: key frames tell decoders the same. */
    SampleEntries use(byte[] entry) {
        ByteBuffer key = ByteBuffer.wrap(entry);
        if (entries.size() < MAX_ENTRIES) {
            entries.putIfAbsent(key, entries.size() + 1);
        }
        present = entries.getOrDefault(key, present);
        return this;
    }

    /** The number of the one that is used; 0 before the first. */
    int present() {
        return present;
    }

    /** {@code width << 16 | height} of the video entry with the most pixels. Players may scale all frames to the track's size. */
    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    int largestSize() {
        return entries.keySet().stream().map(entry -> BigEndian.i32(entry.array(), SIZE_AT))
                .max(Comparator.comparingLong(size -> (long) (size >>> 16) * (size & 0xFFFF))).orElse(0);
    }

    boolean isAv1() {
        return entries.keySet().stream().anyMatch(entry -> entry.getInt(Integer.BYTES) == Boxes.type("av01"));
    }

    /**
     * Video entries get their pasp here, so that a file left by an older version gets it too. Without it FFmpeg and Chromium derive a
     * pixel aspect ratio from the sizes of the track and its last entry.
     */
    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    void describe(Boxes out, Track track) {
        byte[] pasp = track == Track.VIDEO ? SQUARE_PIXELS : new byte[0];
        out.open("stsd", 0, 0).u32(entries.size());
        for (ByteBuffer key : entries.keySet()) {
            byte[] entry = key.array();
            out.u32(entry.length + pasp.length).bytes(Arrays.copyOfRange(entry, Integer.BYTES, entry.length))
                    .bytes(pasp);
        }
        out.close();
    }
}
