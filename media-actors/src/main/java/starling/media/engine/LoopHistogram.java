package starling.media.engine;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What media loops observe of many connections, by ranges; the lower-case name is the one operators see. */
public enum LoopHistogram {
    LINE_KBPS("estimated downlink bandwidth in kbit/s, sampled once a second per video receiver", 1, //
            100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000),
    /** Observed in milliseconds. */
    PICTURE_WAIT_SECONDS("time from subscribing to an active video track to its first forwarded packet",
            0.001, 100, 250, 500, 1_000, 2_500, 5_000, 10_000);

    private final String description;
    private final double unit;
    private final long[] borders;

    LoopHistogram(String description, double unit, long... borders) {
        this.description = description;
        this.unit = unit;
        this.borders = borders;
    }

    /**
     * What was observed so far.
     *
     * @param counts of each range; the last one is that above all borders
     * @param sum of all values, in the unit that operators see
     */
    public record Observed(List<Long> counts, double sum) {
        public Observed {
            counts = List.copyOf(counts);
        }
    }

    public String description() {
        return description;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The highest value of each range but the last, in the unit that operators see. */
    public double[] borders() {
        return Arrays.stream(borders).mapToDouble(border -> border * unit).toArray();
    }

    /** A cell for each range, and one for the sum. */
    public long[] cells() {
        return new long[borders.length + 2];
    }

    public void observe(long value, long[] cells) {
        int range = 0;
        while (range < borders.length && value > borders[range]) {
            range++;
        }
        cells[range]++;
        cells[borders.length + 1] += value;
    }

    public Observed observed(long[] cells) {
        return new Observed(Arrays.stream(cells).limit(borders.length + 1L).boxed().toList(),
                cells[borders.length + 1] * unit);
    }
}
