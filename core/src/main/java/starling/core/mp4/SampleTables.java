package starling.core.mp4;

import java.util.List;

/** The stbl of a track (ISO/IEC 14496-12 8.5 to 8.7): when its samples are, and where. */
final class SampleTables {
    /** Opus needs 80 ms before a place to sound right there. */
    private static final int PRE_ROLL_PACKETS = 4;

    final Track track;
    final SampleEntries entries = new SampleEntries();
    final Table durations = new Table(2);
    final Table compositionOffsets = new Table(2);
    final Table keyFrames = new Table(1);
    final Table chunkRuns = new Table(3);
    final Table sizes = new Table(1);
    final Table chunkPositions = new Table(2);

    SampleTables(Track track) {
        this.track = track;
        if (track == Track.AUDIO) {
            entries.use(SampleEntries.opus());
        }
    }

    List<Table> all() {
        return List.of(durations, compositionOffsets, keyFrames, chunkRuns, sizes, chunkPositions);
    }

    void describe(Boxes moov) {
        entries.describe(moov.open("stbl"), track);
        durations.describe(moov.open("stts", 0, 0));
        if (compositionOffsets.rows() > 0) {
            compositionOffsets.describe(moov.open("ctts", 1, 0));
        }
        if (keyFrames.rows() > 0) {
            keyFrames.describe(moov.open("stss", 0, 0));
        }
        chunkRuns.describe(moov.open("stsc", 0, 0));
        sizes.describe(moov.open("stsz", 0, 0).u32(0));
        chunkPositions.describe(moov.open("co64", 0, 0));
        if (track == Track.AUDIO && sizes.rows() > 0) {
            moov.open("sgpd", 1, 0).text("roll").u32(Short.BYTES).u32(1).u16(-PRE_ROLL_PACKETS).close();
            moov.open("sbgp", 0, 0).text("roll").u32(1).u32(sizes.rows()).u32(1).close();
        }
        moov.close();
    }
}
