package starling.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.placement.PlacementRule;

class ReportPaceTest {
    private static final int REPEAT = 10;

    @Test
    void shouldTellOfConnectionsAtOnceInASmallClusterAndEverySecondInALargeOne() {
        assertEquals(1, ticksUntilTold(3, facts(NodeMode.NORMAL, 1, 100)));
        assertEquals(1, ticksUntilTold(20, facts(NodeMode.NORMAL, 1, 100)));
        assertEquals(5, ticksUntilTold(100, facts(NodeMode.NORMAL, 1, 100)));
    }

    @Test
    void shouldTellAnythingElseAtOnce() {
        assertEquals(1, ticksUntilTold(100, facts(NodeMode.BLOCK_NEW_SESSION, 1, 100)));
        assertEquals(1, ticksUntilTold(100, facts(NodeMode.NORMAL, 1, 50)));
    }

    @Test
    void shouldRepeatWhatIsNotNew() {
        assertEquals(REPEAT, ticksUntilTold(3, facts(NodeMode.NORMAL, 0, 100)));
        assertEquals(5 * REPEAT, ticksUntilTold(100, facts(NodeMode.NORMAL, 0, 100)));
    }

    @Test
    void shouldRepeatNewsSoonOnce() {
        ReportPace pace = new ReportPace(facts(NodeMode.NORMAL, 0, 100), REPEAT);
        pace.told(facts(NodeMode.NORMAL, 1, 100));

        assertEquals(REPEAT, ticksUntilTold(100, facts(NodeMode.NORMAL, 1, 100), pace));
        pace.told(facts(NodeMode.NORMAL, 1, 100));
        assertEquals(5 * REPEAT, ticksUntilTold(100, facts(NodeMode.NORMAL, 1, 100), pace));
    }

    private static int ticksUntilTold(int nodes, NodeFacts now) {
        NodeFacts before = facts(NodeMode.NORMAL, 0, 100);
        ReportPace pace = new ReportPace(before, REPEAT);
        pace.told(before);
        return ticksUntilTold(nodes, now, pace);
    }

    private static int ticksUntilTold(int nodes, NodeFacts now, ReportPace pace) {
        int ticks = 1;
        while (!pace.tick(now, nodes)) {
            ticks++;
        }
        return ticks;
    }

    private static NodeFacts facts(NodeMode mode, int connections, int most) {
        return new NodeFacts("a@127.0.0.1", new NodeMembership(1, 1, Instant.EPOCH, false), mode,
                new NodePlaces(connections, 0, most), new NodeUrls("", ""), "2026.1.0",
                new NodeFacts.Sharing(Optional.empty(), PlacementRule.GATHER, false, ProtocolLevel.MIGRATION),
                Map.of());
    }
}
