package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.cluster.node.ClusterError;
import starling.cluster.node.NodeStatus;
import starling.core.id.ChannelId;
import starling.core.member.CloseReason;
import starling.core.signaling.Placement;
import starling.testing.Timing;

/** What becomes of a cluster when its network is cut: real ledgers, real actor systems, no operator. */
@Tag("slow")
class CutNetworkTest {
    /** Half of the times of production. */
    private static final double FACTOR = 0.5;
    private static final Duration LEASE = Duration.ofMillis((long) (3500 * FACTOR));
    private static final Placement REFUSED = new Placement.Refused(CloseReason.CLUSTER_NO_MAJORITY);

    @TempDir
    private Path dir;
    private ClusterFixture nodes;

    private void cluster(int count) throws Exception {
        nodes = new ClusterFixture(dir, count, FACTOR);
        nodes.startAndForm(count);
    }

    @AfterEach
    void closeNodes() throws Exception {
        nodes.close();
    }

    @Test
    @Tag("cluster")
    @Tag("trial")
    void shouldRefuseOnTheSideOfOneAndGoOnOnTheSideOfTwo() throws Exception {
        cluster(3);
        int alone = nodes.leader();
        int other = alone % 3 + 1;
        int third = other % 3 + 1;
        long before = nodes.node(alone).current().orElseThrow().view().self().incarnation();

        // Of those with the majority; the other two may be without for longer than connections outlive it, and then are right.
        Set<Integer> wronglyClosed = ConcurrentHashMap.newKeySet();
        AtomicBoolean closed = new AtomicBoolean();
        List.of(1, 2, 3).forEach(number -> nodes.node(number).closeInMinority(() -> {
            if (nodes.node(number).state() != NodeStatus.State.NO_MAJORITY) {
                wronglyClosed.add(number);
            } else if (number == alone) {
                closed.set(true);
            }
        }));
        nodes.isolate(alone);
        long cut = System.nanoTime();
        // When this thread looked last and the node still served: it may come too late itself to see when that ended.
        AtomicLong served = new AtomicLong(cut);
        Await.await("refused alone", () -> {
            long look = System.nanoTime();
            if (nodes.node(alone).state() == NodeStatus.State.NO_MAJORITY) {
                return true;
            }
            served.set(look);
            return false;
        });
        Duration after = Duration.ofNanos(served.get() - cut);
        Timing.judge(after.compareTo(LEASE.plusMillis(500)) < 0, "still served after " + after);
        assertEquals(REFUSED, nodes.place(alone, "new", true));
        Await.await("connections are closed there", closed::get);
        Await.await("removed", () -> nodes.connected(other).size() == 2);
        nodes.awaitReady(other, third);
        assertInstanceOf(Placement.Here.class, nodes.placeWhenSettled(other, "other"));
        assertEquals(NodeStatus.State.NO_MAJORITY, nodes.node(alone).state());
        Await.await("removed for good", () -> nodes.node(other).current().orElseThrow().view().members().stream()
                .noneMatch(member -> member.incarnation() == before));

        assertEquals(Set.of(), wronglyClosed, "connections are closed nowhere else");

        nodes.heal();
        nodes.awaitReady(alone, other, third);
        assertNotEquals(before, nodes.node(alone).current().orElseThrow().view().self().incarnation());
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldRefuseOnBothSidesOfTwoAndTwo() throws Exception {
        cluster(4);

        for (int one : List.of(1, 2)) {
            for (int other : List.of(3, 4)) {
                nodes.cut(one, other);
            }
        }
        Await.await("nobody has more than half", () -> List.of(1, 2, 3, 4).stream()
                .allMatch(number -> nodes.node(number).state() == NodeStatus.State.NO_MAJORITY));
        // All at once: each node holds its client for a while, in case the majority returns.
        List<CompletionStage<Placement>> placements = IntStream.rangeClosed(1, 4)
                .mapToObj(number -> nodes.node(number).place(new ChannelId("new"), false, false, List.of())).toList();
        for (int i = 1; i <= 4; i++) {
            assertEquals(REFUSED, ClusterFixture.get(placements.get(i - 1)));
            assertEquals(ClusterError.NO_MAJORITY, nodes.error(nodes.node(i).purgeNode(ThreeNodes.name(i), true)));
        }
        // Longer than the majority would take to remove the others.
        long until = System.nanoTime() + Duration.ofSeconds(8).toNanos();
        Await.await("time", () -> System.nanoTime() - until > 0);
        for (int i = 1; i <= 4; i++) {
            assertEquals(NodeStatus.State.NO_MAJORITY, nodes.node(i).state());
            assertEquals(4, nodes.node(i).current().orElseThrow().view().members().size(), "nobody was removed");
        }

        nodes.heal();
        nodes.awaitReady(1, 2, 3, 4);
    }

    /** A process that was stopped for a minute sees the clock jump; whatever it had heard before is worth nothing. */
    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldRefuseAtOnceWhenItWakesUp() throws Exception {
        cluster(3);
        int sleeper = nodes.leader() % 3 + 1;

        nodes.isolate(sleeper);
        nodes.ahead.put(sleeper, Duration.ofMinutes(1).toNanos());

        assertEquals(NodeStatus.State.NO_MAJORITY, nodes.node(sleeper).state());
        nodes.heal();
        nodes.awaitReady(1, 2, 3);
    }

    /** Two members that cannot reach each other: one of them has to go, and comes back when it can. */
    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldPartTwoThatCannotReachEachOther() throws Exception {
        cluster(3);
        int leader = nodes.leader();
        int one = leader % 3 + 1;
        int other = one % 3 + 1;
        long incarnationOfOne = incarnation(one);
        long incarnationOfOther = incarnation(other);

        nodes.cut(one, other);
        // The one that joined later.
        Await.await("one is removed", () -> !knows(leader, incarnationOfOne) || !knows(leader, incarnationOfOther));
        nodes.heal();

        nodes.awaitReady(1, 2, 3);
    }

    private long incarnation(int node) {
        return nodes.node(node).current().orElseThrow().view().self().incarnation();
    }

    private boolean knows(int node, long incarnation) {
        return nodes.node(node).current().orElseThrow().view().members().stream()
                .anyMatch(member -> member.incarnation() == incarnation);
    }
}
