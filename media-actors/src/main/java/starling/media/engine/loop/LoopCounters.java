package starling.media.engine.loop;

import java.util.Arrays;
import starling.core.allocation.PictureReason;
import starling.media.engine.LoopCounter;
import starling.media.engine.LoopHistogram;

/**
 * The counters of one loop. Counted by the loop's thread alone; others read the copy that the loop publishes about once
 * a second, so that nobody ever waits for a loop.
 */
public final class LoopCounters {
    private static final long MICRO_NANOS = 1_000;
    private static final int SIZE = LoopCounter.values().length;
    private final long[] counts = new long[SIZE];
    private volatile long[] published = new long[SIZE];
    private final long[] pictures = new long[PictureReason.values().length];
    private volatile long[] publishedPictures = pictures.clone();
    private final long[][] observed = cells();
    private volatile long[][] publishedObserved = cells();

    private static long[][] cells() {
        return Arrays.stream(LoopHistogram.values()).map(LoopHistogram::cells).toArray(long[][]::new);
    }

    public void increment(LoopCounter counter) {
        counts[counter.ordinal()]++;
    }

    public void add(LoopCounter counter, long amount) {
        counts[counter.ordinal()] += amount;
    }

    /**
     * Counts how long what was sent in a turn has been here: since the turn's beginning, at which it was received.
     *
     * @param before packets sent when the turn began
     */
    public void sentSince(long before, long turnNanos) {
        long sent = get(LoopCounter.SENT_SRTP) - before;
        if (sent > 0) {
            add(LoopCounter.FORWARD_DELAY_MICROS, sent * (turnNanos / MICRO_NANOS));
        }
    }

    public long get(LoopCounter counter) {
        return counts[counter.ordinal()];
    }

    /** Once a second for each picture that a receiver gets, or should get. */
    public void countPicture(PictureReason reason) {
        pictures[reason.ordinal()]++;
    }

    /** @param value in the unit that the histogram names */
    public void observe(LoopHistogram histogram, long value) {
        histogram.observe(value, observed[histogram.ordinal()]);
    }

    public void publish() {
        published = counts.clone();
        publishedPictures = pictures.clone();
        publishedObserved = Arrays.stream(observed).map(long[]::clone).toArray(long[][]::new);
    }

    /** Any thread: seconds of pictures at the last publication. */
    public long published(PictureReason reason) {
        return publishedPictures[reason.ordinal()];
    }

    /** Any thread: the histogram's cells at the last publication; not to be changed. */
    public long[] published(LoopHistogram histogram) {
        return publishedObserved[histogram.ordinal()];
    }

    /** Any thread: the value at the last publication. */
    public long published(LoopCounter counter) {
        return published[counter.ordinal()];
    }
}
