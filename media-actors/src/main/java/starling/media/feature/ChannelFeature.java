package starling.media.feature;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes one feature of channels.
 *
 * @param local creates its part in each local channel
 * @param states what the coordinator replicates for it
 * @param coordinator creates its part in each coordinator; most features need none, because their requests change the state
 * @param requests what it may ask the coordinator
 */
public record ChannelFeature(Function<LocalChannel, LocalPart> local, List<StateKey<?>> states,
        Optional<Function<Coordinator, CoordinatorPart>> coordinator, List<RequestType> requests) {

    /** @param tag identifies the request between nodes, so it never changes. Request and answer travel as JSON */
    public record RequestType(String tag, Class<? extends CoordinatorRequest<?>> request, Class<?> answer) {}

    public static ChannelFeature of(Function<LocalChannel, LocalPart> local, StateKey<?>... states) {
        return new ChannelFeature(local, List.of(states), Optional.empty(), List.of());
    }

    public ChannelFeature withCoordinator(Function<Coordinator, CoordinatorPart> part) {
        return new ChannelFeature(local, states, Optional.of(part), requests);
    }

    public <R> ChannelFeature withRequest(String tag, Class<? extends CoordinatorRequest<R>> request, Class<R> answer) {
        return new ChannelFeature(local, states, coordinator,
                Stream.concat(requests.stream(), Stream.of(new RequestType(tag, request, answer))).toList());
    }
}
