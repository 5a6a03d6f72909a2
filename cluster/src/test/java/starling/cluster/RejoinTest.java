package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.cluster.ledger.Formation;
import starling.cluster.node.NodeStatus;
import starling.core.id.ChannelId;
import starling.core.member.CloseReason;
import starling.core.signaling.Placement;

/** What becomes of a cluster when nodes leave, die and come back: real ledgers, real actor systems, no operator. */
@Tag("slow")
class RejoinTest {
    /** Half of the times of production. */
    private static final double FACTOR = 0.5;

    @TempDir
    private Path dir;
    private ClusterFixture nodes;

    private void cluster() throws Exception {
        nodes = new ClusterFixture(dir, 3, FACTOR);
        nodes.startAndForm(3);
    }

    @AfterEach
    void closeNodes() throws Exception {
        nodes.close();
    }

    /** The bookkeeping of some of these channels was on the node that leaves, of others the home was. */
    @Test
    void shouldKeepChannelsTogetherWhenANodeLeaves() throws Exception {
        cluster();
        Map<String, Integer> homes = new HashMap<>();
        for (int i = 0; i < 12; i++) {
            String channel = "stays-" + i;
            int contacted = 1 + i % 3;
            Placement placement = nodes.place(contacted, channel, false);
            int home = placement instanceof Placement.RedirectTo to
                    ? to.location().charAt("ws://127.0.0.".length()) - '0'
                    : contacted;
            assertInstanceOf(Placement.Here.class, nodes.place(home, channel, true));
            nodes.open(home, channel);
            homes.put(channel, home);
        }
        assertEquals(Set.of(1, 2, 3), new HashSet<>(homes.values()));

        nodes.half(3).branches.clear();
        NodeSupervisor third = nodes.node(3);
        nodes.stop(3);

        for (Map.Entry<String, Integer> channel : homes.entrySet()) {
            for (int node = 1; node <= 2; node++) {
                int contacted = node;
                Placement placement = nodes.placeWhenSettled(contacted, channel.getKey());
                if (channel.getValue() != 3) {
                    Placement expected = channel.getValue() == contacted
                            ? new Placement.Here(Optional.of(nodes.half(contacted).branches
                                    .get(new ChannelId(channel.getKey())).session()),
                                    ((Placement.Here) placement).counts())
                            : new Placement.RedirectTo(ThreeNodes.signalingUrl(channel.getValue()));
                    assertEquals(expected, placement, channel.getKey());
                }
            }
        }
        Await.await("two nodes",
                () -> nodes.node(1).listNodes().stream().filter(ClusterNode::connected).count() == 2);
        assertEquals(3, nodes.node(1).listNodes().size(), "it is still registered");
        assertEquals(NodeStatus.State.STOPPING, third.state());
        assertEquals(new Placement.Refused(CloseReason.SERVER_SHUTDOWN),
                ClusterFixture.get(third.place(new ChannelId("late"), false, false, List.of())));
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldLetANodeThatStoppedComeBackByItself() throws Exception {
        cluster();
        assertInstanceOf(Placement.Here.class, nodes.placeWhenSettled(2, "room"));
        nodes.open(2, "room");

        nodes.stop(3);
        nodes.start(3);

        nodes.awaitReady(3);
        Await.await("three nodes", () -> nodes.connected(1).size() == 3);
        assertEquals(new Placement.RedirectTo(ThreeNodes.signalingUrl(2)), nodes.placeWhenSettled(3, "room"));
    }

    /** Thrown out, as after a partition: the local half never notices, the clustered half starts again and comes back. */
    @Test
    void shouldComeBackByItselfAfterBeingThrownOut() throws Exception {
        cluster();
        nodes.open(3, "survives");
        ClusterSystem firstLife = nodes.node(3).current().orElseThrow();
        long oldIncarnation = firstLife.view().self().incarnation();

        Cluster.get(nodes.node(1).current().orElseThrow().system()).manager()
                .tell(new Down(Cluster.get(firstLife.system()).selfMember().address()));

        Await.await("another life", () -> nodes.node(3).current().filter(life -> life != firstLife).isPresent()
                && nodes.node(3).state() == NodeStatus.State.READY && nodes.node(3).listNodes().size() == 3);
        ClusterNode row = nodes.node(3).listNodes().get(2);
        assertEquals(2, row.details().orElseThrow().membership().epoch());
        assertNotEquals(oldIncarnation, nodes.node(3).current().orElseThrow().view().self().incarnation());
        Await.await("its report at node 1",
                () -> nodes.node(1).listNodes().size() == 3
                        && nodes.node(1).listNodes().get(2).details().filter(node -> node.membership().epoch() == 2)
                                .isPresent());
        assertEquals(new Placement.RedirectTo(ThreeNodes.signalingUrl(3)), nodes.placeWhenSettled(1, "survives"));
        assertInstanceOf(Placement.Here.class, nodes.placeWhenSettled(3, "survives"));
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldComeBackAfterTheRestartOfOneAndOfAll() throws Exception {
        cluster();

        nodes.kill(2);
        nodes.start(2);
        nodes.awaitReady(1, 2, 3);
        Await.await("whole again", () -> nodes.connected(2).size() == 3);

        nodes.kill(1, 2, 3);
        nodes.start(3, 1);
        nodes.awaitReady(1, 3);
        nodes.start(2);
        nodes.awaitReady(1, 2, 3);
        for (int i = 1; i <= 3; i++) {
            int node = i;
            Await.await("one cluster", () -> nodes.connected(node).size() == 3);
        }
        // The second formation, or a later one if it was not known at first whether the second had been agreed on.
        Await.await("one formation", () -> {
            Formation formation = nodes.ledger(1).state().formation();
            return formation.number() >= 2 && formation.equals(nodes.ledger(2).state().formation())
                    && formation.equals(nodes.ledger(3).state().formation());
        });
    }
}
