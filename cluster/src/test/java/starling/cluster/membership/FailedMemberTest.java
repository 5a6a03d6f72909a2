package starling.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.cluster.formation.ViewedMember;
import starling.cluster.node.NodeName;
import starling.cluster.placement.PlacementRule;

class FailedMemberTest {
    @Test
    void shouldTellADownedNodeFromAJoiningOneWhileBothCountAsReachable() {
        Address address = new Address("akka", "test");
        NodeRef other = new NodeRef("other@127.0.0.2", 2);
        ClusterView view = new PlannedView(address, new NodeRef("self@127.0.0.1", 1), PlacementRule.GATHER, () -> 0)
                .view();
        NodeTable table = NodeTable.of(Map.of(other.name(),
                new MemberNode(new NodeName(other.name()), other, address, false, true, Optional.empty())));

        view.publish(table, List.of(new ViewedMember(other.name(), 2, false, true)));
        assertFalse(view.hasFailedMember());

        view.publish(table, List.of());
        assertTrue(view.hasFailedMember());
    }
}
