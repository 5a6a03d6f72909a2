package starling.core.mp4;

import java.io.IOException;
import java.util.Optional;
import starling.core.buffer.BigEndian;
import starling.core.recording.FinishedFile;
import starling.core.recording.UnfinishedFile;

/** Finishes what {@link Mp4Muxer} has left behind when its process died. */
public final class Mp4Repair {
    private static final int MOOV = Boxes.type("moov");
    private static final int MDAT = Boxes.type("mdat");

    private Mp4Repair() {}

    /**
     * Cuts off a torn end and writes what is missing. Does nothing to a finished file. May be repeated after an exception.
     *
     * @return empty if there is no frame in the file, or another program has written it; it is unchanged then
     */
    public static Optional<FinishedFile> repair(UnfinishedFile file) throws IOException {
        long first = FileHead.firstFragment(file);
        if (first == 0) {
            return Optional.empty();
        }
        Optional<FinishedFile> finished = FileHead.isPlain(file) ? finished(file) : Optional.empty();
        return finished.isPresent() ? finished : PlainEnd.write(file, first, 0);
    }

    /** Empty unless moov and mdat fill the file: after a power failure the last write may be there, and an earlier one not. */
    private static Optional<FinishedFile> finished(UnfinishedFile file) throws IOException {
        long position = FileHead.LENGTH;
        long durationMs = -1;
        for (int box = 0; box < 2; box++) {
            byte[] b = new byte[MovieBox.DURATION_AT + Long.BYTES];
            int type = file.read(position, b, 0, b.length) == b.length ? BigEndian.i32(b, 4) : 0;
            long length = type == MOOV ? BigEndian.u32(b, 0) : BigEndian.u64(b, Boxes.HEAD);
            if ((type != MOOV && type != MDAT) || length < 0 || length > file.size() - position) {
                return Optional.empty();
            }
            durationMs = type == MOOV ? BigEndian.u64(b, MovieBox.DURATION_AT) : durationMs;
            position += length;
        }
        return position == file.size() && durationMs >= 0
                ? Optional.of(new FinishedFile(position, durationMs))
                : Optional.empty();
    }
}
