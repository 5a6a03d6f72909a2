package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.buffer.PacketBuffer;
import starling.core.frame.Frame;
import starling.core.media.MediaKind;
import starling.core.member.RecordingTerms;

/** What one connection sends while its channel is recorded, and the files that it goes into. Used by the recorder's thread alone. */
final class Archive {
    private static final Logger LOG = LoggerFactory.getLogger(Archive.class);
    private static final long SECOND = 1_000_000_000;
    /** So often a key frame is asked for: players can begin there. */
    private static final long KEY_FRAMES_NANOS = 20 * SECOND;

    private final RecordingPlace place;
    private final RecordingTerms terms;
    private final RecordingClock clock;
    private final ObjectNode begun;
    private final String id;
    private final Stay stay;
    private final TappedFrames frames;
    private final Losses lostPictures;
    private final Losses splitLosses;
    private final SplitSchedule schedule;
    private final FrameMemory memory;
    private final Executor finishing;
    private final ArchiveEnding ending;
    /** So much is written. */
    private long writtenNanos;
    private long keyFrameNanos;
    private boolean wantsKeyFrame;
    private MediaWriter whole;
    private MediaWriter part;
    private int parts;
    /** See {@link MediaWriter#endAt}. */
    private long videoShortMs;
    /** Frames that an unsplit file would have, and no part has. */
    private long framesLostToSplits;
    private boolean failed;

    /**
     * Begins the files.
     *
     * @param begun their metadata
     * @param startNanos the handover, or a whole second
     */
    Archive(NodeRecording recording, RecordingClock clock, ObjectNode begun, TappedFrames frames,
            RecordingMemory memory, Executor finishing, ArchiveEnding ending, Duration videoWait, long startNanos,
            long nowNanos) {
        this.place = recording.place;
        this.terms = recording.recording.order().terms();
        this.clock = clock;
        this.begun = begun;
        this.id = begun.path("connection_id").asText();
        this.stay = Stay.of(begun);
        this.frames = frames;
        this.lostPictures = memory.pictures;
        this.memory = new FrameMemory(memory.frames, id, this::giveWay);
        this.finishing = finishing;
        this.ending = ending;
        this.writtenNanos = nowNanos;
        this.keyFrameNanos = nowNanos;
        this.splitLosses = memory.splits;
        long beginNanos = RecordingClock.timeZero(startNanos, nowNanos);
        this.schedule = new SplitSchedule(frames.video != null, terms.splitSeconds(), videoWait, beginNanos);
        attempt(() -> {
            String name = stay.wholeName();
            place.note(name, begun);
            if (!terms.splitOnly()) {
                whole = writer(name, begun.deepCopy(), beginNanos, terms.expireSeconds());
            }
            if (terms.splitSeconds() > 0) {
                // After a migration the previous node's last part may lie within this second. Hisui would drop it if this one
                // had the same offset. Beside an unsplit file it has to drop it.
                long statedNanos = clock.secondOf(startNanos + (terms.splitOnly() ? SECOND - 1 : 0));
                beginPart(beginNanos, statedNanos, beginNanos);
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    /** What goes wrong here harms no other connection's recording. */
    private void attempt(Work work) {
        if (failed) {
            return;
        }
        try {
            work.run();
        } catch (IOException e) {
            failed = true;
            ArchiveMetadata.about(LOG.atError(), begun).log(
                    "ARCHIVE-FAILED | connection_id={} in {}: what was written is kept, the call goes on: {}", id,
                    place.work(), e.toString());
        } catch (RuntimeException | Error e) {
            failed = true;
            ArchiveMetadata.about(LOG.atError(), begun).setCause(e)
                    .log("ARCHIVE-FAILED | connection_id={}: a defect, please report it; the call goes on", id);
        }
    }

    private MediaWriter writer(String name, ObjectNode json, long beginNanos, int mostSeconds) throws IOException {
        return new MediaWriter(name, json, beginNanos, frames, terms.format(), mostSeconds,
                place.disk().open(place.workMedia(name, terms.format()), StandardOpenOption.CREATE_NEW));
    }

    /**
     * @param beginNanos its time 0: where the one before has ended, as programs put them together end to end
     * @param statedNanos see {@link ArchiveMetadata#start}
     * @param firstNanos when there is something again
     */
    private void beginPart(long beginNanos, long statedNanos, long firstNanos) throws IOException {
        parts++;
        long latestEndNanos = schedule.begin(Math.max(statedNanos, firstNanos));
        String name = stay.partName(parts);
        ObjectNode json = ArchiveMetadata
                .start(begun.deepCopy(), clock.begin(), clock.instant(statedNanos), clock.instant(beginNanos))
                .put("split_index", Stay.index(parts));
        place.note(name, json);
        part = writer(name, json, beginNanos, (int) ((latestEndNanos - beginNanos) / SECOND));
    }

    void onPacket(MediaKind kind, PacketBuffer packet) {
        attempt(() -> {
            if (part != null && kind == MediaKind.VIDEO) {
                part.onVideoPacket();
            }
            frames.onPacket(kind, packet);
            writeFrames(packet.arrivalNanos);
        });
        memory.take(heldBytes());
    }

    void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
        attempt(() -> frames.onClock(kind, ntp, rtp, arrivalNanos));
    }

    /**
     * Writes what has waited long enough.
     *
     * @param nowNanos all that came before has been told
     * @return whether the sender is to be asked for a key frame
     */
    boolean turn(long nowNanos) {
        attempt(() -> {
            writeFrames(nowNanos);
            if (whole != null) {
                whole.flush(nowNanos);
            }
            if (part != null) {
                part.flush(nowNanos);
                wantsKeyFrame |= schedule.pollKeyFrameRequest(nowNanos, part);
            }
            wantsKeyFrame |= frames.pollKeyFrameRequest(nowNanos) || nowNanos - keyFrameNanos >= KEY_FRAMES_NANOS;
        });
        memory.take(heldBytes());
        boolean wanted = wantsKeyFrame;
        if (wanted) {
            wantsKeyFrame = false;
            keyFrameNanos = nowNanos;
        }
        return wanted && frames.video != null;
    }

    /** Whether something could not be written: then nothing more will be. */
    boolean hasFailed() {
        return failed;
    }

    private int heldBytes() {
        return frames.heldBytes() + (whole == null ? 0 : whole.heldBytes()) + (part == null ? 0 : part.heldBytes());
    }

    /** Others need the memory: everything is written at once, and pictures that are not whole are lost if they take much. */
    private void giveWay() {
        attempt(() -> {
            trim();
            if (heldBytes() > FrameMemory.FREE_BYTES) {
                lostPictures.count(frames.giveUp());
                writeFrames(writtenNanos);
                trim();
            }
        });
    }

    private void trim() throws IOException {
        frames.trim();
        if (whole != null) {
            whole.trim();
        }
        if (part != null) {
            part.trim();
        }
    }

    private void writeFrames(long nowNanos) throws IOException {
        writtenNanos = nowNanos;
        for (Frame frame = frames.poll(nowNanos); frame != null; frame = frames.poll(nowNanos)) {
            if (frame.kind() == MediaKind.VIDEO && frame.isKeyFrame()) {
                keyFrameNanos = nowNanos;
            }
            if (whole != null) {
                whole.write(frame);
            }
            if (part != null) {
                writePart(frame);
            }
        }
    }

    private void writePart(Frame frame) throws IOException {
        if (schedule.splitsAt(frame, part)) {
            boolean atVideo = frame.kind() == MediaKind.VIDEO;
            videoShortMs = part.endAt(atVideo ? frame.timeNanos() : part.endNanos(), videoShortMs);
            part.trim();
            EndedFile ended = part.end(frames.stats(framesLostToSplits));
            long endNanos = part.endNanos();
            part = null;
            finishing.execute(() -> ending.part(ended));
            beginPart(endNanos, endNanos, frame.timeNanos());
        }
        if (!part.write(frame) && parts > 1) { // the first part leaves out what an unsplit file does
            framesLostToSplits++;
            splitLosses.count(1);
        }
    }

    /**
     * Nothing more comes.
     *
     * @param moved whether that is because the connection goes on on another node
     * @param handoverNanos where that node's files begin, if that is known
     */
    void end(long nowNanos, boolean moved, OptionalLong handoverNanos) {
        attempt(() -> {
            frames.finish();
            writeFrames(nowNanos);
            if (handoverNanos.isPresent() && whole != null) {
                whole.handOverAt(handoverNanos.getAsLong(), 0);
            }
            if (handoverNanos.isPresent() && part != null) {
                part.handOverAt(handoverNanos.getAsLong(), videoShortMs);
            }
            trim();
        });
        memory.close();
        EndedFile endedPart = part == null ? null : part.end(frames.stats(framesLostToSplits));
        EndedFile endedWhole = whole == null ? null : whole.end(frames.stats(0));
        boolean complete = !failed;
        ArchiveEnding last = ending; // what waits must not hold all of this archive
        finishing.execute(() -> last.over(endedPart, endedWhole, complete, moved));
    }
}
