package starling.cluster.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import starling.cluster.node.AkkaTransport;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.placement.PlacementRule;
import starling.media.port.Clocks;
import starling.media.port.ConnectionLimit;

/** A cluster of the test's making, as one of its nodes sees it. */
public final class PlannedView {
    /** The address of the test's own actor system: all members are found there. */
    private final Address address;
    private final Map<String, MemberNode> nodes = new TreeMap<>();
    private final PlacementRule rule;
    private final ClusterView view;
    private long contexts;

    /** @param rule of all nodes */
    public PlannedView(Address address, NodeRef self, PlacementRule rule, LongSupplier nanoClock) {
        this.rule = rule;
        this.address = address;
        LocalNode local = new LocalNode(new NodeName(self.name()), urls(self), "2026.1.0",
                new ConnectionLimit(10), Optional.empty(), false, region(self),
                SharedSettings.of(rule, List.of(), new SecureRandom()));
        this.view = new ClusterView(local, self, 1, nanoClock);
    }

    public ClusterView view() {
        return view;
    }

    /** For actors that run in the test's actor system. */
    public ClusterContext context(ActorSystem<?> system, LongSupplier nanoClock) {
        return new ClusterContext(view, new AkkaTransport(system), new Clocks(nanoClock, InstantSource.system()),
                new Random(++contexts));
    }

    public static String url(NodeRef node) {
        return "ws://" + node.name() + "/signaling";
    }

    /** The node eu_1@... is in the region eu. */
    private static String region(NodeRef node) {
        return node.name().substring(0, Math.max(0, node.name().indexOf('_')));
    }

    private static NodeUrls urls(NodeRef node) {
        return new NodeUrls(url(node), "http://" + node.name());
    }

    /** A serving member with these figures; replaces what was known of it. */
    public PlannedView node(NodeRef node, int connections, NodeMode mode, boolean reachable) {
        return node(node, connections, mode, reachable, true, Map.of());
    }

    /** An idle one of a release that cannot move connections. */
    public PlannedView older(NodeRef node) {
        return node(node, 0, NodeMode.NORMAL, true, false, Map.of());
    }

    /** An idle one that reports these shared settings. */
    public PlannedView node(NodeRef node, NodeMode mode, boolean reachable, Map<String, String> settings) {
        return node(node, 0, mode, reachable, true, settings);
    }

    private PlannedView node(NodeRef node, int connections, NodeMode mode, boolean reachable, boolean moves,
            Map<String, String> settings) {
        NodeFacts facts = new NodeFacts(node.name(),
                new NodeMembership(node.incarnation(), 1, Instant.EPOCH, false, region(node)),
                mode, new NodePlaces(connections, 0, 10), urls(node), "2026.1.0",
                new NodeFacts.Sharing(Optional.empty(), rule, false,
                        moves ? ProtocolLevel.CURRENT : ProtocolLevel.BASIC),
                settings);
        nodes.put(node.name(),
                new MemberNode(new NodeName(node.name()), node, address, true, reachable, Optional.of(facts)));
        view.publish(NodeTable.of(nodes));
        return this;
    }

    public void load(NodeRef node, CpuLoad cpu) {
        nodes.compute(node.name(),
                (name, known) -> known.withFacts(known.facts().orElseThrow().with(new NodePlaces(0, 0, 10, cpu))));
        view.publish(NodeTable.of(nodes));
    }

    /** Makes {@link ClusterView#removedWithin} count from now. */
    public void noteRemoval() {
        view.removed();
    }

    public void remove(NodeRef node) {
        nodes.remove(node.name());
        view.publish(NodeTable.of(nodes));
    }
}
