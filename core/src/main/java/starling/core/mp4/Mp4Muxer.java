package starling.core.mp4;

import java.io.IOException;
import java.util.Optional;
import starling.core.codec.DecoderSetup;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.AudioTimeline;
import starling.core.recording.FinishedFile;
import starling.core.recording.Muxer;
import starling.core.recording.UnfinishedFile;
import starling.core.recording.VideoTrack;

/**
 * Writes MP4 (ISO/IEC 14496-12): fragments of a second while it grows, a plain file with one moov in the end. If the process dies,
 * {@link Mp4Repair} does the same with what was written.
 *
 * <p>A track has no gaps. A picture stays until the next one. Key frames of H.264 and H.265 keep their parameter sets,
 * for players that look at the first sample entry only.
 */
public final class Mp4Muxer implements Muxer {
    private static final int FRAGMENT_MS = 1_000;
    private static final int TRACKS_APART_MS = 1_000;
    /** The moov takes about 600 bytes a second with 30 pictures, and 1,000 with 60. */
    private static final int MOOV_BYTES_A_SECOND = 1_000;
    private static final int LEAST_MOOV_BYTES = 8 << 10;
    private static final int MOST_MOOV_BYTES = 512 << 10;

    private final UnfinishedFile file;
    private final Fragments fragments;
    private final AudioTimeline audio = new AudioTimeline() {
        @Override
        protected long endTicks() {
            return fragments.audioEndTicks();
        }

        @Override
        protected void append(int ticks, byte[] b, int off, int len) throws IOException {
            fragments.audio.append(b, off, len);
            fragments.audio.complete(endTicks(), 0, ticks, true);
            fragments.flushIfFull();
        }
    };
    private Optional<Codec> video = Optional.empty();
    private boolean hasAudio;
    /** The decode time of the last video frame, and the latest presentation time so far. */
    private long pictureMs = -1;
    private long newestPictureMs;
    /** Of the frame with which the fragment began. */
    private long fragmentMs;

    /** @param mostSeconds so long the file gets, 0 if nobody knows: tells how much room is kept for the moov in front */
    public Mp4Muxer(UnfinishedFile file, int mostSeconds) {
        long needed = LEAST_MOOV_BYTES + (long) mostSeconds * MOOV_BYTES_A_SECOND;
        this.file = file;
        this.fragments = new Fragments(file,
                mostSeconds == 0 ? MOST_MOOV_BYTES : (int) Math.min(needed, MOST_MOOV_BYTES));
    }

    @Override
    public void addAudio() {
        hasAudio = true;
    }

    @Override
    public void addVideo(VideoTrack track) {
        video = Optional.of(track.codec());
    }

    @Override
    public void write(MediaKind kind, long timeMs, boolean keyFrame, byte[] b, int off, int len) throws IOException {
        if (kind == MediaKind.AUDIO ? !hasAudio : video.isEmpty()) {
            throw new IllegalStateException(kind + " was not added");
        }
        fragmentMs = fragments.isEmpty() ? timeMs : fragmentMs;
        if (kind == MediaKind.AUDIO) {
            audio.write(timeMs, b, off, len);
        } else {
            fillWithSilence(timeMs - TRACKS_APART_MS); // beside the pictures of its time, where players look for it
            writePicture(video.orElseThrow(), timeMs, keyFrame, b, off, len);
        }
        if (timeMs - fragmentMs >= FRAGMENT_MS) {
            flush();
        }
    }

    private void fillWithSilence(long untilMs) throws IOException {
        if (hasAudio) {
            audio.fillUntil(untilMs);
        }
    }

    /** Pictures before the first key frame that a decoder can be set up for are left out. */
    private void writePicture(Codec codec, long timeMs, boolean keyFrame, byte[] b, int off, int len)
            throws IOException {
        Optional<DecoderSetup> setup = keyFrame ? DecoderSetup.of(codec, b, off, len) : Optional.empty();
        if (setup.isPresent()) {
            fragments.describeVideo(SampleEntries.video(codec, setup.get()));
        } else if (!fragments.hasPictures()) {
            return;
        }
        if (codec == Codec.H264 || codec == Codec.H265) {
            fragments.video.appendUnits(b, off, len);
        } else {
            fragments.video.append(b, off, len);
        }
        pictureMs = Math.max(timeMs, pictureMs + 1);
        long offsetMs = !keyFrame && timeMs < newestPictureMs ? timeMs - pictureMs : 0;
        newestPictureMs = Math.max(newestPictureMs, timeMs);
        fragments.video.complete(Track.VIDEO.ticks(pictureMs), (int) Track.VIDEO.ticks(offsetMs), 1, keyFrame);
        fragments.flushIfFull();
    }

    @Override
    public long endAt(long timeMs) throws IOException {
        if (!hasAudio) {
            return Math.max(timeMs, pictureMs + 1);
        }
        audio.fillUntil(timeMs, pictureMs);
        return audio.endMs();
    }

    @Override
    public void flush() throws IOException {
        fragments.flush();
    }

    @Override
    public int heldBytes() {
        return fragments.heldBytes();
    }

    @Override
    public void trim() {
        fragments.video.trim();
        fragments.audio.trim();
    }

    @Override
    public Optional<FinishedFile> finish(long durationMs) throws IOException {
        flush();
        if (fragments.hasPictures() || fragments.audioEndTicks() > 0) {
            endWithSilence(durationMs);
        }
        return PlainEnd.write(file, fragments.first, durationMs);
    }

    private void endWithSilence(long durationMs) {
        try {
            fillWithSilence(durationMs);
            flush();
        } catch (IOException full) {
            // The file is as good without it, and may need no more room to be finished.
        }
    }
}
