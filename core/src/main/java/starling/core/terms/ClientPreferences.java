package starling.core.terms;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Fields;
import starling.core.media.Choice;
import starling.core.member.Attributes;
import starling.core.member.Member;

/**
 * What a client has set by the {@linkplain RpcMethod#isOpen open RPC methods}. It migrates with the connection.
 *
 * @param observes whether it gets {@code activity.changed}
 * @param muted empty until the client declares it
 * @param limit caps its subscription
 * @param attributes empty until the client sets them
 */
@NullMarked
public record ClientPreferences(boolean observes, Optional<Muted> muted, Choice limit,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Map<String, String>> attributes) {

    public static final ClientPreferences NONE = new ClientPreferences(false, Optional.empty(), Choice.ALL);

    public ClientPreferences {
        attributes = attributes == null ? Optional.empty() : attributes;
    }

    public ClientPreferences(boolean observes, Optional<Muted> muted, Choice limit) {
        this(observes, muted, limit, Optional.empty());
    }

    public record Muted(boolean audio, boolean video) {}

    /** Returns the preferences after a call. They are valid only if {@code params} has no problem afterwards. */
    public ClientPreferences after(RpcMethod method, Fields params, Member client) {
        return switch (method) {
            case OBSERVE -> new ClientPreferences(ChoiceJson.flag(params, "enabled", true), muted, limit, attributes);
            case SET_MUTED -> new ClientPreferences(observes, Optional
                    .of(new Muted(ChoiceJson.flag(params, "audio", false), ChoiceJson.flag(params, "video", false))),
                    limit, attributes);
            case LIMIT_SUBSCRIPTION -> new ClientPreferences(observes, muted, ChoiceJson.read(params), attributes);
            case SET_ATTRIBUTES ->
                new ClientPreferences(observes, muted, limit, Optional.of(Attributes.read(params, client)));
            default -> throw new IllegalArgumentException("method: " + method + " (expected: an open one)");
        };
    }
}
