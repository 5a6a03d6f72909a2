package starling.core.webm;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import starling.core.media.MediaKind;
import starling.core.recording.AudioTimeline;
import starling.core.recording.FileTail;
import starling.core.recording.FinishedFile;
import starling.core.recording.MediaFile;
import starling.core.recording.Muxer;
import starling.core.recording.VideoTrack;

/**
 * Writes WebM (RFC 9559) as WebRTC SFU Sora does, whose composition program reads nothing else: VP8, VP9, AV1, Opus, and H.264 as NAL
 * units behind start codes, with the parameter sets before each key frame. If the process dies, {@link WebmRepair} makes a whole file of
 * what was written.
 *
 * <p>Frames are held for up to two seconds, until a cluster can be written at once with all of them in the order of their time. What comes
 * too late for that gets the earliest time there still is.
 */
public final class WebmMuxer implements Muxer {
    private static final int HELD_MS = 2_000;
    private static final int TRACKS_APART_MS = 1_000;
    /** One frame of Hisui's output. */
    private static final int VIDEO_END_TOLERANCE_MS = 40;
    /** A second at 64 Mbit/s; beyond it the tracks' order matters less than memory. */
    private static final int MAX_HELD_BYTES = 8 << 20;

    private final MediaFile file;
    private final FileTail tail;
    private final TrackEntries tracks = new TrackEntries();
    private final FileHeader header;
    private final HeldBlocks held = new HeldBlocks();
    private final Cues cues = new Cues();
    private final LastVideoFrame lastVideo = new LastVideoFrame();
    /** By track number. */
    private final long[] lastMs = {0, -1, -1};
    private final AudioTimeline audio = new AudioTimeline() {
        @Override
        protected long endTicks() {
            return audioEndTicks;
        }

        @Override
        protected void append(int ticks, byte[] b, int off, int len) throws IOException {
            held.insert(TrackEntries.AUDIO, nextTurnMs(TrackEntries.AUDIO, audioEndTicks / TICKS_PER_MS), 0, true, b,
                    off, len);
            audioEndTicks += ticks;
            writeDueClusters();
        }
    };
    private long audioEndTicks;
    /** The latest presentation time of a video frame. */
    private long newestVideoMs;
    private long newestMs;
    private long writtenMs;

    /** @param id of the file, unlike that of any other */
    public WebmMuxer(MediaFile file, UUID id) {
        this.file = file;
        this.tail = new FileTail(file);
        this.header = FileHeader.of(id, tracks);
    }

    @Override
    public void addAudio() throws IOException {
        tracks.addAudio();
        audioEndTicks = Math.max(audioEndTicks, writtenMs * AudioTimeline.TICKS_PER_MS);
        writeHeader();
    }

    @Override
    public void addVideo(VideoTrack track) throws IOException {
        tracks.addVideo(track);
        writeHeader();
    }

    @Override
    public void write(MediaKind kind, long timeMs, boolean keyFrame, byte[] b, int off, int len) throws IOException {
        if (!tracks.has(kind)) {
            throw new IllegalStateException(kind + " was not added");
        }
        if (kind == MediaKind.AUDIO) {
            audio.write(timeMs, b, off, len);
            return;
        }
        fillWithSilence(timeMs - TRACKS_APART_MS);
        long turnMs = nextTurnMs(TrackEntries.VIDEO, timeMs);
        boolean bFrame = !keyFrame && timeMs < newestVideoMs;
        newestVideoMs = Math.max(newestVideoMs, timeMs);
        lastVideo.add(turnMs, bFrame);
        held.insert(TrackEntries.VIDEO, turnMs, bFrame ? (int) Math.max(timeMs - turnMs, Short.MIN_VALUE) : 0, keyFrame,
                b, off, len);
        writeDueClusters();
    }

    /** Blocks are stored in the order of this time. It is their timestamp too, except for B-frames. */
    private long nextTurnMs(int track, long timeMs) {
        lastMs[track] = Math.max(timeMs, Math.max(writtenMs, lastMs[track] + 1));
        newestMs = Math.max(newestMs, lastMs[track]);
        return lastMs[track];
    }

    private void writeDueClusters() throws IOException {
        while (isClusterDue()) {
            writeCluster(settled());
        }
    }

    private void fillWithSilence(long untilMs) throws IOException {
        if (tracks.has(MediaKind.AUDIO)) {
            audio.fillUntil(untilMs);
        }
    }

    @Override
    public long endAt(long timeMs) throws IOException {
        if (!tracks.has(MediaKind.AUDIO)) {
            return Math.max(timeMs, lastMs[TrackEntries.VIDEO] + 1);
        }
        audio.fillUntil(timeMs, lastMs[TrackEntries.VIDEO]);
        return audio.endMs();
    }

    @Override
    public boolean canEndVideoAt(long timeMs) {
        return lastVideo.isReordered()
                || Math.abs(lastVideo.trackEndMs(bestLastVideoMs(timeMs, timeMs)) - timeMs) <= VIDEO_END_TOLERANCE_MS;
    }

    @Override
    public long endVideoAt(long timeMs, long durationMs) {
        if (lastVideo.isReordered()) {
            return timeMs;
        }
        long bestMs = bestLastVideoMs(timeMs, durationMs);
        if (bestMs != lastMs[TrackEntries.VIDEO]) {
            held.move(held.last(TrackEntries.VIDEO), bestMs);
            lastMs[TrackEntries.VIDEO] = bestMs;
            newestVideoMs = bestMs;
        }
        return lastVideo.trackEndMs(bestMs);
    }

    /** A frame that is already written keeps its time. */
    private long bestLastVideoMs(long trackEndMs, long durationMs) {
        return held.last(TrackEntries.VIDEO) < 0
                ? lastMs[TrackEntries.VIDEO]
                : lastVideo.bestTimeMs(trackEndMs, writtenMs, durationMs - 1);
    }

    @Override
    public void flush() throws IOException {
        if (held.count() > 0) {
            fillWithSilence(newestVideoMs); // it cannot be inserted before written video later
        }
        while (held.count() > 0) {
            writeCluster(held.count());
        }
    }

    @Override
    public void flushBeforeLastVideoFrame() throws IOException {
        if (held.last(TrackEntries.VIDEO) < 0) {
            flush();
            return;
        }
        fillWithSilence(newestVideoMs);
        while (held.last(TrackEntries.VIDEO) > 0) {
            writeCluster(held.last(TrackEntries.VIDEO));
        }
    }

    @Override
    public int heldBytes() {
        return held.heldBytes();
    }

    @Override
    public void trim() {
        held.trim();
    }

    @Override
    public Optional<FinishedFile> finish(long durationMs) throws IOException {
        flush();
        try {
            if (tail.size() > FileHeader.LENGTH) {
                fillWithSilence(durationMs);
                flush();
            }
        } catch (IOException full) {
            // The file is as good without the last silence, and may need no more room to be finished.
        }
        return FileEnd.write(file, header, cues, tail.size(), Math.max(durationMs, Math.max(writtenMs, audio.endMs())));
    }

    private boolean isClusterDue() {
        if (held.count() == 0) {
            return false;
        }
        boolean old = newestMs - held.timeMs(0) >= HELD_MS;
        return old || held.bytes(settled()) > HeldBlocks.MAX_CLUSTER_BYTES;
    }

    /** Blocks that nothing comes before any more. */
    private int settled() {
        int blocks = held.count();
        boolean both = tracks.has(MediaKind.AUDIO) && tracks.has(MediaKind.VIDEO);
        if (!both || held.bytes(blocks) > MAX_HELD_BYTES) {
            return blocks;
        }
        while (blocks > 0 && held.timeMs(blocks - 1) > newestMs - TRACKS_APART_MS) {
            blocks--;
        }
        return blocks;
    }

    private void writeCluster(int most) throws IOException {
        int blocks = held.clusterBlocks(most);
        long begin = tail.size();
        try {
            append(held.array(), held.toCluster(blocks));
        } catch (IOException e) {
            held.remove(held.count());
            audioEndTicks = Math.min(audioEndTicks, writtenMs * AudioTimeline.TICKS_PER_MS); // silence replaces what is lost
            lastMs[TrackEntries.AUDIO] = Math.min(lastMs[TrackEntries.AUDIO], writtenMs);
            throw e;
        }
        cues.cluster(begin, held.timeMs(0), held.track(0), held.isKeyFrame(0));
        writtenMs = held.timeMs(blocks - 1);
        held.remove(blocks);
    }

    private void writeHeader() throws IOException {
        header.describe(tracks);
        if (tail.size() == 0) {
            append(header.bytes(), FileHeader.LENGTH);
        } else {
            file.overwrite(0, header.bytes(), 0, FileHeader.LENGTH);
        }
    }

    private void append(byte[] b, int len) throws IOException {
        tail.write(b, 0, len);
        tail.complete();
    }
}
