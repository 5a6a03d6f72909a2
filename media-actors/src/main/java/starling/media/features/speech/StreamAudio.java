package starling.media.features.speech;

import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;

/** Starts or stops the audio streaming of a channel. The answer is whether it was on before. */
public record StreamAudio(boolean on) implements CoordinatorRequest<Boolean> {

    @Override
    public Boolean answer(Coordinator coordinator) {
        Replica<Boolean> state = coordinator.state(LocalSpeech.STATE);
        boolean before = state.value();
        if (before != on) {
            state.set(on);
        }
        return before;
    }
}
