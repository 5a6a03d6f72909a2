package starling.core.mp4;

import java.io.IOException;
import java.util.Arrays;
import starling.core.buffer.BigEndian;
import starling.core.recording.UnfinishedFile;

/**
 * Goes through the fragments of a file up to the first that is not whole, and tells the tracks' indexes of each sample. Reads only their
 * heads, and believes one if its checksum and its number are right.
 */
final class FragmentWalk {
    private static final int SHORTEST = FragmentHead.FIRST_TRAF_AT + FragmentHead.ROWS_AT;

    private final UnfinishedFile file;
    private final TrackIndex video;
    private final TrackIndex audio;
    private final FragmentHead head = new FragmentHead();
    private final byte[] b = head.b;

    FragmentWalk(UnfinishedFile file, TrackIndex video, TrackIndex audio) {
        this.file = file;
        this.video = video;
        this.audio = audio;
    }

    /** @return where the last whole fragment ends */
    long from(long first) throws IOException {
        long size = file.size();
        long position = first;
        for (int number = 1;; number++) {
            int moof = readHead(position, number);
            long end = position + moof + BigEndian.u32(b, moof);
            if (moof == 0 || end > size || end != position + samplesEnd()) {
                return position;
            }
            tell(position, moof);
            position = end;
        }
    }

    /** @return the length of the moof; 0 if there is none that can be believed */
    private int readHead(long position, int number) throws IOException {
        int read = file.read(position, b, 0, b.length);
        int moof = BigEndian.i32(b, 0);
        boolean whole = moof >= SHORTEST && moof <= read - Boxes.HEAD && BigEndian.i32(b, 4) == FragmentHead.MOOF
                && BigEndian.i32(b, FragmentHead.NUMBER_AT) == number
                && BigEndian.i32(b, moof - FragmentHead.CHECKSUM) == head.checksum(moof);
        return whole ? moof : 0;
    }

    /** By the rows, counted from the moof: the head of the mdat is not in the checksum. */
    private long samplesEnd() {
        long end = 0;
        for (int traf = FragmentHead.FIRST_TRAF_AT; isTraf(traf); traf = behind(traf)) {
            end = BigEndian.u32(b, traf + FragmentHead.OFFSET_AT);
            for (int row = traf + FragmentHead.ROWS_AT; row < behind(traf); row += head.rowBytes(traf)) {
                end += BigEndian.u32(b, row + 4);
            }
        }
        return end;
    }

    private void tell(long position, int moof) throws IOException {
        int own = FragmentHead.FIRST_TRAF_AT;
        while (isTraf(own)) {
            own = behind(own);
        }
        if (own + Boxes.HEAD + FragmentHead.CHECKSUM < moof) {
            video.tables.entries.use(Arrays.copyOfRange(b, own + Boxes.HEAD, moof - FragmentHead.CHECKSUM));
        }
        for (int traf = FragmentHead.FIRST_TRAF_AT; traf < own; traf = behind(traf)) {
            TrackIndex index = BigEndian.i32(b, traf + FragmentHead.ID_AT) == Track.VIDEO.id ? video : audio;
            index.chunk(position + BigEndian.u32(b, traf + FragmentHead.OFFSET_AT),
                    BigEndian.i32(b, traf + FragmentHead.COUNT_AT));
            long ticks = BigEndian.u64(b, traf + FragmentHead.TICKS_AT);
            for (int row = traf + FragmentHead.ROWS_AT; row < behind(traf); row += head.rowBytes(traf)) {
                long duration = BigEndian.u32(b, row);
                int offset = head.rowBytes(traf) == HeldSamples.ROW ? BigEndian.i32(b, row + HeldSamples.SHORT_ROW) : 0;
                index.sample(ticks, offset, duration, BigEndian.i32(b, row + 4),
                        BigEndian.i32(b, row + 8) == HeldSamples.INDEPENDENT);
                ticks += duration;
            }
        }
    }

    private boolean isTraf(int box) {
        return BigEndian.i32(b, box + 4) == FragmentHead.TRAF;
    }

    private int behind(int box) {
        return box + BigEndian.i32(b, box);
    }
}
