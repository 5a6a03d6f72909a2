package starling.api;

import java.security.SecureRandom;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import starling.cluster.NodeControl;
import starling.cluster.NodeStatistics;
import starling.cluster.drain.NodeDrain;
import starling.cluster.members.NodeCalls;
import starling.cluster.membership.LocalNode;
import starling.cluster.membership.SharedSettings;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeStatus;
import starling.cluster.node.NodeUrls;
import starling.cluster.overview.NodeOverview;
import starling.cluster.placement.PlacementRule;
import starling.core.allocation.PictureReason;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.load.LoadLevel;
import starling.core.load.LoopMeter;
import starling.core.load.VideoShedding;
import starling.core.member.NotifyMetadata;
import starling.media.actor.LocalMembers;
import starling.media.actor.NodeTables;
import starling.media.engine.LabelStats;
import starling.media.engine.LoopHistogram;
import starling.media.engine.MediaLoad;
import starling.media.engine.MediaStats;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.RelayPeerStats;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ConnectionStats;
import starling.media.members.Examined;
import starling.media.members.ListedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.PastCalls;
import starling.media.move.StandbyPort;
import starling.media.port.AuthPort;
import starling.media.port.Clocks;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeContext;
import starling.media.port.NodeCounters;
import starling.media.port.RecordingCounts;
import starling.media.port.RtpForwardingPort;
import starling.media.streaming.AudioStreamingPort;
import starling.media.streaming.StreamingCounts;

/** A node with 7 connections, none of which it finds but one. */
public final class FakeControl implements NodeControl {
    public static final ConnectionId KNOWN = new ConnectionId("00000000000000000000000000");

    public final LocalNode local = new LocalNode(new NodeName("node-01@127.0.0.1"),
            new NodeUrls("ws://127.0.0.1:5000/signaling", "http://127.0.0.1:3000/"), "2026.1.0",
            new ConnectionLimit(10), Optional.empty(), false, "",
            SharedSettings.of(PlacementRule.GATHER, List.of(), new SecureRandom()));
    public final List<String> keyFrameRequests = new ArrayList<>();
    /** Whether its connection has just ended. */
    public boolean ended;
    /** What its connection tells in notify events, and whether that may be seen. */
    public JsonText metadata = JsonText.NULL;
    public boolean metadataExt = true;
    /** Those with connections here. */
    public volatile List<ListedChannel> channels = List.of();
    /** For messages between its clients. */
    public List<LabelStats> labels = List.of();
    public final FakeForwarding forwarding = new FakeForwarding();
    private final NodeDrain drain = new NodeDrain(local,
            new LocalMembers(new NodeContext(null, Clocks.SYSTEM, null, null, null, null, null, null, null, null),
                    new NodeTables(Clocks.SYSTEM, local.connections(), false), null),
            () -> 0, Optional::empty,
            System::nanoTime,
            (delay, task) -> {});

    @Override
    public CompletionStage<List<Examined>> review(int seconds) {
        return CompletableFuture.completedStage(List.of());
    }

    @Override
    public void follow(PastCalls written) {}

    @Override
    public Clocks clocks() {
        return Clocks.SYSTEM;
    }

    @Override
    public RandomGenerator random() {
        return new Random();
    }

    @Override
    public NodeCalls calls() {
        return new NodeCalls(local.name().value(), Optional::empty);
    }

    @Override
    public NodeDrain drain() {
        return drain;
    }

    @Override
    public boolean requestKeyFrame(ChannelId channel, ConnectionId connection, OptionalInt encoding) {
        keyFrameRequests.add(channel + " " + connection + (encoding.isPresent() ? " r" + encoding.getAsInt() : ""));
        return connection.equals(KNOWN) && channel.equals(FakeChannels.ROOM);
    }

    @Override
    public RtpForwardingPort forwarding() {
        return forwarding;
    }

    @Override
    public AudioStreamingPort streams() {
        return AudioStreamingPort.NONE;
    }

    @Override
    public boolean notifyMetadataExt() {
        return metadataExt;
    }

    @Override
    public Optional<JsonText> notifyMetadata(ChannelId channel, ConnectionId connection) {
        return connection.equals(KNOWN) && channel.equals(FakeChannels.ROOM)
                ? Optional.of(metadata)
                : Optional.empty();
    }

    @Override
    public NotifyMetadata.Outcome editNotifyMetadata(ChannelId channel, ConnectionId connection,
            NotifyMetadata.Edit edit) {
        if (notifyMetadata(channel, connection).isEmpty()) {
            return new NotifyMetadata.NoConnection();
        }
        NotifyMetadata.Outcome outcome = NotifyMetadata.apply(metadata, edit);
        if (outcome instanceof NotifyMetadata.Done done) {
            metadata = done.metadata();
        }
        return outcome;
    }

    @Override
    public List<ListedChannel> channels() {
        return channels;
    }

    @Override
    public Optional<ListedConnection> connection(ConnectionId connection) {
        return connection.equals(KNOWN) ? Optional.of(FakeChannels.ONLY) : Optional.empty();
    }

    @Override
    public String connectionName(ConnectionId connection) {
        return connection(connection).map(ListedConnection::name).orElse("");
    }

    @Override
    public CompletionStage<MediaStats> mediaStats(ConnectionId connection) {
        return ended
                ? CompletableFuture.failedStage(new NoSuchElementException("made for this test"))
                : CompletableFuture.completedStage(FakeChannels.STATS.media());
    }

    @Override
    public CompletionStage<List<ConnectionStats>> connectionStatistics() {
        return CompletableFuture.completedStage(List.of(FakeChannels.STATS));
    }

    @Override
    public Optional<ConnectionRtcStats> rtcStats(ListedConnection connection) {
        return Optional.of(FakeChannels.RTC_STATS).filter(told -> !ended);
    }

    @Override
    public List<ConnectionRtcStats> rtcStats() {
        return List.of(FakeChannels.RTC_STATS);
    }

    @Override
    public int maxConnections() {
        return local.connections().max();
    }

    @Override
    public Optional<YearMonth> expiredAt() {
        return local.connections().lastMonth();
    }

    @Override
    public void logsFailing(boolean failing) {
        local.logsFailing(failing);
    }

    @Override
    public List<LabelStats> labels(Optional<ChannelId> channel) {
        return labels.stream().filter(each -> channel.isEmpty() || channel.get().equals(each.label().channel()))
                .toList();
    }

    @Override
    public NodeStatistics statistics() {
        return new NodeStatistics("2026.1.0", 7,
                new NodeCounters.Counts(10, 3, 2, 9, 1, 6_000_000_000L, 1_500_000_000L, 4, 1, 6, 8, 5, 2, 11,
                        NodeCounters.Clients.NONE),
                new NodeMediaStats(Map.of("received_srtp", 100L, "received_srtp_bytes", 110_000L, "sent_srtp", 200L,
                        "sent_srtp_bytes", 220_000L, "received_sctp", 30L, "received_sctp_bytes", 3_000L, "sent_sctp",
                        40L, "sent_sctp_bytes", 4_000L),
                        Map.of(PictureReason.LINE, 9L), Map.of(LoopHistogram.PICTURE_WAIT_SECONDS,
                                new LoopHistogram.Observed(List.of(5L, 0L, 2L, 0L, 0L, 0L, 0L, 1L), 13.5)),
                        List.of(new RelayPeerStats("node-02@127.0.0.2", new RelayPeerStats.Sent(1, 2, 5, 9, 3),
                                new RelayPeerStats.Received(3, 4, 6, 7, 8, 10), RelayPeerStats.Reach.DIRECT)),
                        new MediaLoad(LoadLevel.BUSY, 75, 0,
                                List.of(new MediaLoad.Loop(new LoopMeter.Second(75, 0, true, 2_500_000_000L),
                                        120_000_000, new VideoShedding.Shed(3, 4))))),
                new AuthPort.Counts(20, 5, 3), new RecordingCounts(1 << 20, 12, 34, 2, 1),
                new StreamingCounts(6, 1, 900, 40, 18, 2), new ConnectionLimit.JoinCounts(3, 11, 17),
                new StandbyPort.Counts(5, 2), 12);
    }

    @Override
    public CompletionStage<List<NodeOverview>> overview() {
        return CompletableFuture.completedStage(List.of(new NodeOverview("node-01@127.0.0.1", "2026.1.0",
                NodeStatus.State.READY, NodeMode.NORMAL, false,
                new NodeOverview.Clients(7, 10, 1, List.of(new NodeOverview.ChannelShare("<b>room</b>", 7, false))),
                new NodeOverview.LedgerShare("leader", 3, 12, "node-01@127.0.0.1"),
                List.of(new NodeOverview.RelayEdge("node-02@127.0.0.2", 1, 2, 3, 4, 5, 6, 7)),
                new NodeOverview.Load(LoadLevel.BUSY, 75, 90, 12))));
    }

    @Override
    public boolean isHidden(ConnectionId connection) {
        return false;
    }
}
