package starling.cluster.overview;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.membership.LocalNode;
import starling.cluster.node.NodeStatus;
import starling.media.engine.MediaLoad;
import starling.media.engine.RelayPeerStats;
import starling.media.members.ListedChannel;

/** What this node tells about itself. Thread safe. */
public final class LocalOverview {
    private final ThisNode node;

    public LocalOverview(ThisNode node) {
        this.node = node;
    }

    /** This moment. */
    public NodeOverview describe(NodeStatus.State state, LedgerStatus ledger) {
        List<NodeOverview.ChannelShare> channels = node.registry().channels().stream()
                .filter(branch -> branch.connections() > 0)
                .sorted(Comparator.comparingInt(ListedChannel::connections).reversed()
                        .thenComparing(branch -> branch.channel().value()))
                .map(branch -> new NodeOverview.ChannelShare(branch.channel().value(), branch.connections(),
                        branch.recording().isPresent()))
                .toList();
        LocalNode local = node.facts();
        NodeOverview.Clients clients = new NodeOverview.Clients(local.connections().count(), local.connections().max(),
                channels.size(), channels.subList(0, Math.min(NodeOverview.LISTED_CHANNELS, channels.size())));
        return new NodeOverview(local.name().value(), local.version(), state, local.mode(),
                node.drain().status().draining(), clients,
                new NodeOverview.LedgerShare(ledger.raftState().text(), ledger.term(), ledger.commitIndex(),
                        ledger.leader().orElse("")),
                relay(), load());
    }

    private NodeOverview.Load load() {
        MediaLoad load = node.media().load();
        return new NodeOverview.Load(load.level(), load.percent(),
                load.loops().stream().mapToInt(loop -> loop.second().busyPercent()).max().orElse(0),
                TimeUnit.NANOSECONDS.toMillis(load.lateNanos()));
    }

    private List<NodeOverview.RelayEdge> relay() {
        return node.media().totals().relay().stream().map(LocalOverview::edge).toList();
    }

    private static NodeOverview.RelayEdge edge(RelayPeerStats peer) {
        RelayPeerStats.Sent sent = peer.sent();
        RelayPeerStats.Received received = peer.received();
        return new NodeOverview.RelayEdge(peer.nodeName(), sent.packets(), sent.bytes(), received.packets(),
                received.bytes(), received.lost(), sent.streams(), received.streams());
    }
}
