package starling.cluster;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import starling.cluster.drain.NodeDrain;
import starling.cluster.members.NodeCalls;
import starling.cluster.overview.NodeOverview;
import starling.cluster.overview.ThisNode;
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

/** The operator's hand on this node. */
record LocalControl(ThisNode node, Supplier<NodeStatistics> count,
        Supplier<CompletionStage<List<NodeOverview>>> look, boolean notifyMetadataExt,
        RtpForwardingPort forwarding, Clocks clocks, RandomGenerator random, NodeCalls calls) implements NodeControl {

    @Override
    public NodeDrain drain() {
        return node.drain();
    }

    @Override
    public AudioStreamingPort streams() {
        return node.registry().streams();
    }

    @Override
    public boolean requestKeyFrame(ChannelId channel, ConnectionId connection, OptionalInt encoding) {
        boolean here = node.registry().channelOf(connection).filter(channel::equals).isPresent();
        if (here && !node.media().requestKeyFrame(connection, encoding)) {
            throw new IllegalStateException("media loop does not keep up with its commands");
        }
        return here;
    }

    @Override
    public Optional<JsonText> notifyMetadata(ChannelId channel, ConnectionId connection) {
        return node.registry().metadata(channel, connection);
    }

    @Override
    public boolean isHidden(ConnectionId connection) {
        return node.registry().isHidden(connection);
    }

    @Override
    public NotifyMetadata.Outcome editNotifyMetadata(ChannelId channel, ConnectionId connection,
            NotifyMetadata.Edit edit) {
        return node.registry().editMetadata(channel, connection, edit);
    }

    @Override
    public List<ListedChannel> channels() {
        return node.registry().channels().stream().filter(channel -> channel.connections() > 0).toList();
    }

    @Override
    public Optional<ListedConnection> connection(ConnectionId connection) {
        return node.registry().connection(connection);
    }

    @Override
    public String connectionName(ConnectionId connection) {
        return node.registry().name(connection);
    }

    @Override
    public CompletionStage<MediaStats> mediaStats(ConnectionId connection) {
        return node.media().stats(connection);
    }

    @Override
    public CompletionStage<List<ConnectionStats>> connectionStatistics() {
        return node.registry().statistics(Optional.empty(), Optional.empty(), Optional.empty(), Integer.MAX_VALUE);
    }

    @Override
    public List<LabelStats> labels(Optional<ChannelId> channel) {
        return node.media().labels(channel);
    }

    @Override
    public CompletionStage<List<Examined>> review(int seconds) {
        return node.registry().review(seconds);
    }

    @Override
    public void follow(PastCalls written) {
        node.registry().follow(written);
    }

    @Override
    public Optional<ConnectionRtcStats> rtcStats(ListedConnection connection) {
        return node.registry().rtcStats(connection);
    }

    @Override
    public List<ConnectionRtcStats> rtcStats() {
        return node.registry().rtcStats(Optional.empty(), Optional.empty(), Long.MAX_VALUE).items();
    }

    @Override
    public int maxConnections() {
        return node.facts().connections().max();
    }

    @Override
    public Optional<YearMonth> expiredAt() {
        return node.facts().connections().lastMonth();
    }

    @Override
    public void logsFailing(boolean failing) {
        node.facts().logsFailing(failing);
    }

    @Override
    public NodeStatistics statistics() {
        return count.get();
    }

    @Override
    public CompletionStage<List<NodeOverview>> overview() {
        return look.get();
    }
}
