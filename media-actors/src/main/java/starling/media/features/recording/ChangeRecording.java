package starling.media.features.recording;

import starling.core.member.RecordingChange;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;

/** Starts or stops the recording of a channel. */
public record ChangeRecording(RecordingChange change) implements CoordinatorRequest<RecordingChange.Outcome> {

    @Override
    public RecordingChange.Outcome answer(Coordinator coordinator) {
        Replica<String> state = coordinator.state(LocalRecording.STATE);
        RecordingChange.Outcome outcome = new RecordingChange.Outcome(change.problem(state.value()), state.value());
        if (outcome.problem().isEmpty()) {
            state.set(change.order());
        }
        return outcome;
    }
}
