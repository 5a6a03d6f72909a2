package starling.cluster.move;

import java.util.Optional;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.node.ProtocolLevel;

/** Connections move only while every member could fetch their tracks afterwards, wherever they have gone. */
final class MoveObstacle {
    private MoveObstacle() {}

    /** Why nothing moves in this cluster, for operators; empty: it does. */
    static Optional<String> in(ClusterView view) {
        if (view.table().nodes().stream().noneMatch(node -> node.serving() && !node.ref().equals(view.self()))) {
            return Optional.of("there is no other node (expected: a cluster in which another node runs)");
        }
        return view.table().nodes().stream().flatMap(node -> of(node, view.facts(node)).stream()).findFirst();
    }

    private static Optional<String> of(MemberNode node, Optional<NodeFacts> facts) {
        if (facts.isEmpty()) {
            return node.serving()
                    ? Optional.of(
                            node.name() + " has not said yet whether it can move connections; try again in a moment")
                    : Optional.empty();
        }
        NodeFacts.Sharing sharing = facts.get().sharing();
        if (!facts.get().protocol().includes(ProtocolLevel.MIGRATION)) {
            return Optional.of(node.name() + " is of a version that cannot move connections (expected: none such in"
                    + " the cluster; upgrade or stop it)");
        }
        return sharing.rule().spreads()
                ? Optional.empty()
                : Optional.of(node.name() + " has cluster_relay = false (expected: true on every node)");
    }
}
