package starling.cluster.drain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import starling.cluster.EmptyNode;
import starling.cluster.membership.LocalNode;
import starling.cluster.membership.SharedSettings;
import starling.cluster.move.FakeMoves;
import starling.cluster.move.MoveTally;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeUrls;
import starling.cluster.placement.PlacementRule;
import starling.media.port.ConnectionLimit;

/** The mode before, during and after; closing itself is tried with whole nodes. */
class NodeDrainTest {
    private final LocalNode local = new LocalNode(new NodeName("node-01@127.0.0.1"), new NodeUrls("", ""), "2026.1.0",
            new ConnectionLimit(10), Optional.empty(), false, "",
            SharedSettings.of(PlacementRule.GATHER, List.of(), new SecureRandom()));
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final NodeDrain drain = new NodeDrain(local, EmptyNode.members(), () -> 0, Optional::empty, () -> 0,
            (delay, task) -> tasks.add(task));

    @Test
    void shouldRestoreTheModeOfBeforeWhenCancelled() {
        local.changeMode(NodeMode.BLOCK_NEW_SESSION);

        drain.start();
        drain.start();
        assertTrue(drain.status().draining());
        assertEquals(NodeMode.BLOCK_NEW_CONNECTION, local.mode());
        drain.cancel();

        assertFalse(drain.status().draining());
        assertEquals(NodeMode.BLOCK_NEW_SESSION, local.mode());
    }

    @Test
    void shouldLeaveAModeAloneThatAnOperatorChoseMeanwhile() {
        drain.start();
        local.changeMode(NodeMode.BLOCK_NEW_SESSION);

        assertFalse(drain.status().draining());
        drain.cancel();

        assertEquals(NodeMode.BLOCK_NEW_SESSION, local.mode());
    }

    @Test
    void shouldHaveClosedAtOnceWhenNobodyIsThere() {
        assertTrue(drain.close(Duration.ofMinutes(1)).toCompletableFuture().isDone());
        assertFalse(drain.status().closing());
        assertEquals(0, tasks.size());
    }

    @Test
    void shouldMoveUntilCancelledAndSayWhatIsInTheWay() {
        local.connections().take(InetAddress.getLoopbackAddress(), () -> {});

        drain.move(Optional.empty());
        drain.move(Optional.empty());
        tasks.remove().run();
        assertEquals(NodeMode.BLOCK_NEW_CONNECTION, local.mode());
        assertEquals(new NodeDrain.Moves(true, MoveTally.NONE, "this node is in no cluster at the moment"),
                drain.status().moves());

        drain.cancel();
        tasks.remove().run();

        assertEquals(new NodeDrain.Moves(false, MoveTally.NONE, ""), drain.status().moves());
        assertEquals(0, tasks.size());
    }

    @Test
    void shouldEndMovingWhenNobodyIsLeft() {
        drain.move(Optional.empty());
        tasks.remove().run();

        assertTrue(drain.status().draining());
        assertFalse(drain.status().moves().moving());
        assertEquals(0, tasks.size());
    }

    @Test
    void shouldWaitForStandbysOnlyWithAThirdNodeAndUntilTheTimeout() {
        FakeMoves others = new FakeMoves().node("owner", 2, 10);
        AtomicLong nanos = new AtomicLong();
        NodeDrain standby = new NodeDrain(local, EmptyNode.members(), () -> 2, () -> Optional.of(others), nanos::get,
                (delay, task) -> tasks.add(task));
        standby.move(Optional.empty());
        assertEquals(0, standby.status().standbys());

        others.node("third", 0, 10);
        tasks.remove().run();
        assertEquals(2, standby.status().standbys());
        assertTrue(standby.status().moves().moving());

        nanos.set(NodeDrain.STANDBY_TIMEOUT.toNanos());
        tasks.remove().run();
        assertEquals(0, standby.status().standbys());
        assertFalse(standby.status().moves().moving());
    }
}
