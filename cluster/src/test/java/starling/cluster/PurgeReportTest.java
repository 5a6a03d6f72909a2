package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.cluster.journal.SessionVanished;
import starling.cluster.journal.VanishedSessions;
import starling.cluster.node.ClusterError;
import starling.cluster.node.NodeName;
import starling.core.signaling.Placement;

/** What a node had that died and never came back is told by the node that purges it. */
@Tag("slow")
class PurgeReportTest {
    private static final int CHANNELS = 12;

    @TempDir
    Path dir;

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldTellOnceWhatTheBookkeepingKnewOfAPurgedNode() throws Exception {
        // With shorter times nodes may be taken for dead, and their channels for lost, that a busy machine keeps waiting.
        try (ClusterFixture nodes = new ClusterFixture(dir, 3, 1)) {
            ConcurrentLinkedQueue<SessionVanished> told = new ConcurrentLinkedQueue<>();
            VanishedSessions vanished = new VanishedSessions();
            vanished.subscribe(told::add);
            nodes.vanished = vanished;
            nodes.startAndForm(3);
            List<String> channels = IntStream.range(0, CHANNELS).mapToObj(i -> "room " + i).toList();
            channels.forEach(channel -> nodes.open(3, channel));
            for (String channel : channels) {
                assertInstanceOf(Placement.RedirectTo.class, nodes.placeWhenSettled(1, channel));
            }

            nodes.kill(3);
            for (String channel : channels) {
                nodes.placeWhenSettled(1, channel);
            }
            Await.await("node 3 is taken for dead", () -> {
                try {
                    ClusterFixture.get(nodes.node(1).purgeNode(ClusterFixture.name(3), false));
                    return true;
                } catch (Exception refused) {
                    return false;
                }
            });

            // The bookkeeping of some channels was on node 3 itself.
            Await.await("something is told", () -> !told.isEmpty());
            assertEquals(ClusterError.NODE_UNKNOWN,
                    nodes.error(nodes.node(2).purgeNode(ClusterFixture.name(3), false)));
            List<SessionVanished> reports = List.copyOf(told);
            assertEquals(reports.size(), reports.stream().map(SessionVanished::channel).distinct().count());
            for (SessionVanished report : reports) {
                assertEquals(new NodeName(ClusterFixture.name(3)), report.node());
                assertEquals(1, report.total());
            }
        }
    }
}
