package starling.load.stats;

/** How long tracks paused at their receivers: one value for each track and occasion. Not thread safe. */
public record PauseStats(DelayHistogram sound, DelayHistogram picture) {
    public PauseStats() {
        this(new DelayHistogram(), new DelayHistogram());
    }
}
