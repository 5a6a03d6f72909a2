package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import starling.core.frame.Frame;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.RecordingFormat;
import starling.core.mp4.Mp4Muxer;
import starling.core.recording.FinishedFile;
import starling.core.recording.Muxer;
import starling.core.recording.VideoTrack;
import starling.core.webm.WebmMuxer;

/** Writes one media file: all that a connection sends, or what it sends for a while. */
final class MediaWriter implements EndedFile {
    private static final long MILLI = 1_000_000;
    private static final long RECENT_NANOS = 250 * MILLI;
    private static final long FLUSH_NANOS = 2_000 * MILLI - RECENT_NANOS;
    /** A file that lasts this much longer than its handover was not ended by that migration. */
    private static final long MAX_UNSTATED_NANOS = 1_000 * MILLI;

    private final String name;
    private final ObjectNode begun;
    private final long beginNanos;
    private final Codec video;
    private final boolean sendsAudio;
    private final RecordingFormat format;
    private final WorkFile file;
    private final Muxer muxer;
    private boolean hasAudio;
    private boolean hasVideo;
    private boolean lacksPictures;
    private boolean receivedVideoPacket;
    private long firstVideoNanos;
    private long lastNanos;
    private long flushedNanos;
    private boolean wroteVideo;
    private long videoWrittenNanos;
    /** Limits the duration in the metadata. Hisui drops a file that begins in an earlier second than the one before it ends. */
    private long maxStatedMs = Long.MAX_VALUE;

    /**
     * @param begun its metadata so far
     * @param beginNanos its time 0
     * @param source tells which tracks the connection has
     * @param mostSeconds so long it gets; 0: nobody knows
     */
    MediaWriter(String name, ObjectNode begun, long beginNanos, TappedFrames source, RecordingFormat format,
            int mostSeconds,
            WorkFile file) {
        this.name = name;
        this.begun = begun;
        this.beginNanos = beginNanos;
        this.lastNanos = beginNanos;
        this.flushedNanos = beginNanos;
        this.videoWrittenNanos = beginNanos;
        this.video = source.video;
        this.sendsAudio = source.hasAudio();
        this.file = file;
        this.format = format;
        this.muxer = switch (format) {
            case WEBM -> new WebmMuxer(file, UUID.randomUUID());
            case MP4 -> new Mp4Muxer(file, mostSeconds);
        };
    }

    /** Returns false for frames that it leaves out: video before the first key frame, and the leading frames of an open GOP. */
    boolean write(Frame frame) throws IOException {
        if (frame.kind() == MediaKind.VIDEO && !hasVideo) {
            lacksPictures = !frame.isKeyFrame();
            if (lacksPictures) {
                return false;
            }
            muxer.addVideo(VideoTrack.of(video, frame.width(), frame.height(), frame.bytes(), frame.offset(),
                    frame.length()));
            hasVideo = true;
            firstVideoNanos = frame.presentationNanos();
        } else if (frame.kind() == MediaKind.VIDEO && frame.presentationNanos() < firstVideoNanos) {
            return false;
        }
        if (sendsAudio && !hasAudio) {
            muxer.addAudio(); // also if the sender begins muted: silence cannot be inserted before written video
            hasAudio = true;
        }
        lastNanos = Math.max(lastNanos, frame.timeNanos());
        muxer.write(frame.kind(), millis(frame.presentationNanos()), frame.isKeyFrame(), frame.bytes(), frame.offset(),
                frame.length());
        wroteVideo |= frame.kind() == MediaKind.VIDEO;
        return true;
    }

    boolean isEmpty() {
        return !hasAudio && !hasVideo;
    }

    void onVideoPacket() {
        receivedVideoPacket = true;
    }

    /** Also true for video that cannot be decoded yet. */
    boolean receivedVideo() {
        return hasVideo || receivedVideoPacket;
    }

    /** Whether pictures come, but not the key frame that they would begin with. */
    boolean lacksPictures() {
        return lacksPictures;
    }

    /** From time to time, also when nothing comes, so that a crash loses little. A recent video frame is kept for {@link #endAt}. */
    void flush(long nowNanos) throws IOException {
        if (wroteVideo) {
            wroteVideo = false;
            videoWrittenNanos = nowNanos;
        }
        if (nowNanos - flushedNanos >= FLUSH_NANOS) {
            flushedNanos = nowNanos;
            if (nowNanos - videoWrittenNanos < RECENT_NANOS) {
                muxer.flushBeforeLastVideoFrame();
            } else {
                muxer.flush();
            }
        }
    }

    /** Memory that is taken by what is not written yet. */
    int heldBytes() {
        return muxer.heldBytes();
    }

    /** Writes everything, and keeps no memory for more. */
    void trim() throws IOException {
        muxer.flush();
        muxer.trim();
    }

    /** When its last frame was captured or, after {@link #endAt}, when the file ends. */
    long endNanos() {
        return lastNanos;
    }

    /** Whether the file has video that can last until then. */
    boolean canEndVideoAt(long nanos) {
        return hasVideo && muxer.canEndVideoAt(millis(nanos));
    }

    /**
     * Ends both tracks together, at about that time, because another file continues this one.
     *
     * @param videoShortMs how much shorter than their files the video tracks of the earlier parts are, in total
     * @return the same including this file
     */
    long endAt(long nanos, long videoShortMs) throws IOException {
        long durationMs = muxer.endAt(millis(nanos));
        lastNanos = beginNanos + durationMs * MILLI;
        long wantedMs = durationMs + videoShortMs;
        return hasVideo ? wantedMs - muxer.endVideoAt(wantedMs, durationMs) : videoShortMs;
    }

    /** Ends the file where the next node's first file begins. See {@link #endAt}. */
    void handOverAt(long nanos, long videoShortMs) throws IOException {
        if (!isEmpty()) {
            endAt(nanos, videoShortMs);
            if (lastNanos - nanos < MAX_UNSTATED_NANOS) {
                maxStatedMs = millis(nanos);
            }
        }
    }

    private long millis(long nanos) {
        return Math.max(0, (nanos - beginNanos) / MILLI);
    }

    /** Nothing more comes: from now on it belongs to the thread that finishes files. */
    EndedFile end(ObjectNode stats) {
        begun.set("stats", stats);
        muxer.trim();
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public RecordingFormat format() {
        return format;
    }

    @Override
    public ObjectNode begun() {
        return begun;
    }

    @Override
    public Optional<FinishedFile> finish(Path target) throws IOException {
        return file.finish(() -> muxer.finish(millis(lastNanos)), target)
                .map(finished -> new FinishedFile(finished.sizeBytes(), Math.min(finished.durationMs(), maxStatedMs)));
    }
}
