package starling.core.frame;

/**
 * Finds the presentation time of B-frames. H.264 and H.265 frames arrive in decode order, and their RTP timestamps are presentation times
 * (RFC 6184 5.1). So a B-frame's timestamp lies between those of the last two frames that advanced the time, the anchors.
 */
final class BFrameTiming {
    /** A frame that would be presented longer before its turn follows a timestamp jump or a stall, and becomes an anchor. */
    private static final long MAX_REORDER_NANOS = 4_000_000_000L;

    private long previousMediaNanos;
    private long previousNanos;
    private long anchorMediaNanos = Long.MIN_VALUE;
    private long anchorNanos;

    /** Call it for each frame in decode order, once {@link Frame#timeNanos} is final. */
    long presentationNanos(Frame frame) {
        long media = frame.mediaNanos;
        if (!frame.isKeyFrame() && media > previousMediaNanos && media < anchorMediaNanos) {
            // Interpolation keeps the display order when clock corrections have moved the anchors closer together.
            double scale = (double) (anchorNanos - previousNanos) / (anchorMediaNanos - previousMediaNanos);
            long nanos = anchorNanos - Math.round(scale * (anchorMediaNanos - media));
            if (frame.timeNanos - nanos < MAX_REORDER_NANOS) {
                return nanos;
            }
        }
        // The first key frame of an open GOP has leading frames, but no anchor before them.
        boolean continues = media > anchorMediaNanos && media - MAX_REORDER_NANOS < anchorMediaNanos;
        previousMediaNanos = continues ? anchorMediaNanos : media - MAX_REORDER_NANOS;
        previousNanos = continues ? anchorNanos : frame.timeNanos - MAX_REORDER_NANOS;
        anchorMediaNanos = media;
        anchorNanos = frame.timeNanos;
        return anchorNanos;
    }
}
