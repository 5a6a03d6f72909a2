package starling.media.features.tickets;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.media.feature.ChannelFeature;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;

/**
 * Returns the secret that signs a session's tickets. It ends with the session, as the moderation state does. Crosses nodes.
 *
 * @param proposed a random text, which becomes the secret if the session has none
 */
@NullMarked
public record GetTicketKey(String proposed) implements CoordinatorRequest<GetTicketKey.Key> {
    private static final StateKey<String> STATE = new StateKey<>("ticket-key", "", key -> key, Optional::of)
            .combinedBy((continuing, ended) -> continuing);
    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalTickets::new, STATE)
            .withRequest("ticket-key.get", GetTicketKey.class, Key.class);

    public record Key(String secret) {}

    @Override
    public Key answer(Coordinator coordinator) {
        Replica<String> state = coordinator.state(STATE);
        if (state.value().isEmpty()) {
            state.set(proposed);
        }
        return new Key(state.value());
    }
}
