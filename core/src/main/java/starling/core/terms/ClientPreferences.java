package starling.core.terms;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Fields;
import starling.core.media.Choice;

/**
 * What a client has set by the {@linkplain RpcMethod#isOpen open RPC methods}. It migrates with the connection.
 *
 * @param observes whether it gets {@code activity.changed}
 * @param muted empty until the client declares it
 * @param limit caps its subscription
 */
@NullMarked
public record ClientPreferences(boolean observes, Optional<Muted> muted, Choice limit) {

    public static final ClientPreferences NONE = new ClientPreferences(false, Optional.empty(), Choice.ALL);

    public record Muted(boolean audio, boolean video) {}

    /** Returns the preferences after a call. They are valid only if {@code params} has no problem afterwards. */
    public ClientPreferences after(RpcMethod method, Fields params) {
        return switch (method) {
            case OBSERVE -> new ClientPreferences(ChoiceJson.flag(params, "enabled", true), muted, limit);
            case SET_MUTED -> new ClientPreferences(observes, Optional
                    .of(new Muted(ChoiceJson.flag(params, "audio", false), ChoiceJson.flag(params, "video", false))),
                    limit);
            case LIMIT_SUBSCRIPTION -> new ClientPreferences(observes, muted, ChoiceJson.read(params));
            default -> throw new IllegalArgumentException("method: " + method + " (expected: an open one)");
        };
    }
}
