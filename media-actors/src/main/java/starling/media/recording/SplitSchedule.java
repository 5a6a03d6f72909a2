package starling.media.recording;

import java.time.Duration;
import starling.core.frame.Frame;
import starling.core.media.MediaKind;

/**
 * Decides at which frame a connection's next part begins, and when to request a key frame for it. A part waits for a key frame: the frames
 * before one could not be decoded in the next part. It waits for paused video only as long as the operator allows, for Hisui, which joins
 * each track's files end to end and would skip the pause.
 */
final class SplitSchedule {
    private static final long SECOND = 1_000_000_000;
    /** Video counts as paused after so long without a frame. A sender always gets this long to answer the key frame request. */
    private static final long PAUSE_NANOS = 2 * SECOND;
    private static final long MAX_KEY_FRAME_WAIT_NANOS = 60 * SECOND;
    /** Frames can be held back for seconds, so the clock also triggers the request. The delay keeps the key frame from being too early. */
    private static final long REQUEST_DELAY_NANOS = SECOND / 5;
    /** Video with irregular frame times may never offer a better place. */
    private static final int MAX_SKIPPED_KEY_FRAMES = 3;

    private final boolean sendsVideo;
    private final long durationNanos;
    private final long videoWaitNanos;
    private long dueNanos;
    private long frameNanos;
    private long videoNanos;
    private long resumedNanos;
    private int skippedKeyFrames;
    private boolean requested;

    SplitSchedule(boolean sendsVideo, int splitSeconds, Duration videoWait, long beginNanos) {
        this.sendsVideo = sendsVideo;
        this.durationNanos = splitSeconds * SECOND;
        this.videoWaitNanos = videoWait.toNanos();
        this.resumedNanos = beginNanos;
        this.frameNanos = beginNanos;
        this.videoNanos = beginNanos;
    }

    /**
     * Starts the time of a new part.
     *
     * @return when it ends at the latest, if frames keep arriving
     */
    long begin(long nanos) {
        dueNanos = nanos + durationNanos;
        skippedKeyFrames = 0;
        requested = false;
        return dueNanos + (sendsVideo ? videoWaitNanos + MAX_KEY_FRAME_WAIT_NANOS : 0);
    }

    /** Takes every frame, before it is written. Returns whether {@code part} ends, and the frame belongs to the next one. */
    boolean splitsAt(Frame frame, MediaWriter part) {
        frameNanos = frame.timeNanos();
        boolean isVideo = frame.kind() == MediaKind.VIDEO;
        boolean paused = frameNanos - videoNanos >= PAUSE_NANOS;
        if (isVideo) {
            videoNanos = frameNanos;
            resumedNanos = paused ? frameNanos : resumedNanos;
            requested &= !frame.isKeyFrame();
        }
        long overNanos = frameNanos - dueNanos;
        if (overNanos < 0 || part.isEmpty()) {
            return false;
        }
        if (!sendsVideo) {
            return true;
        }
        long waitNanos = part.receivedVideo() ? videoWaitNanos : 0;
        if (isVideo && frame.isKeyFrame()) {
            return overNanos >= waitNanos || part.canEndVideoAt(frameNanos)
                    || ++skippedKeyFrames > MAX_SKIPPED_KEY_FRAMES;
        }
        if (!isVideo && paused) {
            return overNanos >= Math.max(PAUSE_NANOS, waitNanos);
        }
        long waitedNanos = Math.max(0, Math.min(resumedNanos - dueNanos, waitNanos));
        return overNanos - waitedNanos >= MAX_KEY_FRAME_WAIT_NANOS;
    }

    /** Whether to request a key frame now, to end {@code part} or to begin its video. At most once until one arrives or the part ends. */
    boolean pollKeyFrameRequest(long nowNanos, MediaWriter part) {
        boolean due = frameNanos - dueNanos >= 0 || nowNanos - dueNanos >= REQUEST_DELAY_NANOS;
        boolean request = !requested && (due || part.lacksPictures());
        requested |= request;
        return request;
    }
}
