package starling.partition.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.partition.system.Client;
import starling.partition.system.Command;
import starling.partition.system.History;
import starling.partition.system.Scenario;
import starling.partition.system.Testbed;

/** A client misses its removal, and reconnects through a node that has missed it too. */
@Tag("slow")
class MissedEndsTest {

    private static final String CHANNEL = "room";

    @ParameterizedTest
    @CsvSource({"KILL, 3", "PAUSE, 3", "ISOLATE, 3", "KILL, 5", "PAUSE, 5"})
    void shouldRefuseItAsSoonAsTheNodeIsBack(Scenario.Fault fault, int nodes) throws IOException, InterruptedException {
        for (int seed = 0; seed < 4; seed++) {
            try (SimulatedCluster cluster = new SimulatedCluster(
                    new SimulatedCluster.Shape(nodes, nodes, seed % 2 == 0),
                    seed)) {
                cluster.backend = body -> authorize(cluster.history(), body);
                cluster.sleep(20_000);
                // Of five nodes two are away, so the first one that is asked may know nothing either.
                List<Testbed.Repair> repairs = IntStream.rangeClosed(nodes / 2 + 2, nodes)
                        .mapToObj(node -> fail(cluster, fault, node)).toList();
                cluster.sleep(20_000);
                Client removed = join(cluster, 1, "");
                Client left = join(cluster, 1, "");
                cluster.leave(left::equals);
                assertEquals(200, cluster.await(cluster.call(1, "Sora_20151104.DisconnectConnection",
                        "{\"channel_id\":\"room\",\"connection_id\":\"" + removed.connectionId + "\"}")).status());
                cluster.sleep(1_000);
                for (Testbed.Repair repair : repairs) {
                    repair.run();
                }
                cluster.queue.run(60 * EventQueue.SECOND, () -> cluster.serves(nodes));

                Client again = join(cluster, nodes, removed.connectionId);
                String history = String.join("\n", cluster.history().lines(channel -> true));
                assertTrue(history.contains(again + " ends: closed by the server: 4490 DISCONNECTED-API"), history);
                assertNotEquals(History.NEVER, join(cluster, nodes, left.connectionId).joined, history);
                assertEquals(List.of(), cluster.defects);
            }
        }
    }

    /** More than one batch. */
    @Test
    void shouldRefuseAllThatAnotherMemberHasRemoved() throws IOException {
        try (SimulatedCluster cluster = new SimulatedCluster(new SimulatedCluster.Shape(3, 3, false), 1)) {
            cluster.backend = body -> authorize(cluster.history(), body);
            cluster.sleep(20_000);
            List<Client> removed = Stream.generate(() -> join(cluster, 1, "")).limit(55).toList();
            cluster.await(cluster.call(1, "Sora_20151104.DisconnectChannel", "{\"channel_id\":\"room\"}"));
            cluster.sleep(1_000);

            assertTrue(removed.stream().allMatch(client -> client.joined != History.NEVER));
            assertTrue(
                    removed.stream().allMatch(client -> join(cluster, 2, client.connectionId).joined == History.NEVER));
            assertNotEquals(History.NEVER, join(cluster, 2, "").joined);
        }
    }

    private static Testbed.Repair fail(SimulatedCluster cluster, Scenario.Fault fault, int node) {
        return switch (fault) {
            case KILL -> cluster.kill(node);
            case PAUSE -> cluster.pause(node);
            default -> cluster.cut(node, Set.of(1, 2), Testbed.Cut.ALL);
        };
    }

    private static Client join(SimulatedCluster cluster, int node, String previousId) {
        Client client = new Client(CHANNEL, Command.VIEWER + cluster.nextSerial(), Client.Kind.WEBSOCKET,
                cluster.history().now());
        client.previousId = previousId;
        cluster.await(cluster.join(client, node));
        return client;
    }

    private static Testbed.Answer authorize(History history, JsonNode body) {
        if (!body.has("type")) {
            history.clients.get(body.at("/metadata/access_token").asInt()).connectionId = body.path("connection_id")
                    .asText();
        }
        return new Testbed.Answer(200, body.has("type") ? "{}" : "{\"allowed\":true}");
    }
}
