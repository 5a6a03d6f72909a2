package starling.core.webm;

/**
 * Finds where Hisui takes a WebM video track to end. It reads only SimpleBlocks, which have no duration, and gives the last frame the
 * distance between the two frames before it. So the only way to set the track's end is to shift the last frame.
 */
final class LastVideoFrame {
    /** A larger shift would be visible. */
    private static final int MAX_SHIFT_MS = 100;

    private long previousMs = -1;
    private long lastMs = -1;
    private long lastDurationMs;
    private boolean reordered;

    void add(long timeMs, boolean bFrame) {
        lastDurationMs = previousMs < 0 ? 0 : lastMs - previousMs;
        previousMs = lastMs;
        lastMs = timeMs;
        reordered |= bFrame;
    }

    /** With B-frames the last block is not the last frame shown, and it must keep its time. */
    boolean isReordered() {
        return reordered;
    }

    /** The track's end if the last frame is at that time. */
    long trackEndMs(long timeMs) {
        return timeMs + lastDurationMs;
    }

    /** The time within the bounds, both inclusive, that brings the track's end nearest to {@code trackEndMs}. */
    long bestTimeMs(long trackEndMs, long earliestMs, long latestMs) {
        long from = Math.max(Math.max(earliestMs, previousMs + 1), lastMs - MAX_SHIFT_MS);
        long to = Math.min(Math.max(latestMs, lastMs), lastMs + MAX_SHIFT_MS);
        return Math.max(from, Math.min(to, trackEndMs - lastDurationMs));
    }
}
