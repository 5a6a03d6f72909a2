package starling.core.mp4;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import starling.core.buffer.BigEndian;
import starling.core.recording.FileTail;
import starling.core.recording.MediaFile;
import starling.core.recording.UnfinishedFile;

/**
 * What is before the first fragment. The plain file is prepared where readers of the fragmented one do not look, and eight bytes turn the
 * one into the other.
 *
 * <pre>
 *            0             SWITCH      LENGTH      first fragment
 * growing    ftyp  free    moov  free .........    moof mdat moof mdat
 * finished   ftyp  free    free        moov  mdat ....................
 * or         ftyp  free    free        mdat ..........................  moov
 * </pre>
 */
final class FileHead {
    static final int LENGTH = 4 << 10;
    /** The first free box has our name, and then says where the first fragment is. */
    private static final byte[] BEGIN = new Boxes().open("ftyp").text("isom").u32(0x200).text("isomiso2iso6mp41")
            .close().u32(20).text("freeStarling").toBytes();
    /** Where iso2 stands, which iso6 implies. */
    private static final int SPARE_BRAND_AT = 20;
    private static final int SWITCH = BEGIN.length + Integer.BYTES;
    private static final byte[] PLAIN = new Boxes().u32(LENGTH - SWITCH).text("free").toBytes();
    private static final byte[] ZEROS = new byte[64 << 10];

    private FileHead() {}

    /**
     * Of a growing file, up to the room for the moov.
     *
     * @param videoEntry empty: no video so far
     */
    static byte[] growing(int firstFragment, byte[] videoEntry, boolean audio) {
        List<TrackIndex> tracks = new ArrayList<>();
        if (videoEntry.length > 0) {
            tracks.add(new TrackIndex(new SampleTables(Track.VIDEO)));
            tracks.get(0).tables.entries.use(videoEntry);
        }
        if (audio) {
            tracks.add(new TrackIndex(new SampleTables(Track.AUDIO)));
        }
        Boxes head = new Boxes().bytes(BEGIN).u32(firstFragment).bytes(MovieBox.ofFragments(tracks).toBytes());
        return head.u32(firstFragment - head.size()).text("free").toBytes();
    }

    /** Room that is taken from the disk now. */
    static void reserve(FileTail tail, long bytes) throws IOException {
        for (long left = bytes; left > 0; left -= ZEROS.length) {
            tail.write(ZEROS, 0, (int) Math.min(left, ZEROS.length));
        }
    }

    /** 0 if this is no file of ours. */
    static long firstFragment(UnfinishedFile file) throws IOException {
        byte[] b = new byte[SWITCH];
        boolean ours = file.read(0, b, 0, SWITCH) == SWITCH
                && Arrays.equals(b, 0, SPARE_BRAND_AT, BEGIN, 0, SPARE_BRAND_AT)
                && Arrays.equals(b, SPARE_BRAND_AT + 4, BEGIN.length, BEGIN, SPARE_BRAND_AT + 4, BEGIN.length);
        return ours ? BigEndian.u32(b, BEGIN.length) : 0;
    }

    static boolean isPlain(UnfinishedFile file) throws IOException {
        byte[] b = new byte[PLAIN.length];
        return file.read(SWITCH, b, 0, b.length) == b.length && Arrays.equals(b, PLAIN);
    }

    /** AV1-ISOBMFF 2.1 requires this brand. A growing file lacks it, because older versions would not recognize and repair the file. */
    static void addAv1Brand(MediaFile file) throws IOException {
        new Boxes().text("av01").overwrite(file, SPARE_BRAND_AT);
    }

    static void makePlain(MediaFile file) throws IOException {
        file.overwrite(SWITCH, PLAIN, 0, PLAIN.length);
    }
}
