package starling.core.mp4;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import starling.core.recording.FileTail;
import starling.core.recording.FinishedFile;
import starling.core.recording.UnfinishedFile;

/**
 * Makes a plain file of a fragmented one, be it by its muxer or after its death. No sample is moved and no fragment changed, so it can be
 * done again wherever it has failed. The fragments are read twice: to learn how large the moov is, and to fill it.
 */
final class PlainEnd {
    /** With a length of 64 bits. */
    static final int MDAT_HEAD = 16;
    private static final long MAX_BOX_BYTES = 0xFFFF_FFFFL;

    private PlainEnd() {}

    /**
     * @param first where the first fragment is
     * @param leastMs the file lasts so long, or until its last sample is over
     * @return empty if there is no fragment; the file is unchanged then
     */
    static Optional<FinishedFile> write(UnfinishedFile file, long first, long leastMs) throws IOException {
        TrackIndex video = new TrackIndex(new SampleTables(Track.VIDEO));
        TrackIndex audio = new TrackIndex(new SampleTables(Track.AUDIO));
        long end = new FragmentWalk(file, video, audio).from(first);
        if (end == first) {
            return Optional.empty();
        }
        long durationMs = Math.max(leastMs,
                Math.max(Track.VIDEO.millis(video.endTicks()), Track.AUDIO.millis(audio.endTicks())));
        video.end(durationMs);
        audio.end(durationMs);
        List<TrackIndex> tracks = Stream.of(video, audio).filter(track -> !track.isEmpty()).toList();
        Boxes moov = MovieBox.plain(tracks, durationMs);
        boolean inFront = FileHead.LENGTH + moov.size() + MDAT_HEAD <= first;
        file.truncate(end);
        if (!inFront) {
            makeRoom(file, end, moov.size());
        }
        long moovAt = inFront ? FileHead.LENGTH : end;
        long mdatAt = FileHead.LENGTH + (inFront ? moov.size() : 0);
        tracks.forEach(track -> track.tables.all().forEach(table -> table.writeInto(file, moovAt)));
        fill(file, first, new TrackIndex(video.tables), new TrackIndex(audio.tables), durationMs);
        moov.overwrite(file, moovAt);
        new Boxes().u32(1).text("mdat").u64(end - mdatAt).overwrite(file, mdatAt);
        if (video.tables.entries.isAv1()) {
            FileHead.addAv1Brand(file);
        }
        file.sync(); // a file that says it is plain is believed
        FileHead.makePlain(file);
        return Optional.of(new FinishedFile(file.size(), durationMs));
    }

    private static void makeRoom(UnfinishedFile file, long end, long bytes) throws IOException {
        if (bytes > MAX_BOX_BYTES) {
            throw new IOException("an index of " + bytes + " bytes (expected: less than 4 GiB; use split_duration)");
        }
        try {
            FileHead.reserve(new FileTail(file), bytes);
        } catch (IOException e) {
            file.truncate(end); // smaller files may need what is left of the disk
            throw e;
        }
    }

    private static void fill(UnfinishedFile file, long first, TrackIndex video, TrackIndex audio, long durationMs)
            throws IOException {
        new FragmentWalk(file, video, audio).from(first);
        video.end(durationMs);
        audio.end(durationMs);
    }
}
