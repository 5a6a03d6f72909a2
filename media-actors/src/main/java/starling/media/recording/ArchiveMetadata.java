package starling.media.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.spi.LoggingEventBuilder;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.member.RecordingFormat;
import starling.core.recording.FinishedFile;
import starling.core.sdp.CodecFormat;
import starling.media.channel.Recording;

/** What is written and told of one connection's part of a recording. Whoever reads it knows these names from WebRTC SFU Sora. */
final class ArchiveMetadata {
    /** Of whom it is, in files only. */
    static final String NAME = "name";
    /** The connection goes on in other files; only if it does. */
    static final String MOVED_AWAY = "moved_away";
    /** What of the connection has no place in its files; only if there is something. */
    static final String WARNING = "warning";

    private static final List<String> PERSON = List.of("label", "node_name", "client_id", "bundle_id", "connection_id",
            NAME, Stay.MOVES, MOVED_AWAY);
    private static final List<String> TIMES = List.of("start_time_offset", "start_timestamp", "stop_time_offset",
            "stop_timestamp");
    private static final List<String> FILES = List.of("file_path", "filename", "metadata_file_path",
            "metadata_filename", "size");

    private ArchiveMetadata() {}

    /** How this node is called beside what it records. */
    record NodeLabel(String label, String nodeName) {}

    /** As far as it is known when a connection's first file begins. */
    static ObjectNode begun(Recording recording, Member member, int moves, NodeLabel node, Instant stated,
            Instant exact) {
        ObjectNode json = ids(recording, member, moves).put("label", node.label()).put("node_name", node.nodeName());
        member.details().ifPresent(details -> details.media().putInto(json));
        if (member.notifyMetadata().tree().path("screen").booleanValue()) {
            json.put("screen", true); // starling-client marks a screen share so, and a composition shows it large
        }
        RecordingFormat format = recording.order().terms().format();
        member.formats().stream().map(CodecFormat::codec).filter(codec -> !format.holds(codec))
                .forEach(codec -> json.put(WARNING, format.warning(codec)));
        json.put("created_at", recording.order().created().getEpochSecond());
        return start(json, recording.order().created(), stated, exact);
    }

    /**
     * @param stated for a connection's first file on a node, a whole second of the recording: readers derive the recording's begin from it
     * @param exact the file's time 0
     */
    static ObjectNode start(ObjectNode json, Instant begin, Instant stated, Instant exact) {
        moment(json, "start", begin, stated).remove("media_start_timestamp");
        return exact.equals(stated) ? json : json.put("media_start_timestamp", Notify.timestamp(exact));
    }

    /** A log line about a connection that may be gone by now: then only its metadata knows the name. */
    static LoggingEventBuilder about(LoggingEventBuilder line, JsonNode json) {
        return json.has(NAME) ? line.addKeyValue(NAME, json.get(NAME).asText()) : line;
    }

    /** Whose it is. */
    static ObjectNode ids(Recording recording, Member member, int moves) {
        ObjectNode json = member.putName(JsonNodeFactory.instance.objectNode()
                .put("recording_id", recording.order().id().value())
                .put("channel_id", recording.channel().value())
                .put("session_id", recording.order().session().value())
                .put("client_id", member.clientId().value())
                .put("bundle_id", member.bundleId().value())
                .put("connection_id", member.connectionId().value()));
        return moves == 0 ? json : json.put(Stay.MOVES, moves);
    }

    /**
     * @param which start or stop
     * @param begin of the recording
     */
    static ObjectNode moment(ObjectNode json, String which, Instant begin, Instant at) {
        long offset = Math.max(0, Duration.between(begin, at).toSeconds());
        return json.put(which + "_time", at.getEpochSecond()).put(which + "_time_offset", offset)
                .put(which + "_timestamp", Notify.timestamp(at));
    }

    /** The moment that was put there; {@code absent} if there is none. */
    static Instant moment(JsonNode json, String which, Instant absent) {
        try {
            return Instant.parse(json.path(which + "_timestamp").asText());
        } catch (DateTimeException e) {
            return absent;
        }
    }

    /** Of a file that is whole, with its place and its end. */
    static ObjectNode finished(ObjectNode begun, Instant begin, FinishedFile file, RecordingFormat format, Path media,
            Path metadata) {
        Instant stated = moment(begun, "start", begin); // may be rounded up after a migration
        Instant stop = moment(begun, "media_start", stated).plusMillis(file.durationMs());
        ObjectNode json = moment(begun.deepCopy(), "stop", begin, stop.isBefore(stated) ? stated : stop);
        return file(json.put("format", format.text()).put("size", file.sizeBytes()), media)
                .put("metadata_file_path", metadata.toString())
                .put("metadata_filename", metadata.getFileName().toString());
    }

    static ObjectNode file(ObjectNode json, Path file) {
        return json.put("file_path", file.toString()).put("filename", file.getFileName().toString());
    }

    /**
     * The connection in the recording's report.
     *
     * @param json of its file, or of the end of its split files
     * @param splitOnly then it names no file
     */
    static ObjectNode entry(ObjectNode json, boolean splitOnly) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        copy(json, PERSON, entry);
        copy(json, splitOnly ? List.of() : FILES, entry);
        copy(json, TIMES, entry);
        return entry;
    }

    /** The connection in the list of those whose recording has failed. */
    static ObjectNode failed(JsonNode json) {
        return copy(json, PERSON, JsonNodeFactory.instance.objectNode());
    }

    private static ObjectNode copy(JsonNode from, List<String> names, ObjectNode to) {
        names.stream().filter(from::has).forEach(name -> to.set(name, from.get(name)));
        return to;
    }
}
