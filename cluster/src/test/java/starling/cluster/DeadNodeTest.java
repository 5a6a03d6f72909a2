package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.core.signaling.Placement;
import starling.testing.Timing;

/** How long the channels of a node that died are served nowhere, in the times of production. */
@Tag("slow")
@Tag("cluster")
@Tag("trial")
@Tag("cluster")
class DeadNodeTest {
    /** By timers 6 s, until the lease of the dead node is over: nobody says here that its process has ended. The rest is for a busy machine. */
    private static final Duration TAKEOVER = Duration.ofSeconds(25);

    @TempDir
    private Path dir;
    private ClusterFixture nodes;

    @BeforeEach
    void formCluster() throws Exception {
        nodes = new ClusterFixture(dir, 3, 1);
        nodes.startAndForm(3);
    }

    @AfterEach
    void closeNodes() throws Exception {
        nodes.close();
    }

    /** The worst case: what dies is the channel's home, the leader of the ledger and the oldest member. */
    @Test
    void shouldServeTheChannelsOfADeadNode() throws Exception {
        int dead = nodes.leader();
        int other = dead % 3 + 1;
        int third = other % 3 + 1;
        assertInstanceOf(Placement.Here.class, nodes.placeWhenSettled(dead, "room"));
        nodes.open(dead, "room");
        assertEquals(new Placement.RedirectTo(ThreeNodes.signalingUrl(dead)), nodes.place(other, "room", false));

        long died = System.nanoTime();
        nodes.kill(dead);
        Await.await("the channel has another node", () -> {
            try {
                Placement placement = nodes.place(other, "room", false);
                return placement instanceof Placement.Here
                        || placement.equals(new Placement.RedirectTo(ThreeNodes.signalingUrl(third)));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });

        Duration took = Duration.ofNanos(System.nanoTime() - died);
        Timing.judge(took.compareTo(TAKEOVER) < 0, "took " + took);
    }
}
