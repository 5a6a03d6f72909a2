package starling.media.members;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;

/**
 * A channel's session, on one node or on several; crosses nodes.
 *
 * @param created when it began
 * @param connections established now
 * @param total connections established since then
 * @param peak most of them at one time; of several nodes, the sum of each one's
 * @param metadata the application's own, JSON text; empty = nothing
 * @param spotlight whether its members have it
 * @param recording the id of the recording that one node runs, or "" for none; empty if an older node does not say, and for several nodes
 */
public record ListedSession(ChannelId channel, SessionId session, Instant created, int connections, int total,
        int peak, String metadata, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean spotlight,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> recording) {
    public ListedSession {
        requireNonNull(channel, "channel");
        requireNonNull(session, "session");
        requireNonNull(created, "created");
        metadata = metadata == null ? "" : metadata;
        recording = recording == null ? Optional.empty() : recording;
    }

    public ListedSession(ChannelId channel, SessionId session, Instant created, int connections, int total, int peak,
            String metadata, boolean spotlight) {
        this(channel, session, created, connections, total, peak, metadata, spotlight, Optional.empty());
    }

    public boolean mayRun(RecordingId id) {
        return recording.map(id.value()::equals).orElse(true);
    }

    /** The same session with what another node has of it. */
    public ListedSession with(ListedSession other) {
        return new ListedSession(channel, session, created.isBefore(other.created) ? created : other.created,
                connections + other.connections, total + other.total, peak + other.peak,
                metadata.isEmpty() ? other.metadata : metadata, spotlight || other.spotlight);
    }
}
