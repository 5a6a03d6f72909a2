package starling.api.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;

/** Where files begin in their recording: the first one of a connection at a whole second, those behind it at any moment. */
final class TimeLine {
    /** When the recording began, as each connection's first file tells. */
    private final Map<String, Instant> begins = new HashMap<>();

    /** @param metadata of a file; those of a connection in their order */
    double beginSeconds(JsonNode metadata) {
        long offset = metadata.path("start_time_offset").asLong();
        try {
            Instant begin = Instant.parse(metadata.path("start_timestamp").asText());
            Instant recording = begins.computeIfAbsent(metadata.path("connection_id").asText(),
                    first -> begin.minusSeconds(offset));
            JsonNode exact = metadata.path("media_start_timestamp");
            return Duration.between(recording, exact.isTextual() ? Instant.parse(exact.asText()) : begin).toMillis()
                    / 1000.0;
        } catch (DateTimeParseException e) {
            return offset;
        }
    }
}
