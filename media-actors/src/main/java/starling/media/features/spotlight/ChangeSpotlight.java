package starling.media.features.spotlight;

import starling.core.spotlight.SpotlightChange;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;

/** Changes who has the focus, or how many may have it. */
public record ChangeSpotlight(SpotlightChange change) implements CoordinatorRequest<SpotlightChange.Outcome> {

    @Override
    public SpotlightChange.Outcome answer(Coordinator coordinator) {
        return coordinator.part(SpotlightCoordinator.class).change(change);
    }
}
