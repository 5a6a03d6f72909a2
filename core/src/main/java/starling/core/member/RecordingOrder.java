package starling.core.member;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;

/**
 * A channel is to be recorded, on all its nodes. Crosses them as text.
 *
 * @param session is over when the recording is, at the latest
 * @param created when it began, as the node says that was asked for it
 */
public record RecordingOrder(RecordingId id, SessionId session, Instant created, RecordingTerms terms) {
    public RecordingOrder {
        requireNonNull(id, "id");
        requireNonNull(session, "session");
        requireNonNull(created, "created");
        requireNonNull(terms, "terms");
    }

    /** When it ends by itself; empty = with the session. */
    public Optional<Instant> expires() {
        return terms.expireSeconds() == 0
                ? Optional.empty()
                : Optional.of(created.plusSeconds(terms.expireSeconds()));
    }

    /** Whether it has ended by itself at this moment. */
    public boolean isExpired(Instant now) {
        return expires().filter(end -> !end.isAfter(now)).isPresent();
    }

    /** Adds what webhooks, files and answers tell of a recording. */
    public void putInto(ObjectNode json) {
        json.put("recording_id", id.value()).put("session_id", session.value());
        terms.putInto(json);
        json.put("created_at", created.getEpochSecond()).put("expire_time", terms.expireSeconds());
        expires().ifPresent(end -> json.put("expired_at", end.getEpochSecond()));
        json.put("start_timestamp", Notify.timestamp(created));
    }

    /** For other nodes, and for a later process of this one. */
    public String text() {
        ObjectNode json = Json.object().put("recording_id", id.value()).put("session_id", session.value())
                .put("created", created.toString()).put("expire_time", terms.expireSeconds())
                .put("split_duration", terms.splitSeconds()).put("split_only", terms.splitOnly());
        if (terms.format() != RecordingFormat.WEBM) {
            json.put("format", terms.format().text()); // nodes that do not know the member write WebM
        }
        if (terms.compose() != ComposeLayout.NONE) {
            json.put("compose", terms.compose().text());
        }
        terms.metadata().putInto(json, "metadata");
        return Json.write(json);
    }

    /** Empty: this is no {@link #text}. */
    public static Optional<RecordingOrder> parse(String text) {
        Optional<ObjectNode> json = Json.readMembers(text, "metadata"::equals);
        if (json.isEmpty()) {
            return Optional.empty();
        }
        Fields fields = new Fields(json.get());
        try {
            return Optional.of(new RecordingOrder(new RecordingId(fields.text("recording_id").orElse("")),
                    new SessionId(fields.text("session_id").orElse("")),
                    Instant.parse(fields.text("created").orElse("")),
                    new RecordingTerms(fields.number("expire_time", 0, Integer.MAX_VALUE).orElse(0),
                            fields.number("split_duration", 0, Integer.MAX_VALUE).orElse(0),
                            fields.flag("split_only", false), fields.json("metadata"),
                            RecordingFormat.read(fields, "format").orElse(RecordingFormat.WEBM),
                            ComposeLayout.read(fields, "compose").orElse(ComposeLayout.NONE))));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
