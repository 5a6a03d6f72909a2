package starling.media.move;

import java.util.List;
import java.util.Optional;
import starling.core.json.JsonText;
import starling.core.signaling.Label;

/**
 * The body of {@link MoveRequest.Step#GO} and {@link MoveRequest.Step#LATE}: what was meant for a client after its node had fallen silent.
 *
 * @param messages in their order
 * @param disconnect an API call ends the connection, with this {@code reason}
 */
public record Late(List<Message> messages, Optional<JsonText> disconnect) {
    public record Message(Label label, String json) {}
}
