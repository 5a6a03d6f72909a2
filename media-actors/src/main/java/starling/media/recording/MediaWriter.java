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
    private static final long FLUSH_NANOS = 2_000 * MILLI;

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
    private long firstVideoNanos;
    private long lastNanos;
    private long flushedNanos;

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
        this.video = source.video;
        this.sendsAudio = source.hasAudio();
        this.file = file;
        this.format = format;
        this.muxer = switch (format) {
            case WEBM -> new WebmMuxer(file, UUID.randomUUID());
            case MP4 -> new Mp4Muxer(file, mostSeconds);
        };
    }

    /** Leaves out video before the first key frame, and the frames of an open GOP that are shown before it. */
    void write(Frame frame) throws IOException {
        if (frame.kind() == MediaKind.VIDEO && !hasVideo) {
            lacksPictures = !frame.isKeyFrame();
            if (lacksPictures) {
                return;
            }
            muxer.addVideo(VideoTrack.of(video, frame.width(), frame.height(), frame.bytes(), frame.offset(),
                    frame.length()));
            hasVideo = true;
            firstVideoNanos = frame.presentationNanos();
        } else if (frame.kind() == MediaKind.VIDEO && frame.presentationNanos() < firstVideoNanos) {
            return;
        }
        if (sendsAudio && !hasAudio) {
            muxer.addAudio(); // also if the sender begins muted: silence cannot be inserted before written video
            hasAudio = true;
        }
        lastNanos = Math.max(lastNanos, frame.timeNanos());
        long millis = Math.max(0, (frame.presentationNanos() - beginNanos) / MILLI);
        muxer.write(frame.kind(), millis, frame.isKeyFrame(), frame.bytes(), frame.offset(), frame.length());
    }

    boolean isEmpty() {
        return !hasAudio && !hasVideo;
    }

    /** Whether pictures come, but not the key frame that they would begin with. */
    boolean lacksPictures() {
        return lacksPictures;
    }

    /** From time to time, also when nothing comes: a process that dies loses no more than this. */
    void flush(long nowNanos) throws IOException {
        if (nowNanos - flushedNanos >= FLUSH_NANOS) {
            flushedNanos = nowNanos;
            muxer.flush();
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

    /** When its last frame was captured or, if that is later, its audio is over. */
    long endNanos() {
        return Math.max(lastNanos, beginNanos + muxer.soundEndMs() * MILLI);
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
        return file.finish(() -> muxer.finish((lastNanos - beginNanos) / MILLI), target);
    }
}
