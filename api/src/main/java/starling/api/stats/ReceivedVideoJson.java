package starling.api.stats;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.member.SimulcastTerms;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.ReceivedVideo;
import starling.media.members.ConnectionRtcStats;

/** What a connection gets of each sender's video as JSON: what the server says of it, and what the client has told of it last. */
public final class ReceivedVideoJson {
    /** Of the client's {@code inbound-rtp} objects (W3C webrtc-stats): whether the picture is large, and whether it moves. */
    private static final List<String> TOLD = List.of("frameWidth", "frameHeight", "framesDecoded", "freezeCount",
            "totalFreezesDuration");
    private static final JsonText INBOUND = JsonText.parse("\"inbound-rtp\"").orElseThrow();
    private static final int MAX_OBJECTS = 2_000;

    private ReceivedVideoJson() {}

    /**
     * @param statistics of the connection, as {@link ConnectionStatsJson} writes them; the same if it receives no video
     * @param names of senders, empty if there is none, or the sender is elsewhere
     */
    public static ObjectNode putInto(ObjectNode statistics, List<ReceivedVideo> videos,
            Optional<ConnectionRtcStats> told, Function<ConnectionId, String> names) {
        if (videos.isEmpty()) {
            return statistics;
        }
        Map<String, ObjectNode> bySsrc = told.map(stats -> inbound(stats.stats().text())).orElse(Map.of());
        ArrayNode array = statistics.withObjectProperty(ConnectionCounter.Group.DOWNLINK.text()).putArray("video");
        for (ReceivedVideo video : videos) {
            ObjectNode json = array.addObject().put("sender_connection_id", video.sender().value());
            String name = names.apply(video.sender());
            if (!name.isEmpty()) {
                json.put("sender_name", name);
            }
            if (video.simulcast()) {
                json.put("request_rid", SimulcastTerms.text(video.asked()));
                json.put("current_rid", SimulcastTerms.text(video.current()));
            }
            json.put("reason", video.reason().text()).put("kbps", video.kbps());
            json.put("total_switched", video.switches());
            if (video.temporalLayers() > 0) {
                json.put("temporal_layers", video.temporalLayers());
            }
            ObjectNode object = bySsrc.get(Long.toString(video.ssrc()));
            if (object != null) {
                json.set("rtc_stats", object.retain(TOLD));
            }
        }
        return statistics;
    }

    /** By SSRC. */
    private static Map<String, ObjectNode> inbound(String stats) {
        Map<String, ObjectNode> found = new HashMap<>();
        for (JsonText object : JsonText.parse(stats).orElse(JsonText.NONE).objects(MAX_OBJECTS)) {
            ObjectNode members = object.members();
            if (JsonText.of(members.path("type")).equals(INBOUND)) {
                found.put(JsonText.of(members.path("ssrc")).toString(), members);
            }
        }
        return found;
    }
}
