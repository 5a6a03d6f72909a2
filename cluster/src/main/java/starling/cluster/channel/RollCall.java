package starling.cluster.channel;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.membership.NodeRef;

/** Which members have said whether they have a branch of a channel. Part of {@link ChannelActor}. */
final class RollCall {
    private final ClusterView view;
    private final Set<NodeRef> answered = new HashSet<>();
    private boolean open = true;

    RollCall(ClusterView view) {
        this.view = view;
    }

    /** Whether somebody has not answered since the bookkeeping began; members that come later do not open it again. */
    boolean isOpen() {
        return open;
    }

    /** A node was lost. Its participants may be pending on any other node, so all have to answer again. Returns false if there are no standbys. */
    boolean reopen() {
        if (!hasStandbys()) {
            return false;
        }
        answered.clear();
        open = true;
        return true;
    }

    /** Whether every pending takeover has been reported. */
    boolean knowsTakeovers() {
        return !open && hasStandbys() && view.table().nodes().stream().flatMap(node -> view.facts(node).stream())
                .allMatch(facts -> facts.sharing().takeovers());
    }

    private boolean hasStandbys() {
        return view.table().nodes().stream().flatMap(node -> view.facts(node).stream())
                .anyMatch(NodeFacts::hasStandbys);
    }

    void answered(NodeRef node) {
        answered.add(node);
    }

    /** Members that have not answered. */
    Stream<MemberNode> missing() {
        return view.table().nodes().stream().filter(node -> node.serving() && !answered.contains(node.ref()));
    }

    /** Whose branches may turn up; empty when it is closed. */
    Set<String> pending() {
        return open ? missing().map(node -> node.ref().name()).collect(Collectors.toSet()) : Set.of();
    }

    /** Closes it if nobody is missing; true if that is so now and was not before. */
    boolean close() {
        boolean closes = open && missing().findAny().isEmpty();
        open &= !closes;
        return closes;
    }
}
