package starling.media.features.state;

import java.util.Optional;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.rights.ModerationChange;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;
import starling.media.features.moderation.LocalModeration;

/**
 * Replaces or reads the state that the application defines for a channel. Crosses nodes.
 *
 * @param state a JSON object within {@link ChannelState#MAX_BYTES}; empty to read only
 * @param ifVersion the version that the state must have; empty for any
 * @param by the calling client; empty for the application
 */
public record ChangeState(Optional<String> state, Optional<Long> ifVersion,
        Optional<ModerationChange.Caller> by) implements CoordinatorRequest<ChangeState.Outcome> {

    static final StateKey<JsonText> STATE = new StateKey<>("channel-state", JsonText.of(Json.object()),
            JsonText::toString, JsonText::parse);

    public enum Problem {
        NO_MODERATOR, VERSION_MISMATCH
    }

    /** The state after the request. */
    public record Outcome(Optional<Problem> problem, long version, String state) {}

    @Override
    public Outcome answer(Coordinator coordinator) {
        Replica<JsonText> replica = coordinator.state(STATE);
        Optional<Problem> problem = Optional.empty();
        if (by.isPresent()
                && !coordinator.state(LocalModeration.STATE).value().moderates(by.get().client(), by.get().rights())) {
            problem = Optional.of(Problem.NO_MODERATOR);
        } else if (ifVersion.isPresent() && ifVersion.get() != replica.revision()) {
            problem = Optional.of(Problem.VERSION_MISMATCH);
        } else {
            state.flatMap(JsonText::parse).filter(next -> !next.equals(replica.value())).ifPresent(replica::set);
        }
        return new Outcome(problem, replica.revision(), replica.value().toString());
    }
}
