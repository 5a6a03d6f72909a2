package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import starling.core.media.MediaKind;
import starling.core.rights.Right;
import starling.core.rights.Ruling;
import starling.core.terms.AuthAnswer;

/** Reads what the calls about moderation are given, and refuses what cannot be. */
final class ModerationParameters {
    static final Parameters.Parameter KIND = Parameters.Parameter.oneOfOrNone("kind",
            Stream.of(MediaKind.values()).map(MediaKind::text).toList());
    static final Parameters.Parameter MAY_UNMUTE = Parameters.Parameter.optional("may_unmute", Parameters.Type.BOOLEAN);
    static final Parameters.Parameter RIGHTS = new Parameters.Parameter("rights", Parameters.Type.OBJECT);
    static final Parameters.Parameter REASON = Parameters.Parameter.optional("reason", Parameters.Type.STRING);
    static final Parameters.Parameter MAY_RETURN = Parameters.Parameter.optional("may_return", Parameters.Type.BOOLEAN);
    static final Parameters.Parameter LOCKED = Parameters.Parameter.optional("locked", Parameters.Type.BOOLEAN);
    private static final List<String> CHANGEABLE = Stream.concat(Right.texts().stream(), Stream.of(Ruling.ENTER))
            .toList();

    private ModerationParameters() {}

    /** All of them are true unless the caller says otherwise. */
    static boolean flag(Parameters.Parameter flag, ObjectNode body) {
        return body.path(flag.name()).asBoolean(true);
    }

    static Ruling mute(ObjectNode body) {
        boolean video = body.path(KIND.name()).asText().equals(MediaKind.VIDEO.text());
        return Ruling.mute(video ? MediaKind.VIDEO : MediaKind.AUDIO, flag(MAY_UNMUTE, body));
    }

    static Ruling rights(ObjectNode body) {
        Map<String, Boolean> rights = new HashMap<>();
        for (Map.Entry<String, JsonNode> right : body.get(RIGHTS.name()).properties()) {
            if (!CHANGEABLE.contains(right.getKey()) || !right.getValue().isBoolean()) {
                throw new OperationException(OperationError.INVALID_MODERATION,
                        RIGHTS.name() + "." + Ids.shown(right.getKey())
                                + ": " + Ids.shown(right.getValue().toString())
                                + " (expected: true or false for any of "
                                + String.join(", ", CHANGEABLE) + ")");
            }
            rights.put(right.getKey(), right.getValue().booleanValue());
        }
        return Ruling.of(rights);
    }

    /** It has to fit into a WebSocket's Close frame. */
    static String reason(ObjectNode body) {
        String reason = body.path(REASON.name()).asText();
        int bytes = reason.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > AuthAnswer.MAX_REASON_BYTES) {
            throw new OperationException(OperationError.REASON_TOO_LARGE,
                    REASON.name() + ": " + bytes + " bytes (expected: <= " + AuthAnswer.MAX_REASON_BYTES + ")");
        }
        return reason;
    }
}
