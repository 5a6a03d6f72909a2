package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Files;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * What an operator does to nodes during a call, on one cluster because each takes long to form. {@link MovingTest} and {@link FailoverTest}
 * judge how long the call pauses.
 */
@Tag("slow")
@Order(3)
@ExtendWith(Stage.Extension.class)
@Tag("trial")
@Tag("cluster")
class NodeReplacementTest {
    @Test
    void shouldMoveACallDrainANodeAndReplaceOneThatDied(Stage stage) throws Exception {
        try (Cluster cluster = Cluster.start("replacement", "127.0.53.", MovingCall.SETTINGS)) {
            MovingCall call = new MovingCall(stage.channel(), cluster.signalingUrl(1), stage.participant(),
                    stage.participant(), UnaryOperator.identity());
            NodeProcess survivor = cluster.node(cluster.nodeOf(call.people.get(0).served()).address().number() % 3 + 1);

            survivor.takeOver(Driver.parameters().put("channel_id", call.channel));
            call.goOn();
            call.assertNothingNoticed();

            drain(survivor);
            call.people.forEach(Participant::leave);
            Participant.Join again = Participant.options("sendrecv", stage.channel(), cluster.signalingUrls());
            call.people.forEach(person -> person.join(again));
            NodeProcess victim = cluster.nodeOf(call.people.get(0).served());
            assertNotEquals(survivor, victim, "a drained node takes no call");
            assertEquals(0, survivor.command("drain", "--cancel").waitFor());

            victim.kill();
            victim.awaitStopped();
            call.people.forEach(person -> person.rejoin(again, MovingCall.LIMIT));
            call.goOn();
            call.people.forEach(Participant::leave);

            replace(cluster, victim, survivor);
        }
    }

    /** On a busy machine a drain closes clients that are too slow to move, so only {@link DrainByMovingTest} asserts that it closes none. */
    private static void drain(NodeProcess node) throws Exception {
        assertEquals(0, node.drain("--move", 120), Files.readString(node.directory().resolve("drain.log")));
        assertEquals(0, node.operation("Sora_20171010.GetStatsReport", "").path("total_ongoing_connections").asInt(-1));
    }

    private static void replace(Cluster cluster, NodeProcess dead, NodeProcess contact) throws Exception {
        contact.purge(dead);
        assertFalse(contact.operation("Sora_20211215.ListClusterNodes", "").findValuesAsText("node_name")
                .contains(dead.address().name()));

        Cluster.delete(dead.directory());
        NodeProcess fresh = cluster.launch(dead.address().number(), Directories.root());
        fresh.awaitStarted();
        fresh.register(contact);
        fresh.awaitReady();
        contact.awaitConnected(3);
    }
}
