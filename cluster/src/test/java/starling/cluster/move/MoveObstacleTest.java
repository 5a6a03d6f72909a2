package starling.cluster.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Address;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;

/** The node that is in the way is named. */
class MoveObstacleTest {
    private static final NodeRef SELF = new NodeRef("a@127.0.0.1", 1);
    private static final NodeRef OTHER = new NodeRef("b@127.0.0.2", 2);

    @Test
    void shouldMoveOnlyWhileEveryMemberCan() {
        PlannedView cluster = alone(PlacementRule.GATHER);
        assertStarts("there is no other node", cluster);

        assertEquals(Optional.empty(), MoveObstacle.in(cluster.node(OTHER, 0, NodeMode.NORMAL, true).view()));

        assertStarts("c@127.0.0.3 is of a version that cannot", cluster.older(new NodeRef("c@127.0.0.3", 3)));
    }

    @Test
    void shouldNotMoveWithoutRelay() {
        assertStarts("a@127.0.0.1 has cluster_relay = false",
                alone(PlacementRule.ONE_NODE).node(OTHER, 0, NodeMode.NORMAL, true));
    }

    private static PlannedView alone(PlacementRule rule) {
        return new PlannedView(new Address("akka", "test"), SELF, rule, () -> 0).node(SELF, 0, NodeMode.NORMAL, true);
    }

    private static void assertStarts(String expected, PlannedView cluster) {
        String why = MoveObstacle.in(cluster.view()).orElse("");
        assertTrue(why.startsWith(expected), why);
    }
}
