package starling.cluster.channel;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import starling.cluster.node.ClusterMessage;
import starling.core.id.SessionId;
import starling.core.rights.ModerationChange;
import starling.media.channel.Moderated;

/**
 * The answer to {@link ChannelActor.ChangeModeration}.
 *
 * @param session empty: there is no such channel
 * @param moderated as it is now; nothing, like the nodes, if there is no more to do
 * @param nodes the names of those with members of the channel
 */
public record ModerationChanged(Optional<SessionId> session, Optional<ModerationChange.Problem> problem,
        Moderated moderated, List<String> nodes) implements ClusterMessage {
    public ModerationChanged {
        requireNonNull(session, "session");
        requireNonNull(problem, "problem");
        requireNonNull(moderated, "moderated");
        nodes = List.copyOf(nodes);
    }
}
