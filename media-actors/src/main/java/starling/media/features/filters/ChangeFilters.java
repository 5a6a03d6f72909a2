package starling.media.features.filters;

import starling.core.member.FilterChange;
import starling.core.member.ForwardingFilters;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;

/** Changes the forwarding filters of a whole channel. */
public record ChangeFilters(FilterChange change) implements CoordinatorRequest<FilterChange.Outcome> {

    @Override
    public FilterChange.Outcome answer(Coordinator coordinator) {
        Replica<ForwardingFilters> state = coordinator.state(LocalFilters.STATE);
        FilterChange.Outcome outcome = change.applyTo(state.value());
        if (outcome.problem().isEmpty()) {
            state.set(outcome.filters());
        }
        return outcome;
    }
}
