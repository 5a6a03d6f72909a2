package starling.cluster.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.core.load.LoadLevel;

class RegionalPlacementTest {
    /** The client contacts us1. A node is its name, whose letters are its region, and its connections of 9, or its trouble. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a new channel           | GATHER   | eu1:0 us1:5 us2:3          |     |     | us2
            first of its region     | GATHER   | eu1:0 us1:5 us2:3          | eu1 |     | us1
            gathered in its region  | GATHER   | eu1:0 us1:0 us2:3          | eu1 | us2 | us2
            the home comes first    | GATHER   | eu1:0 us1:0 us2:3          | us2 | us1 | us2
            without affinity        | ANY_NODE | eu1:0 us1:5 us2:3          | eu1 | us2 | us1
            a full node             | GATHER   | eu1:0 us1:5 us2:9          | eu1 | us2 | us1
            a full region           | GATHER   | eu1:4 eu2:0 us1:9          | eu1 |     | eu1
            a drained region        | GATHER   | eu1:4 us1:blocked          |     |     | eu1
            an overloaded region    | GATHER   | eu1:4 us1:overloaded       | eu1 |     | eu1
            all full                | GATHER   | eu1:9 us1:9                | eu1 |     | FULL
            the home's site is lost | GATHER   | eu1:away us1:0             | eu1 |     | us1
            no report yet           | GATHER   | eu1:0 us2:0                |     |     | UNREACHABLE
            without a relay         | ONE_NODE | eu1:0 us1:0                | eu1 |     | eu1
            nodes without a region  | GATHER   | 1:0 us1:5                  | 1   |     | us1
            """)
    void shouldKeepAClientInItsRegionWhileThatHasRoom(String what, PlacementRule rule, String nodes, String home,
            String host, String expected) {
        List<NodeLoad> loads = Stream.of(nodes.split(" ", -1)).map(node -> node.split(":", -1))
                .map(node -> load(node[0], node[1], rule)).toList();

        ChannelPlacement.Choice choice = RegionalPlacement.choose(loads,
                new ChannelPlacement.Question("us1", false, Optional.ofNullable(home), false), Stream.ofNullable(host));

        assertEquals(expected, choice.node().isEmpty() ? choice.verdict().name() : choice.node(), what);
    }

    private static NodeLoad load(String name, String state, PlacementRule rule) {
        CpuLoad cpu = new CpuLoad(state.equals("overloaded") ? LoadLevel.OVERLOADED : LoadLevel.NORMAL, 0);
        return new NodeLoad(name, new NodePlaces(state.length() == 1 ? Integer.parseInt(state) : 0, 0, 9, cpu), 0, 0,
                state.equals("blocked") ? NodeMode.BLOCK_NEW_CONNECTION : NodeMode.NORMAL, !state.equals("away"), rule,
                name.substring(0, name.length() - 1));
    }
}
