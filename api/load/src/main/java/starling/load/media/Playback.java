package starling.load.media;

/**
 * When one received track without simulcast could be played, and how long it paused. Sound goes on with any packet; a picture of which one is missing stands
 * until that has come, or a key frame. Belongs to one media loop.
 * <p>
 * Its times are those in which the loop was listening: the clock without this tool's own pauses.
 */
final class Playback {
    /** What was played so shortly ago is playing. */
    private static final long PLAYING_NANOS = 1_000_000_000L;

    private boolean begun;
    private int highest;
    /** The first number of the latest key frame, and how many are missing since. */
    private int keyNumber;
    private int missing;
    private boolean inKeyFrame;
    private long playedNanos;
    private long longestNanos;
    /** It did not play when the watch began: its sender may be gone. */
    private boolean wasSilent;

    void onSound(long nowNanos) {
        play(nowNanos);
    }

    /** @param number in the stamp; no duplicate */
    void onPicture(int number, boolean keyFrame, long nowNanos) {
        if (keyFrame && (!inKeyFrame || number != highest + 1) && (!begun || number > highest)) {
            keyNumber = number;
            missing = 0;
        } else if (!begun || number < keyNumber) {
            return;
        } else {
            missing += number > highest ? number - highest - 1 : -1;
        }
        if (number >= highest) {
            highest = number;
            inKeyFrame = keyFrame;
        }
        if (missing == 0) {
            play(nowNanos);
        }
    }

    private void play(long nowNanos) {
        longestNanos = begun ? Math.max(longestNanos, nowNanos - playedNanos) : 0;
        playedNanos = nowNanos;
        begun = true;
        wasSilent = false;
    }

    /** For how long it has not been played; 0 if it never was. */
    long pausedNanos(long nowNanos) {
        return begun ? nowNanos - playedNanos : 0;
    }

    boolean isPlaying(long nowNanos) {
        return begun && nowNanos - playedNanos < PLAYING_NANOS;
    }

    /** Pauses that are over count no more. */
    void watch(long nowNanos) {
        longestNanos = 0;
        wasSilent = !isPlaying(nowNanos);
    }

    /** The track may be replaced by one with another SSRC, so its pause counts only if it plays again. */
    void mayEnd() {
        wasSilent = true;
    }

    /** The longest pause since {@link #watch}, one that still lasts included; -1 if it has not played since before that. */
    long longestPauseNanos(long nowNanos) {
        return !begun || wasSilent ? -1 : Math.max(longestNanos, nowNanos - playedNanos);
    }
}
