package starling.cluster.membership;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Map;
import java.util.Optional;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.placement.PlacementRule;

/**
 * What a node tells the others about itself; crosses nodes as a part of reports, flat. A field added later is absent, that is
 * null or zero, in the reports of older releases.
 *
 * @param nodeName its name
 * @param settings those that all nodes must agree on, see {@link SharedSettings#told}
 */
public record NodeFacts(String nodeName, @JsonUnwrapped NodeMembership membership, NodeMode mode,
        @JsonUnwrapped NodePlaces places, @JsonUnwrapped NodeUrls urls, String version,
        @JsonUnwrapped Sharing sharing, Map<String, String> settings) {
    public NodeFacts {
        requireNonNull(nodeName, "nodeName");
        requireNonNull(membership, "membership");
        requireNonNull(mode, "mode");
        requireNonNull(places, "places");
        requireNonNull(urls, "urls");
        requireNonNull(sharing, "sharing");
        settings = settings == null ? Map.of() : Map.copyOf(settings);
    }

    /** Whether {@code cluster_standby} is set. The first release does not report it. */
    public boolean hasStandbys() {
        return "true".equals(settings.get("cluster_standby"));
    }

    public ProtocolLevel protocol() {
        return ProtocolLevel
                .of(Math.max(sharing.level, sharing.takeovers ? 3 : sharing.epochs ? 2 : sharing.moves ? 1 : 0));
    }

    /** The same with other figures. */
    NodeFacts with(NodePlaces other) {
        return new NodeFacts(nodeName, membership, mode, other, urls, version, sharing, settings);
    }

    /**
     * How a channel may be on this node and on others.
     *
     * @param relay how to exchange media with the node; empty if it does not, or is of a release that cannot
     * @param rule how far its channels may spread; an older release does not say so, only how to exchange media
     * @param hosts whether a connection has been on its way to it since it started
     * @param level its {@link ProtocolLevel}; 0 from build b07657a0 and older, which report and read only the flags {@code moves}, {@code epochs} and {@code takeovers}
     */
    public record Sharing(Optional<RelayFacts> relay, PlacementRule rule,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean moves,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hosts,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean epochs,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean takeovers,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int level) {

        public Sharing(Optional<RelayFacts> relay, PlacementRule rule, boolean hosts, ProtocolLevel protocol) {
            this(relay, rule, protocol.includes(ProtocolLevel.MIGRATION), hosts,
                    protocol.includes(ProtocolLevel.EPOCHS),
                    protocol.includes(ProtocolLevel.TAKEOVERS),
                    protocol.includes(ProtocolLevel.END_LOG) ? protocol.ordinal() : 0);
        }

        public Sharing {
            relay = relay == null ? Optional.empty() : relay;
            rule = rule != null ? rule : relay.isPresent() ? PlacementRule.GATHER : PlacementRule.ONE_NODE;
        }
    }
}
