package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.core.settings.ClusterRelaySettings;

/** A new secret for three whole nodes, but for HTTP and media, as {@code docs/cluster.md} has it done. */
@Tag("slow")
class SecretChangeTest {
    private static final String OLD = "the-old-secret-of-all-nodes";
    private static final String NEW = "the-new-secret-of-all-nodes";
    private static final String CHANNEL = "goes on";

    private final List<StarlingNode> nodes = new ArrayList<>();
    private final List<SignalingClient> clients = new ArrayList<>();
    private int port;

    private StarlingNode start(int number, List<String> secrets) {
        return StarlingNode.start(ThreeNodes.settings(number, port, true, 100,
                new ClusterRelaySettings(true, false, true), secrets), new ScriptedMediaNode());
    }

    @AfterEach
    void stop() throws Exception {
        ThreeNodes.stop(nodes);
    }

    /** Each two neighbouring stages of the change meet, with a third of the restarts. */
    @Test
    void shouldGoOnWithNodesInDifferentRounds() throws Exception {
        formWithClients(List.of(OLD, NEW));

        restart(1, List.of(NEW, OLD));
        restart(2, List.of(NEW, OLD));
        restart(3, List.of(NEW));
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldGoOnWhileTheSecretIsChangedInThreeRounds() throws Exception {
        formWithClients(List.of(OLD));

        for (List<String> secrets : List.of(List.of(OLD, NEW), List.of(NEW, OLD), List.of(NEW))) {
            for (int number = 1; number <= 3; number++) {
                restart(number, secrets);
            }
        }
    }

    /** The first node has only the old secret. */
    private void formWithClients(List<String> ofOthers) throws Exception {
        ThreeNodes.form(nodes, (number, free) -> {
            port = free;
            return start(number, number == 1 ? List.of(OLD) : ofOthers);
        });
        for (StarlingNode node : nodes) {
            clients.add(new SignalingClient(node).connect(CHANNEL, false));
            clients.get(clients.size() - 1).await("offer");
        }
    }

    private void restart(int number, List<String> secrets) throws Exception {
        nodes.get(number - 1).terminate().toCompletableFuture().get(60, TimeUnit.SECONDS);
        // The others have kept the majority.
        for (int other = 1; other <= 3; other++) {
            if (other != number) {
                SignalingClient newcomer = new SignalingClient(nodes.get(other - 1)).connect("new", false);
                assertEquals("offer", newcomer.awaitOutcome(), "without node " + number);
                newcomer.vanish();
            }
        }
        nodes.set(number - 1, start(number, secrets));
        assertFalse(nodes.get(number - 1).cluster().open());
        ThreeNodes.awaitReady(nodes);

        // Whoever was in the channel on the other nodes still is, and hears of who comes back.
        SignalingClient back = new SignalingClient(nodes.get(number - 1)).connect(CHANNEL, false);
        String connection = back.awaitAll(3).get(0).path("connection_id").asText();
        clients.remove(number - 1);
        for (SignalingClient client : clients) {
            JsonNode told;
            do {
                told = client.await("notify");
            } while (!told.path("connection_id").asText().equals(connection));
            assertEquals(3, told.path("channel_connections").asInt(), told.toString());
        }
        clients.add(number - 1, back);
    }
}
