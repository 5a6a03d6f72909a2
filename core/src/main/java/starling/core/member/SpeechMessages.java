package starling.core.member;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.json.JsonText;

/** What clients are told of audio streaming ({@code docs/speech.md}, "Results"). */
public final class SpeechMessages {
    /** The event of notify, and the type of the webhook. */
    public static final String FAILED = "audio-streaming.failed";

    private SpeechMessages() {}

    /** The push message with what the gateway has made of a speaker's sound. */
    public static String result(ConnectionId speaker, JsonText result) {
        ObjectNode push = Json.object().put("type", "push");
        result.putInto(
                push.putObject("data").put("type", "audio_streaming_result").put("connection_id", speaker.value()),
                "result");
        return Json.write(push);
    }

    /** The notify event of a speaker whose stream has broken. */
    public static String failed(ConnectionId speaker, Instant at) {
        return Json.write(Json.object().put("type", "notify").put("event_type", FAILED)
                .put("timestamp", Notify.timestamp(at)).put("failed_connection_id", speaker.value()));
    }
}
