package starling.cluster;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import starling.cluster.drain.NodeDrain;
import starling.cluster.members.NodeCalls;
import starling.cluster.overview.NodeOverview;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.member.NotifyMetadata;
import starling.media.engine.LabelStats;
import starling.media.engine.MediaStats;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ConnectionStats;
import starling.media.members.Examined;
import starling.media.members.ListedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.PastCalls;
import starling.media.port.Clocks;
import starling.media.port.RtpForwardingPort;
import starling.media.streaming.AudioStreamingPort;

/** What an operator may do with this one node, and see of it. Any thread may call; nothing blocks. */
public interface NodeControl {
    Clocks clocks();

    /** For ids and secrets. */
    RandomGenerator random();

    /** Reaches the job services of all nodes. */
    NodeCalls calls();

    /** Takes the node out of service, little by little. */
    NodeDrain drain();

    /**
     * Asks a connection of this node for a key frame of its video, every second until one comes, five times at most.
     *
     * @return false: there is no such connection in this channel here
     */
    boolean requestKeyFrame(ChannelId channel, ConnectionId connection, OptionalInt encoding);

    /** Sends what connections of this node send to other programs. */
    RtpForwardingPort forwarding();

    /** Takes the sound of connections of this node to the speech gateway. */
    AudioStreamingPort streams();

    /** Whether the application may look at the metadata of notify events, and change it. */
    boolean notifyMetadataExt();

    /** What notify events tell as {@code metadata} of an established connection of this node; empty if it is not here. */
    Optional<JsonText> notifyMetadata(ChannelId channel, ConnectionId connection);

    /** Whether this is a connection of this node that other clients are not to know of. */
    boolean isHidden(ConnectionId connection);

    /** Changes that. */
    NotifyMetadata.Outcome editNotifyMetadata(ChannelId channel, ConnectionId connection, NotifyMetadata.Edit edit);

    /** Channels with connections on this node, in no order. */
    List<ListedChannel> channels();

    /** An established connection of this node; empty if it is not here. */
    Optional<ListedConnection> connection(ConnectionId connection);

    /** What people call a connection of this node, established or not yet; empty if it has no name, or is not here. */
    String connectionName(ConnectionId connection);

    /** What a connection of this node has sent and received; fails with a {@code NoSuchElementException} if it has ended. */
    CompletionStage<MediaStats> mediaStats(ConnectionId connection);

    /** The same of every established connection of this node, ordered by id. */
    CompletionStage<List<ConnectionStats>> connectionStatistics();

    /**
     * What clients of this node have said to each other, and got, under each label that one of them has declared; in no order.
     *
     * @param channel empty: of all
     */
    List<LabelStats> labels(Optional<ChannelId> channel);

    /** What was wrong with established connections of this node in the last so many seconds; who had no trouble is left out. */
    CompletionStage<List<Examined>> review(int seconds);

    /** From now on that is asked what was wrong in calls that have ended. */
    void follow(PastCalls written);

    /** What the client of an established connection of this node has told of itself last; empty: nothing yet. */
    Optional<ConnectionRtcStats> rtcStats(ListedConnection connection);

    /** The same of all of them, ordered by id; those that have told nothing are left out. */
    List<ConnectionRtcStats> rtcStats();

    /** How many connections the node takes by its configuration. */
    int maxConnections();

    /** The last month in which the node takes connections, in UTC; empty: there is none. */
    Optional<YearMonth> expiredAt();

    /** Whether log files cannot be written: while that is so, newcomers are refused, or sent to other nodes. */
    void logsFailing(boolean failing);

    /** Everything that is counted, of this moment. */
    NodeStatistics statistics();

    /** What the nodes of the cluster tell about themselves, by name; those that do not answer within a second are left out. */
    CompletionStage<List<NodeOverview>> overview();
}
