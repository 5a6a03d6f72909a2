package starling.media.forwarding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import starling.core.forwarding.TrackPosition;
import starling.core.json.JsonText;
import starling.core.media.MediaKind;

/** What the next node of a connection has to know to go on forwarding it. Crosses nodes as JSON, so it only grows. */
record ForwardingLuggage(String address, long audioPort, long videoPort, List<TrackPosition> tracks) {
    /** Among the luggage of others. */
    static final String NAME = "rtp_forwarding";
    private static final long MILLI = 1_000_000;

    /** @param nowNanos moments become ages: nodes share no clock */
    String text(long nowNanos) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("ip_address", address).put("audio_port", audioPort)
                .put("video_port", videoPort);
        for (TrackPosition track : tracks) {
            json.putObject(member(track.kind())).put("ssrc", track.ssrc()).put("number", track.number())
                    .put("timestamp", track.timestamp()).put("encoding", track.encoding())
                    .put("source_timestamp", track.sourceTimestamp())
                    .put("age_ms", track.number() < 0 ? 0 : (nowNanos - track.arrivalNanos()) / MILLI);
        }
        return JsonText.of(json).toString();
    }

    /** Of a text that is damaged nothing is left that makes a target. */
    static ForwardingLuggage read(String text, long nowNanos) {
        JsonNode json = JsonText.parse(text).orElse(JsonText.NONE).tree();
        List<TrackPosition> tracks = new ArrayList<>();
        for (MediaKind kind : MediaKind.values()) {
            JsonNode track = json.path(member(kind));
            if (track.isObject()) {
                tracks.add(new TrackPosition(kind, track.path("ssrc").asLong() & 0xFFFF_FFFFL,
                        track.path("number").asInt(-1),
                        track.path("timestamp").asLong(), track.path("encoding").asInt(),
                        track.path("source_timestamp").asLong(), nowNanos - track.path("age_ms").asLong() * MILLI));
            }
        }
        return new ForwardingLuggage(json.path("ip_address").asText(), json.path("audio_port").asLong(),
                json.path("video_port").asLong(), tracks);
    }

    private static String member(MediaKind kind) {
        return kind == MediaKind.AUDIO ? "audio" : "video";
    }
}
