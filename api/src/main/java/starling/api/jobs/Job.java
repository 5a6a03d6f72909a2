package starling.api.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import starling.api.child.StreamUrl;
import starling.core.member.ComposeLayout;
import starling.core.member.Notify;

/**
 * A job with its parameters and its outcome. The API, the journal and other nodes share this one JSON form, so fields of a later version
 * survive.
 *
 * @param json is never changed
 */
@NullMarked
public record Job(ObjectNode json) {
    public static final String COMPOSE = "compose";
    public static final List<String> TYPES = List.of(COMPOSE, "hls", "restream", "ingest");
    static final String STREAM_URL = "stream_url";
    static final String ACCESS_TOKEN = "access_token";
    /** How often the node has died during this attempt. */
    static final String CRASHES = "crashes";
    private static final List<String> OUTCOME = List.of("started_timestamp", "ended_timestamp", "error", "missing",
            "file_path", "size", "duration", "playlist", CRASHES);

    public enum State {
        QUEUED, RUNNING, SUCCEEDED, FAILED, CANCELED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Job create(String id, ObjectNode parameters, Instant now) {
        return new Job(parameters.deepCopy().put("job_id", id).put("attempt", 1).put("state", State.QUEUED.text())
                .put("created_timestamp", Notify.timestamp(now)));
    }

    /** Empty if the field is absent. */
    String text(String field) {
        return json.path(field).asText();
    }

    String id() {
        return text("job_id");
    }

    /** Empty while it waits for a node that runs jobs. */
    String node() {
        return text("node_name");
    }

    int attempt() {
        return json.path("attempt").asInt();
    }

    boolean isComposition() {
        return text("type").equals(COMPOSE);
    }

    boolean isAudioOnly() {
        return text("layout").equals(ComposeLayout.AUDIO.text());
    }

    boolean is(State state) {
        return text("state").equals(state.text());
    }

    boolean hasEnded() {
        return !is(State.QUEUED) && !is(State.RUNNING);
    }

    Job with(Consumer<ObjectNode> edit) {
        ObjectNode copy = json.deepCopy();
        edit.accept(copy);
        return new Job(copy);
    }

    Job with(State state) {
        return with(copy -> copy.put("state", state.text()));
    }

    Job nextAttempt() {
        return with(State.QUEUED).with(copy -> copy.put("attempt", attempt() + 1).remove(OUTCOME));
    }

    /** Without secrets. */
    ObjectNode shown() {
        ObjectNode shown = json.deepCopy().remove(List.of(ACCESS_TOKEN, CRASHES));
        return json.has(STREAM_URL) ? shown.put(STREAM_URL, streamUrl().toString()) : shown;
    }

    StreamUrl streamUrl() {
        return StreamUrl.parse(text(STREAM_URL),
                text("type").equals("ingest") ? StreamUrl.SOURCES : StreamUrl.DESTINATIONS,
                message -> JobException.invalid(STREAM_URL + ": " + message));
    }

    @Override
    public String toString() {
        return shown().toString();
    }
}
