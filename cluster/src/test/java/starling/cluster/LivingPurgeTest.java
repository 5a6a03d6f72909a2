package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.NodeStatus;
import starling.core.signaling.Placement;

/** Of two nodes neither can place a channel's bookkeeping while the other is a member that does not answer. */
@Tag("slow")
class LivingPurgeTest {
    /** @param purged the first has the coordinator of the shards */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldNotHaveToMissANodeThatWasPurgedAlive(int purged, @TempDir Path dir) throws Exception {
        int other = 3 - purged;
        String name = ClusterFixture.name(purged);
        try (ClusterFixture nodes = new ClusterFixture(dir, 2, 1)) {
            nodes.startAndForm(2);
            ClusterView view = nodes.node(other).current().orElseThrow().view();

            ClusterFixture.get(nodes.node(other).purgeNode(name, true));

            Await.await("it is out", () -> {
                Optional<MemberNode> member = view.table().byName(name);
                assertFalse(member.filter(node -> !node.reachable()).isPresent(), "it has fallen silent as a member");
                return member.isEmpty();
            });
            assertInstanceOf(Placement.Here.class, nodes.placeWhenSettled(other, "room"));
            Await.await("it is as new", () -> nodes.node(purged).state() == NodeStatus.State.NOT_INITIALIZED);
        }
    }
}
