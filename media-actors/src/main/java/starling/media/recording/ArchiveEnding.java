package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.member.Member;
import starling.core.member.RecordingFormat;
import starling.core.recording.FinishedFile;

/**
 * Finishes the files of one connection and tells of them. Other programs take metadata for the sign that a media file is whole, and the end
 * of the split files for the sign that there are no more. Used by the thread that finishes files.
 */
final class ArchiveEnding {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveEnding.class);

    private final NodeRecording recording;
    private final RecordingPlace place;
    private final RecordingNews news;
    private final Member member;
    private final ObjectNode begun;
    private final String id;
    private final Stay stay;
    private int lastIndex;
    /** Of the file that was finished last. */
    private ObjectNode last;
    /** What the recording's report will say. */
    private ObjectNode entry;
    private boolean failed;
    private boolean movedAway;
    /** A file could not be finished: another process may be able to. */
    private boolean unfinished;

    /**
     * @param begun the metadata of the connection's first file, as they were known when it began
     * @param member null: somebody who was here before this process
     */
    ArchiveEnding(NodeRecording recording, RecordingNews news, ObjectNode begun, Member member) {
        this.recording = recording;
        this.place = recording.place;
        this.news = news;
        this.member = member;
        this.begun = begun;
        this.id = begun.path("connection_id").asText();
        this.stay = Stay.of(begun);
    }

    private interface Work {
        void run() throws IOException;
    }

    private void attempt(Work work) {
        try {
            work.run();
        } catch (IOException | RuntimeException e) {
            failed = true;
            if (!unfinished) {
                news.stranded().incrementAndGet();
            }
            unfinished = true;
            ArchiveMetadata.about(LOG.atError(), begun).log(
                    "ARCHIVE-UNFINISHED | connection_id={} in {}: what was written is there, and finished when a node begins"
                            + " that can write: {}",
                    id, place.work(), e.toString());
        }
    }

    /** A split file is over, and another one has begun. */
    void part(EndedFile part) {
        attempt(() -> {
            finishPart(part);
            place.forget(part.name());
        });
    }

    private void finishPart(EndedFile part) throws IOException {
        Optional<ObjectNode> json = publish(part);
        lastIndex = part.begun().path("split_index").asInt() - (json.isPresent() ? 0 : 1);
        json.ifPresent(each -> tell("split-archive.available", each));
    }

    /** Empty: there was nothing in it. */
    private Optional<ObjectNode> publish(EndedFile file) throws IOException {
        RecordingFormat format = file.format();
        Path media = place.media(file.name(), format);
        Optional<FinishedFile> finished = file.finish(media);
        if (finished.isEmpty()) {
            return Optional.empty();
        }
        last = ArchiveMetadata.finished(file.begun(), recording.begin(), finished.get(), format, media,
                place.metadata(file.name()));
        place.publish(file.name(), withMove(last));
        return Optional.of(last);
    }

    /**
     * Nothing more comes of the connection.
     *
     * @param part the last split file; null: there is none
     * @param whole the file of all; null: there is none
     * @param complete false: not everything could be written
     * @param moved whether it goes on on another node
     */
    void over(@Nullable EndedFile part, @Nullable EndedFile whole, boolean complete, boolean moved) {
        failed |= !complete;
        movedAway = moved;
        if (part != null) {
            attempt(() -> finishPart(part));
        }
        if (lastIndex > 0) {
            attempt(this::endParts);
        }
        if (whole != null) {
            attempt(() -> finishWhole(whole));
        }
        tellFailure();
        recording.ended(entry == null ? begun : entry, failed);
        if (!unfinished) {
            attempt(() -> {
                if (part != null) {
                    place.forget(part.name());
                }
                place.forget(stay.wholeName());
            });
        }
    }

    private void endParts() throws IOException {
        String name = stay.endName();
        ObjectNode json = withStop(begun.deepCopy()).put("split_last_index", Stay.index(lastIndex));
        place.publish(name, ArchiveMetadata.file(json, place.metadata(name)));
        entry = ArchiveMetadata.entry(json, true).put("split_last_index", Stay.index(lastIndex));
        tell("split-archive.end", json);
    }

    private void finishWhole(EndedFile whole) throws IOException {
        Optional<ObjectNode> json = publish(whole);
        if (json.isPresent()) {
            entry = ArchiveMetadata.entry(json.get(), false);
            if (lastIndex > 0) {
                entry.put("split_last_index", Stay.index(lastIndex));
            }
            if (!failed) {
                tell("archive.available", json.get());
            }
        }
    }

    private void tellFailure() {
        if (entry == null && !failed) {
            ArchiveMetadata.about(LOG.atWarn(), begun)
                    .log("ARCHIVE-EMPTY | connection_id={} has sent nothing that could be recorded", id);
            failed = true;
        }
        if (failed) {
            tell("archive.failed", ArchiveMetadata.file(withStop(begun.deepCopy()),
                    place.media(stay.wholeName(), recording.recording.order().terms().format())));
        }
    }

    /** With the end and the statistics of the file that was finished last. */
    private ObjectNode withStop(ObjectNode json) {
        Instant stop = last == null
                ? ArchiveMetadata.moment(json, "start", recording.begin())
                : ArchiveMetadata.moment(last, "stop", recording.begin());
        if (last != null && last.has("stats")) {
            json.set("stats", last.get("stats"));
        }
        return ArchiveMetadata.moment(withMove(json), "stop", recording.begin(), stop);
    }

    /** So that nobody takes the end of these files for that of the connection. */
    private ObjectNode withMove(ObjectNode json) {
        return movedAway ? json.put(ArchiveMetadata.MOVED_AWAY, true) : json;
    }

    private void tell(String type, ObjectNode json) {
        news.tell(recording.recording.channel(), type, json, member);
    }
}
