package starling.api.stats;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import starling.core.health.LineState;
import starling.core.health.ReceivedState;
import starling.core.health.SentState;
import starling.core.health.Stretch;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.member.Notify;
import starling.core.member.SimulcastTerms;
import starling.media.members.ConnectionHistory;

/** What flowed over one connection's line as JSON: stretches of seconds that were alike, the latest first. */
public final class HistoryJson {
    private HistoryJson() {}

    public static ObjectNode of(ConnectionId connection, ConnectionHistory history, Instant now) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("timestamp", Notify.timestamp(now))
                .put("connection_id", connection.value());
        ArrayNode line = json.putArray("line");
        for (Stretch stretch : history.line()) {
            if (!stretch.isAbsent()) {
                put(stretch, now, line).put("round_trip_ms", stretch.rate()).put("heard", stretch.has(LineState.HEARD))
                        .put("over_tcp", stretch.has(LineState.TCP)).put("thin", stretch.has(LineState.THIN))
                        .put("node_late", stretch.has(LineState.NODE_LATE));
            }
        }
        ArrayNode tracks = json.putArray("tracks");
        for (ConnectionHistory.Track track : history.tracks()) {
            boolean sent = track.sender().equals(connection);
            ObjectNode told = tracks.addObject().put("kind", track.kind().text()).put("direction",
                    sent ? "sent" : "received");
            if (!sent) {
                told.put("sender_connection_id", track.sender().value());
            }
            ArrayNode stretches = told.putArray("stretches");
            track.stretches().stream().filter(stretch -> !stretch.isAbsent()).forEach(
                    stretch -> describe(stretch, sent, track.kind(), put(stretch, now, stretches)));
        }
        return json;
    }

    private static ObjectNode put(Stretch stretch, Instant now, ArrayNode to) {
        return to.addObject().put("since", Notify.timestamp(now.minusSeconds(stretch.ago())))
                .put("seconds", stretch.seconds()).put("kbps", stretch.kbps())
                .put("lost_percent", stretch.lostPercent());
    }

    private static void describe(Stretch stretch, boolean sent, MediaKind kind, ObjectNode json) {
        if (sent) {
            json.put(kind == MediaKind.AUDIO ? "loudness" : "pictures_per_second", stretch.rate());
            json.put("watched", !stretch.has(SentState.UNWATCHED));
            json.put("paused", stretch.has(SentState.PAUSED));
            json.put("key_frame_missing", stretch.has(SentState.NO_KEY_FRAME));
        } else if (kind == MediaKind.VIDEO) {
            json.put("reason", ReceivedState.reason(stretch).text());
            json.put("current_rid", SimulcastTerms.text(ReceivedState.encoding(stretch)));
        }
    }
}
