package starling.core.mp4;

import java.util.List;

/** The moov (ISO/IEC 14496-12 8.2 to 8.4). Durations have 64 bits: those of sound outgrow 32 in a day. */
final class MovieBox {
    /** Counted from the moov: where its duration is, in milliseconds. */
    static final int DURATION_AT = 40;

    private static final int ONE = 1 << 16;
    private static final int FULL_VOLUME = 1 << 8;
    private static final int ENABLED_AND_IN_MOVIE = 3;
    private static final int LANGUAGE_UNDETERMINED = 0x55C4;

    private MovieBox() {}

    /** Of a file that grows: no samples, and the promise of fragments. */
    static Boxes ofFragments(List<TrackIndex> tracks) {
        Boxes moov = begin(tracks, 0).open("mvex");
        tracks.forEach(index -> moov.open("trex", 0, 0).u32(index.tables.track.id).u32(1).zeros(12).close());
        return moov.close().close();
    }

    /** Of a plain file, with holes for the tables. */
    static Boxes plain(List<TrackIndex> tracks, long durationMs) {
        return begin(tracks, durationMs).close();
    }

    private static Boxes begin(List<TrackIndex> tracks, long durationMs) {
        Boxes moov = new Boxes().open("moov");
        moov.open("mvhd", 1, 0).zeros(16).u32(1_000).u64(durationMs).u32(ONE).u16(FULL_VOLUME).zeros(10);
        matrix(moov).zeros(24).u32(Track.AUDIO.id + 1).close();
        tracks.forEach(index -> trak(moov, index));
        return moov;
    }

    private static void trak(Boxes moov, TrackIndex index) {
        Track track = index.tables.track;
        boolean video = track == Track.VIDEO;
        int size = video ? index.tables.entries.largestSize() : 0;
        moov.open("trak").open("tkhd", 1, ENABLED_AND_IN_MOVIE).zeros(16).u32(track.id).u32(0)
                .u64(track.millis(index.endTicks())).zeros(12).u16(video ? 0 : FULL_VOLUME).u16(0);
        matrix(moov).u16(size >> 16).u16(0).u16(size).u16(0).close();
        moov.open("mdia").open("mdhd", 1, 0).zeros(16).u32(track.ticksPerSecond).u64(index.endTicks())
                .u16(LANGUAGE_UNDETERMINED).u16(0).close();
        moov.open("hdlr", 0, 0).u32(0).text(video ? "vide" : "soun").zeros(13).close();
        moov.open("minf").open(video ? "vmhd" : "smhd", 0, video ? 1 : 0).zeros(video ? 8 : 4).close();
        moov.open("dinf").open("dref", 0, 0).u32(1).open("url ", 0, 1).close().close().close();
        index.tables.describe(moov);
        moov.close().close().close();
    }

    /** Nothing is turned or moved. */
    private static Boxes matrix(Boxes out) {
        return out.u32(ONE).zeros(12).u32(ONE).zeros(12).u32(1 << 30);
    }
}
