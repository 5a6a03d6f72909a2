package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.StandardOpenOption;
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
    /** So long a file goes on after its time, until a key frame comes with which the next one can begin. */
    private static final long SPLIT_WAIT_NANOS = 2 * SECOND;

    private final RecordingPlace place;
    private final RecordingTerms terms;
    private final RecordingClock clock;
    private final ObjectNode begun;
    private final String id;
    private final Stay stay;
    private final TappedFrames frames;
    private final Losses lostPictures;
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
    /** When the present part's time is over. */
    private long partEndNanos;
    /** Whether the sender was asked for the key frame that this part lacks, or the next one. */
    private boolean partAsked;
    private boolean failed;

    /**
     * Begins the files.
     *
     * @param begun their metadata
     */
    Archive(NodeRecording recording, RecordingClock clock, ObjectNode begun, TappedFrames frames,
            RecordingMemory memory, Executor finishing, ArchiveEnding ending, long nowNanos) {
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
        long beginNanos = clock.secondOf(nowNanos);
        attempt(() -> {
            String name = stay.wholeName();
            place.note(name, begun);
            if (!terms.splitOnly()) {
                whole = writer(name, begun.deepCopy(), beginNanos, terms.expireSeconds());
            }
            if (terms.splitSeconds() > 0) {
                beginPart(beginNanos, beginNanos);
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
     * @param firstNanos when there is something again
     */
    private void beginPart(long beginNanos, long firstNanos) throws IOException {
        parts++;
        partEndNanos = firstNanos + terms.splitSeconds() * SECOND;
        partAsked = false;
        String name = stay.partName(parts);
        ObjectNode json = ArchiveMetadata.moment(begun.deepCopy(), "start", clock.begin(), clock.instant(beginNanos))
                .put("split_index", Stay.index(parts));
        place.note(name, json);
        part = writer(name, json, beginNanos, (int) ((partEndNanos - beginNanos) / SECOND));
    }

    void onPacket(MediaKind kind, PacketBuffer packet) {
        attempt(() -> {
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
        long overNanos = frame.timeNanos() - partEndNanos;
        boolean begins = frames.video == null || frame.kind() == MediaKind.VIDEO && frame.isKeyFrame();
        if (overNanos >= (begins ? 0 : SPLIT_WAIT_NANOS) && !part.isEmpty()) {
            part.trim();
            EndedFile ended = part.end(frames.stats());
            long endNanos = part.endNanos();
            part = null;
            finishing.execute(() -> ending.part(ended));
            beginPart(endNanos, frame.timeNanos());
            overNanos = -1;
        }
        part.write(frame);
        if (!partAsked && (overNanos >= 0 || part.lacksPictures())) {
            partAsked = true;
            wantsKeyFrame = true;
        }
    }

    /**
     * Nothing more comes.
     *
     * @param moved whether that is because the connection goes on on another node
     */
    void end(long nowNanos, boolean moved) {
        attempt(() -> {
            frames.finish();
            writeFrames(nowNanos);
            trim();
        });
        memory.close();
        EndedFile endedPart = part == null ? null : part.end(frames.stats());
        EndedFile endedWhole = whole == null ? null : whole.end(frames.stats());
        boolean complete = !failed;
        ArchiveEnding last = ending; // what waits must not hold all of this archive
        finishing.execute(() -> last.over(endedPart, endedWhole, complete, moved));
    }
}
