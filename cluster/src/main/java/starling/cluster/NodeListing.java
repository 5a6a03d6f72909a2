package starling.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;

/** The nodes of the cluster as operators and applications are told of them. Thread safe. */
final class NodeListing {

    private final Supplier<Optional<ClusterView>> view;

    /** @param view of the present life of the clustered half, if there is one */
    NodeListing(Supplier<Optional<ClusterView>> view) {

        this.view = view;
    }

    /**
     * All nodes by name.
     *
     * @param registered the names of those that are; empty on a node without a cluster
     */
    List<ClusterNode> nodes(Optional<List<String>> registered) {
        Map<String, ClusterNode> rows = new TreeMap<>();
        registered.orElse(List.of()).forEach(name -> rows.put(name, new ClusterNode(name, false, Optional.empty())));
        view.get().filter(ClusterView::member)
                .ifPresent(known -> known.table().nodes().stream()
                        .filter(node -> registered.isEmpty() || rows.containsKey(node.name().value())
                                || temporary(known, node))
                        .forEach(node -> rows.put(node.name().value(), describe(known, node))));
        return List.copyOf(rows.values());
    }

    /** A member that is neither registered nor temporary was purged, and is on its way out. */
    private static boolean temporary(ClusterView view, MemberNode node) {
        return view.facts(node).filter(facts -> facts.membership().temporary()).isPresent();
    }

    private static ClusterNode describe(ClusterView view, MemberNode node) {
        Optional<ClusterNode.Details> details = view.facts(node).filter(facts -> node.reachable())
                .map(facts -> new ClusterNode.Details(facts.membership(), facts.mode(), facts.urls(), facts.version(),
                        facts.places(), view.local().settings().differences(facts.settings())));
        return new ClusterNode(node.name().value(), details.isPresent(), details);
    }
}
