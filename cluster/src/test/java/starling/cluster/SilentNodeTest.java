package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.cluster.ClusterFixture.get;
import static starling.cluster.ClusterFixture.name;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.cluster.members.AllMembers;
import starling.cluster.move.ClusterMoves;
import starling.cluster.node.ClusterError;
import starling.cluster.node.NodeName;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ConnectionId;
import starling.media.move.MoveRequest;

/** What a node's silence says of a connection that began on another one, and is not there. */
@Tag("slow")
class SilentNodeTest {
    private final MovingMembers asking = new MovingMembers();
    private final MovingMembers silent = new MovingMembers();

    @Test
    void shouldCountOnlyOnceConnectionsHaveMovedToIt(@TempDir Path dir) throws Exception {
        silent.lists = new CompletableFuture<>();
        try (ClusterFixture cluster = new ClusterFixture(dir, 2, 1)) {
            try {
                cluster.rule = PlacementRule.GATHER;
                cluster.members = number -> Optional.of((number == 1 ? asking : silent).port());
                cluster.startAndForm(2);
                ask(cluster);
            } finally {
                silent.lists.complete(null);
            }
        }
    }

    private void ask(ClusterFixture cluster) throws Exception {
        ClusterSystem life = cluster.node(1).current().orElseThrow();
        ClusterMoves moves = life.moves().orElseThrow();
        AllMembers members = new AllMembers(name(1), asking.port(), () -> Optional.of(life.locator()),
                life.system().ignoreRef(), termination -> {});
        Await.await("its report", () -> cluster.connected(1).size() == 2 && moves.destinations().obstacle().isEmpty());
        members.sessions(Optional.empty());
        assertTrue(silent.listing.await(30, TimeUnit.SECONDS));
        ConnectionId ended = ConnectionId.random(cluster.random, new NodeName(name(1)).key());

        assertEquals(Optional.empty(), get(members.owner(ended)));

        get(moves.destinations().target(name(2))
                .ask(new MoveRequest(ended, 7, MoveRequest.Step.PREPARE, 0, new byte[0]), Duration.ofSeconds(20)));
        Await.await("its next report", () -> life.memberCalls().others().stream()
                .anyMatch(node -> node.facts().orElseThrow().sharing().hosts()));
        assertEquals(ClusterError.NODE_UNREACHABLE, cluster.error(members.owner(ended).thenAccept(node -> {})));
    }
}
