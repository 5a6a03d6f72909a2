package starling.core.mp4;

import java.io.IOException;

/**
 * Makes the rows of a track's tables of its samples, in one pass. A plain file has no times, only durations, and the composition program
 * knows no edit lists: so the first sample begins at 0, and each lasts until the next.
 */
final class TrackIndex {
    final SampleTables tables;
    private final SampleTimes times;
    private long samples;
    private long endTicks;
    private long chunks;
    private int chunkSamples;
    private int chunkEntry;

    TrackIndex(SampleTables tables) {
        this.tables = tables;
        this.times = new SampleTimes(tables);
    }

    /** So many samples follow each other from there on. */
    void chunk(long position, int count) throws IOException {
        chunks++;
        tables.chunkPositions.add(position >> 32);
        tables.chunkPositions.add(position);
        if (count != chunkSamples || tables.entries.present() != chunkEntry) {
            chunkSamples = count;
            chunkEntry = tables.entries.present();
            tables.chunkRuns.add(chunks);
            tables.chunkRuns.add(chunkSamples);
            tables.chunkRuns.add(chunkEntry);
        }
    }

    void sample(long ticks, int offsetTicks, long duration, int size, boolean keyFrame) throws IOException {
        times.add(samples++ == 0 ? 0 : ticks + offsetTicks);
        endTicks = ticks + duration;
        tables.sizes.add(size);
        if (keyFrame && tables.track == Track.VIDEO) {
            tables.keyFrames.add(samples);
        }
    }

    boolean isEmpty() {
        return samples == 0;
    }

    /** When the last sample is over. */
    long endTicks() {
        return endTicks;
    }

    /** No more samples come. The last picture stays until the file's end. */
    void end(long fileMs) throws IOException {
        if (isEmpty()) {
            return;
        }
        if (tables.track == Track.VIDEO) {
            endTicks = Track.VIDEO.ticks(fileMs);
        }
        times.end(endTicks);
        for (Table table : tables.all()) {
            table.flush();
        }
    }
}
