package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Files;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * What an operator does to nodes during a call, on one cluster because each takes long to form. {@link MovingTest} and {@link FailoverTest}
 * judge how long the call pauses.
 */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class NodeReplacementTest {
    @Test
    void shouldDrainOneNodeAndReplaceAnotherThatDied(Stage stage) throws Exception {
        try (Cluster cluster = Cluster.start("replacement", "127.0.53.", MovingCall.SETTINGS)) {
            MovingCall call = new MovingCall(stage.channel(), cluster.signalingUrl(1), stage.participant(),
                    stage.participant(), UnaryOperator.identity());
            NodeProcess drained = cluster.nodeOf(call.people.get(0).served());

            NodeProcess target = drain(cluster, drained, call);
            assertEquals(0, drained.command("drain", "--cancel").waitFor());
            kill(cluster, target, call);
            replace(cluster, target, drained);
        }
    }

    /** Returns the node that has the call afterwards. */
    private static NodeProcess drain(Cluster cluster, NodeProcess node, MovingCall call) throws Exception {
        assertEquals(0, node.drain("--move", 120), Files.readString(node.directory().resolve("drain.log")));

        call.goOn();
        call.assertNothingNoticed();
        String host = call.people.get(0)
                .until("r.transport && r.transport.address !== '" + node.address().host() + "'", MovingCall.LIMIT)
                .at("/transport/address").asText();
        return cluster.node(Integer.parseInt(host.replaceAll(".*\\.", "")));
    }

    private static void kill(Cluster cluster, NodeProcess node, MovingCall call) throws Exception {
        node.kill();
        node.awaitStopped();

        Participant.Join again = Participant.options("sendrecv", call.channel, cluster.signalingUrls());
        for (Participant person : call.people) {
            person.rejoin(again, MovingCall.LIMIT);
            assertNotEquals(node.address().signalingUrl(), person.served());
        }
        call.goOn();
        call.people.forEach(Participant::leave);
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
