package starling.core.recording;

import java.io.IOException;
import java.util.Optional;
import starling.core.media.MediaKind;

/**
 * Puts the encoded frames of one connection into a file. All calls come from one thread, or one after the other.
 *
 * <p>An {@link IOException} comes from the {@link MediaFile}; the disk is full, for example. It costs the frames that were held in memory
 * and no others: the next call cuts off what was written by half. So {@link #finish} makes a good file of the rest even then, if the disk
 * has a few KB left.
 */
public interface Muxer {
    /** Opus, as it came in RTP. Before its first frame, in the middle of the file if need be. */
    void addAudio() throws IOException;

    /** Before its first frame: when the first key frame has come, however late. */
    void addVideo(VideoTrack track) throws IOException;

    /**
     * Takes a frame. Those of a track come in decode order; the two tracks may be up to a second apart. Audio goes through an
     * {@link AudioTimeline}.
     *
     * @param timeMs the presentation time since the file's begin; it steps back for a B-frame
     * @param keyFrame of no meaning for audio
     * @param b the whole frame; copied
     */
    void write(MediaKind kind, long timeMs, boolean keyFrame, byte[] b, int off, int len) throws IOException;

    /**
     * Prepares the file for another one that continues it: fills the audio with silence until about that time. No frames may follow.
     *
     * @return the file's exact duration, for {@link #finish}. It includes every frame, and the next file begins there
     */
    long endAt(long timeMs) throws IOException;

    /** Whether {@link #endVideoAt} would come close to this time. The file must have video. */
    default boolean canEndVideoAt(long timeMs) {
        return true;
    }

    /**
     * Makes the video track last until that time, as far as possible, for programs that join tracks end to end. Call it after
     * {@link #endAt}, if the file has video.
     *
     * @param durationMs the file's duration
     * @return where such a program takes the track to end
     */
    default long endVideoAt(long timeMs, long durationMs) {
        return durationMs;
    }

    /**
     * Writes what is held in memory. The muxer does so by itself after two seconds of frames at most; the caller has to when none have come for
     * that long. Audio that comes afterwards and is older than the written video may be dropped.
     */
    void flush() throws IOException;

    /** Like {@link #flush}, but may keep the last video frame and what follows it, so that {@link #endVideoAt} can still shift it. */
    default void flushBeforeLastVideoFrame() throws IOException {
        flush();
    }

    /** Memory that is taken at present, by frames that are held and for those that will be. */
    int heldBytes();

    /** Keeps no memory but for frames that are held. */
    void trim();

    /**
     * Completes the file. The last call, except that it may be repeated after an exception.
     *
     * @param durationMs from the file's begin to its end
     * @return empty if there is no frame in the file, which is of no use then
     */
    Optional<FinishedFile> finish(long durationMs) throws IOException;
}
