package starling.core.mp4;

import java.util.zip.CRC32C;
import starling.core.buffer.BigEndian;

/**
 * What stands before the samples of a fragment (ISO/IEC 14496-12 8.8). One array, used again and again.
 *
 * <pre>
 * moof  mfhd
 *       traf  tfhd, tfdt, trun    for each track that has samples
 *       free                      the sample entry of video if it is another from here on; a checksum of the moof
 * mdat                            the samples of video, then those of audio
 * </pre>
 */
final class FragmentHead {
    static final int MOOF = Boxes.type("moof");
    static final int TRAF = Boxes.type("traf");
    static final int NUMBER_AT = 20;
    static final int FIRST_TRAF_AT = 24;
    /** In a traf. */
    static final int ID_AT = 20;
    static final int TICKS_AT = 36;
    private static final int RUN_FLAGS_AT = 52;
    static final int COUNT_AT = 56;
    static final int OFFSET_AT = 60;
    static final int ROWS_AT = 64;
    static final int CHECKSUM = 4;
    static final int MAX_BYTES = FIRST_TRAF_AT + 2 * (ROWS_AT + HeldSamples.MAX_SAMPLES * HeldSamples.ROW)
            + Boxes.HEAD + SampleEntries.MAX_ENTRY_BYTES + CHECKSUM + Boxes.HEAD;

    private static final int MFHD = Boxes.type("mfhd");
    private static final int TFHD = Boxes.type("tfhd");
    private static final int TFDT = Boxes.type("tfdt");
    private static final int TRUN = Boxes.type("trun");
    private static final int FREE = Boxes.type("free");
    private static final int MDAT = Boxes.type("mdat");
    private static final int BASE_IS_MOOF = 0x02_0000;
    private static final int OFFSET_AND_ROWS = 0x701;
    /** Version 1 of a trun, with signed composition offsets. */
    private static final int WITH_COMPOSITION_OFFSETS = 1 << 24 | 0x800 | OFFSET_AND_ROWS;

    final byte[] b = new byte[MAX_BYTES];
    private final CRC32C crc = new CRC32C();
    private int at;

    /**
     * @param number of the fragment, from 1
     * @param entry empty if it is the same as before
     * @return its length
     */
    int write(int number, HeldSamples video, HeldSamples audio, byte[] entry) {
        int own = Boxes.HEAD + entry.length + CHECKSUM;
        int moof = FIRST_TRAF_AT + trafBytes(video) + trafBytes(audio) + own;
        at = 0;
        put(moof).put(MOOF).put(16).put(MFHD).put(0).put(number);
        writeTraf(video, moof + Boxes.HEAD);
        writeTraf(audio, moof + Boxes.HEAD + video.length());
        put(own).put(FREE).put(entry, 0, entry.length).put(checksum(moof));
        put(Boxes.HEAD + video.length() + audio.length()).put(MDAT);
        return at;
    }

    /** Of the moof of this length that is in the array. */
    int checksum(int moof) {
        crc.reset();
        crc.update(b, 0, moof - CHECKSUM);
        return (int) crc.getValue();
    }

    /** The length of a row of the traf at this place in the array. */
    int rowBytes(int traf) {
        return BigEndian.i32(b, traf + RUN_FLAGS_AT) == WITH_COMPOSITION_OFFSETS
                ? HeldSamples.ROW
                : HeldSamples.SHORT_ROW;
    }

    private static int trafBytes(HeldSamples samples) {
        return samples.count() == 0 ? 0 : ROWS_AT + samples.count() * samples.rowBytes();
    }

    private void writeTraf(HeldSamples samples, int offset) {
        int rows = samples.count() * samples.rowBytes();
        if (rows > 0) {
            put(trafBytes(samples)).put(TRAF).put(16).put(TFHD).put(BASE_IS_MOOF).put(samples.track.id);
            put(20).put(TFDT).put(1 << 24).put(samples.firstTicks() >> 32).put(samples.firstTicks());
            put(20 + rows).put(TRUN)
                    .put(samples.rowBytes() == HeldSamples.ROW ? WITH_COMPOSITION_OFFSETS : OFFSET_AND_ROWS);
            put(samples.count()).put(offset);
            for (int i = 0; i < samples.count(); i++) {
                put(samples.rows, i * HeldSamples.ROW, samples.rowBytes());
            }
        }
    }

    private FragmentHead put(long value) {
        BigEndian.put32(b, at, value);
        at += Integer.BYTES;
        return this;
    }

    private FragmentHead put(byte[] bytes, int from, int length) {
        System.arraycopy(bytes, from, b, at, length);
        at += length;
        return this;
    }
}
