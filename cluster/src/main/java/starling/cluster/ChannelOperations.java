package starling.cluster;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.members.AllMembers;
import starling.cluster.move.MovedChannel;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.settings.RecordingSettings;
import starling.media.feature.CoordinatorRequest;
import starling.media.members.LocalRequest;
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

    /** Asks a feature in the channel's coordinator. The answer is empty if there is no such channel. */
    <R> CompletionStage<Optional<R>> ask(ChannelId channel, CoordinatorRequest<R> request);

    /** Asks a feature in the channel on this node. */
    <R> CompletionStage<R> askHere(ChannelId channel, LocalRequest<?, R> request);

    /**
     * Moves members to a node while they talk, from wherever they are; closes nobody. May take half a minute.
     *
     * @param selection a channel, or one connection of it
     * @return empty: there are none
     */
    CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node);

    /** This node's limits for recordings, and where it puts their files. */
    RecordingSettings recording();

    /** Holds a directory for each recording, named by its id. */
    default Path recordingDirectory() {
        return Path.of(recording().directory()).toAbsolutePath().normalize();
    }
}
