package starling.cluster;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.core.id.ChannelId;
import starling.core.rights.ModerationChange;
import starling.media.members.ModerationOrder;

/** What may be decided about the clients of a session. Any thread may call; nothing blocks. */
public interface ModerationOperations {
    /** @param removed connections that were sent away */
    record Done(ModerationChange.Outcome outcome, int removed) {}

    /**
     * Completes when it is in force on all nodes of the channel; with a {@link ClusterException} if one does not say so within seconds.
     *
     * @param removal who is sent away, unless the change is refused
     * @return empty: there is no such channel
     */
    CompletionStage<Optional<Done>> change(ChannelId channel, ModerationChange change,
            Optional<ModerationOrder.Removal> removal);
}
