package starling.core.mp4;

import java.io.IOException;

/**
 * Derives a track's stts and ctts (ISO/IEC 14496-12 8.6.1) from presentation times in decode order. The decode times are the sorted
 * presentation times. So frame durations stay even with B-frames, and no edit list is needed because composition offsets may be negative.
 */
final class SampleTimes {
    /** H.264 and H.265 reorder at most 16 frames. */
    private static final int WINDOW = 17;

    private final Runs durations;
    private final Runs offsets;
    /** Presentation times that wait for a decode time, in decode order and sorted. */
    private final long[] waiting = new long[WINDOW];
    private final long[] sorted = new long[WINDOW];
    private int count;
    private long decodeTicks = -1;

    SampleTimes(SampleTables tables) {
        durations = new Runs(tables.durations);
        offsets = new Runs(tables.compositionOffsets);
    }

    void add(long presentationTicks) throws IOException {
        int at = count;
        for (; at > 0 && sorted[at - 1] > presentationTicks; at--) {
            sorted[at] = sorted[at - 1];
        }
        sorted[at] = presentationTicks;
        waiting[count++] = presentationTicks;
        if (count == WINDOW) {
            takeOldest();
        }
    }

    /** The last sample lasts until {@code endTicks}. */
    void end(long endTicks) throws IOException {
        while (count > 0) {
            takeOldest();
        }
        durations.add(endTicks - decodeTicks);
        durations.endRun();
        if (offsets.hasNonZero) {
            offsets.endRun(); // a track without B-frames gets no ctts
        }
    }

    private void takeOldest() throws IOException {
        long ticks = Math.max(sorted[0], decodeTicks + 1);
        if (decodeTicks >= 0) {
            durations.add(ticks - decodeTicks);
        }
        decodeTicks = ticks;
        offsets.add(waiting[0] - ticks);
        count--;
        System.arraycopy(waiting, 1, waiting, 0, count);
        System.arraycopy(sorted, 1, sorted, 0, count);
    }

    /** Run-length encodes one value per sample. */
    private static final class Runs {
        private final Table table;
        private long value;
        private long samples;
        private boolean hasNonZero;

        Runs(Table table) {
            this.table = table;
        }

        void add(long next) throws IOException {
            if (next != value) {
                endRun();
            }
            hasNonZero |= next != 0;
            value = next;
            samples++;
        }

        void endRun() throws IOException {
            if (samples > 0) {
                table.add(samples);
                table.add(Math.min(value, Integer.MAX_VALUE));
            }
            samples = 0;
        }
    }
}
