package starling.cluster;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.channel.StreamingChanged;
import starling.cluster.members.AllMembers;
import starling.cluster.move.MovedChannel;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.spotlight.SpotlightChange;
import starling.media.members.MemberSelection;

/**
 * What an application may do with channels, on whichever nodes of the cluster they are. Any thread may call; nothing blocks; what takes
 * longer than a few seconds fails with a {@link ClusterException}.
 */
public interface ChannelOperations {

    /** Those who are in them. */
    AllMembers members();

    /**
     * Where the API of the node with most members of a channel is reached, if this node has no part of the channel; empty:
     * a call about this channel is to be answered here. A channel on several nodes has no single owner: each of them answers.
     */
    CompletionStage<Optional<String>> apiUrlOf(ChannelId channel);

    /** The same for a connection: the node that has it, or that where it began, which knows further; empty: it is here, or nowhere. */
    CompletionStage<Optional<String>> apiUrlOf(ConnectionId connection);

    /** Changes who has the focus in a channel with spotlight, or how many may; on all its nodes. */
    CompletionStage<SpotlightChange.Outcome> change(ChannelId channel, SpotlightChange change);

    /**
     * Moves members to a node while they talk, from wherever they are; closes nobody. May take half a minute.
     *
     * @param selection a channel, or one connection of it
     * @return empty: there are none
     */
    CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node);

    /** Begins or ends the audio streaming of a channel, on all its nodes. */
    CompletionStage<StreamingChanged> stream(ChannelId channel, boolean on);

    /** The forwarding filters of channels and connections. */
    FilterOperations filters();

    /** Rights, mutes and locks. */
    ModerationOperations moderation();

    /** The recordings of channels. */
    RecordingOperations recordings();
}
