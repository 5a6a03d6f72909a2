package starling.media.recording;

import starling.core.frame.Frame;
import starling.core.media.MediaKind;

/**
 * Decides at which frame a connection's next part begins, and when to request a key frame for it. A part waits for a key frame: the frames
 * before one could not be decoded in the next part. It also waits for paused video, because Hisui joins each track's files end to end, and
 * would skip the time of a part without video.
 */
final class SplitSchedule {
    private static final long SECOND = 1_000_000_000;
    /** After so long without video, parts end on time again, so that a sender without a camera gets them too. */
    private static final long MAX_VIDEO_PAUSE_NANOS = 60 * SECOND;
    /** Frames can be held back for seconds, so the clock also triggers the request. The delay keeps the key frame from being too early. */
    private static final long REQUEST_DELAY_NANOS = SECOND / 5;
    /** Video with irregular frame times may never offer a better place. */
    private static final int MAX_SKIPPED_KEY_FRAMES = 3;

    private final boolean sendsVideo;
    private final long durationNanos;
    private long dueNanos;
    private long frameNanos;
    private long videoNanos;
    private int skippedKeyFrames;
    private boolean requested;

    SplitSchedule(boolean sendsVideo, int splitSeconds, long beginNanos) {
        this.sendsVideo = sendsVideo;
        this.durationNanos = splitSeconds * SECOND;
        this.frameNanos = beginNanos;
        this.videoNanos = beginNanos;
    }

    /**
     * Starts the time of a new part.
     *
     * @return when it is due to end
     */
    long begin(long nanos) {
        dueNanos = nanos + durationNanos;
        skippedKeyFrames = 0;
        requested = false;
        return dueNanos;
    }

    /** Takes every frame, before it is written. Returns whether {@code part} ends, and the frame belongs to the next one. */
    boolean splitsAt(Frame frame, MediaWriter part) {
        frameNanos = frame.timeNanos();
        boolean due = frameNanos - dueNanos >= 0 && !part.isEmpty();
        if (frame.kind() == MediaKind.AUDIO) {
            return due && (!sendsVideo || frameNanos - videoNanos >= MAX_VIDEO_PAUSE_NANOS);
        }
        videoNanos = frameNanos;
        if (!frame.isKeyFrame()) {
            return false;
        }
        requested = false;
        return due && (part.canEndVideoAt(frameNanos) || ++skippedKeyFrames > MAX_SKIPPED_KEY_FRAMES);
    }

    /** Whether to request a key frame now, to end {@code part} or to begin its video. At most once until one arrives or the part ends. */
    boolean pollKeyFrameRequest(long nowNanos, MediaWriter part) {
        boolean due = frameNanos - dueNanos >= 0 || nowNanos - dueNanos >= REQUEST_DELAY_NANOS;
        boolean request = !requested && (due || part.lacksPictures());
        requested |= request;
        return request;
    }
}
