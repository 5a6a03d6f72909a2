package starling.core.stream;

/**
 * Detects B-frames in one RTP stream: frames that are sent after a frame with a later timestamp. "After" is by sequence number, so
 * reordered and retransmitted packets do not count. Neither does a single step back, as when a sender changes its source.
 */
final class FrameOrder {
    private static final int STEPS_BACK = 3;
    /** Encoders leave B-frames out for a while, for example in fast scenes. */
    private static final int FORGET_FRAMES = 300;
    /** A second of the video clock: a larger step is a timeline that begins again. */
    private static final int MAX_STEP = 90_000;

    private long sequence = -1;
    private int timestamp;
    private int stepsBack;
    private int framesInOrder;

    /** Takes the last packet of a frame. */
    void onFrame(long frameSequence, long frameTimestamp) {
        if (frameSequence < sequence) {
            return;
        }
        int step = sequence < 0 ? 0 : (int) frameTimestamp - timestamp;
        sequence = frameSequence;
        timestamp = (int) frameTimestamp;
        if (step < 0 && step > -MAX_STEP) {
            stepsBack = Math.min(STEPS_BACK, stepsBack + 1);
            framesInOrder = 0;
        } else if (stepsBack > 0 && ++framesInOrder == FORGET_FRAMES) {
            stepsBack = 0;
        }
    }

    boolean hasBFrames() {
        return stepsBack == STEPS_BACK;
    }
}
