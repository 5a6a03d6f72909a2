package starling.media.members;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;

/**
 * Somebody says what a receiver takes, or wants to know it. Crosses nodes.
 *
 * @param choice in place of the one before; empty: that stays
 */
public record ChoiceCall(ChannelId channel, ConnectionId receiver, Optional<Choice> choice) {
    public ChoiceCall {
        requireNonNull(channel, "channel");
        requireNonNull(receiver, "receiver");
        requireNonNull(choice, "choice");
    }

    /**
     * @param choice in force now, as far as its senders are there; empty: the receiver is not in this channel
     * @param missing who is named and sends nothing to the receiver, nor did lately; unless that is nobody, nothing has changed
     */
    public record Outcome(Optional<Choice> choice, List<ConnectionId> missing) {
        public static final Outcome NO_RECEIVER = new Outcome(Optional.empty(), List.of());

        public Outcome {
            requireNonNull(choice, "choice");
            missing = List.copyOf(missing);
        }
    }
}
