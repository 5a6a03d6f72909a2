package starling.cluster.overview;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeStatus;
import starling.core.load.LoadLevel;

/**
 * One node at one moment, for the operator's page; crosses nodes only while somebody looks, flat.
 *
 * @param ledger its part in the consensus about the registered nodes
 * @param relay what it has exchanged with each other node since its start
 * @param load null from a node of an older release
 */
public record NodeOverview(String nodeName, String version, NodeStatus.State state, NodeMode mode, boolean draining,
        @JsonUnwrapped Clients clients, LedgerShare ledger, List<RelayEdge> relay,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Load load) {
    /** The largest channels are told, no more. */
    public static final int LISTED_CHANNELS = 20;

    public NodeOverview {
        requireNonNull(nodeName, "nodeName");
        requireNonNull(version, "version");
        requireNonNull(state, "state");
        requireNonNull(mode, "mode");
        requireNonNull(clients, "clients");
        requireNonNull(ledger, "ledger");
        relay = List.copyOf(relay);
    }

    /** @param channels with members on the node, and the {@code largest} of them */
    public record Clients(int connections, int maxConnections, int channels, List<ChannelShare> largest) {
        public Clients {
            largest = List.copyOf(largest);
        }
    }

    /** Of the media loops: their mean and highest busy share, and their longest delay. */
    public record Load(LoadLevel level, int percent, int busiestPercent, long lateMillis) {}

    /** A channel's members on the node, and whether it is recorded. */
    public record ChannelShare(String channelId, int connections,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean recorded) {}

    /** @param role {@code leader}, {@code follower}, {@code candidate}, {@code listener} or {@code none} */
    public record LedgerShare(String role, long term, long commitIndex, String leader) {}

    /** @param streamsSent sources handed to the other node now, {@code streamsReceived} fetched from it */
    public record RelayEdge(String nodeName, long sentPackets, long sentBytes, long receivedPackets,
            long receivedBytes, long lost, long streamsSent, long streamsReceived) {}
}
