package starling.partition.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.partition.system.Client;
import starling.partition.system.Command;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** A recording has one report, although the other nodes have missed its start or its stop. Node 3 has the coordinator, and reports the session. */
@Tag("slow")
@NullMarked
class RecordingReportTest {
    private static final String START = "Sora_20231220.StartRecording";
    private static final String STOP = "Sora_20231220.StopRecording";

    private final SimulatedCluster cluster = new SimulatedCluster(new SimulatedCluster.Shape(3, 3, false), 1);

    @BeforeEach
    void joinOnTwoNodes() {
        cluster.backend = this::answer;
        cluster.sleep(20_000);
        join(3, Command.SUBJECT);
        join(1, "peer");
        cluster.sleep(1_000);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
        assertEquals(List.of(), cluster.defects);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReportAfterACrashIfNoOtherNodeHadHeardOfTheStart(boolean sessionContinues)
            throws IOException, InterruptedException {
        Testbed.Repair network = isolate();
        call(3, START);
        Testbed.Repair restart = cluster.kill(3);
        cluster.sleep(10_000);
        if (!sessionContinues) {
            cluster.leave(client -> true);
        }

        network.run();
        restart.run();
        cluster.sleep(30_000);

        assertEquals(List.of(3), reporters(), this::history);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLeaveTheReportToANodeThatHadHeardOfTheStart(boolean stopsBeforeRestart)
            throws IOException, InterruptedException {
        call(3, START);
        cluster.sleep(500);
        Testbed.Repair restart = cluster.kill(3);
        cluster.sleep(10_000);
        if (stopsBeforeRestart) {
            call(1, STOP);
        }

        restart.run();
        cluster.sleep(30_000);
        cluster.leave(client -> true);
        cluster.sleep(10_000);

        assertEquals(List.of(1), reporters(), this::history);
    }

    @Test
    void shouldNotReportAnOlderRecordingThatTheOtherNodesHaveForgotten() throws IOException, InterruptedException {
        call(3, START);
        cluster.sleep(10_000);
        Testbed.Repair restart = cluster.kill(3);
        cluster.sleep(10_000);
        call(1, STOP);
        cluster.sleep(5_000);

        cluster.kill(1).run();
        restart.run();
        cluster.sleep(60_000);

        assertTrue(cluster.serves(3), this::history);
        assertEquals(List.of(1), reporters(), this::history);
    }

    @Test
    void shouldReportOnceIfANodeStopsItWhileCutOffAndRejoins() throws IOException, InterruptedException {
        call(3, START);
        cluster.sleep(2_000);
        Testbed.Repair network = isolate();
        call(3, STOP);
        cluster.sleep(10_000);

        network.run();
        cluster.sleep(60_000);

        assertEquals(1, reporters().size(), this::history);
        JsonNode report = cluster.history().webhooks("recording.report", "channel_id", "room").get(0).body();
        assertEquals(2, report.at("/data/archives").size(), this::history);
    }

    private Testbed.Repair isolate() {
        return cluster.cut(3, Set.of(1, 2), Testbed.Cut.ALL);
    }

    private void call(int node, String target) {
        assertEquals(200, cluster.await(cluster.call(node, target, "{\"channel_id\":\"room\"}")).status(),
                this::history);
        cluster.sleep(100);
    }

    private List<Integer> reporters() {
        return cluster.history().webhooks("recording.report", "channel_id", "room").stream()
                .map(report -> Testbed.numberOf(report.body().path("node_name").asText())).toList();
    }

    private String history() {
        return String.join("\n", cluster.history().lines(channel -> true));
    }

    private void join(int node, String name) {
        assertTrue(cluster
                .await(cluster.join(new Client("room", name, Client.Kind.WEBSOCKET, cluster.history().now()), node)));
    }

    private Testbed.Answer answer(JsonNode body) {
        History history = cluster.history();
        if (body.has("type")) {
            history.webhooks.put(body.path("id").asText(), new History.Webhook(history.now(), body));
        } else {
            history.clients.get(body.at("/metadata/access_token").asInt()).connectionId = body.path("connection_id")
                    .asText();
        }
        return new Testbed.Answer(200, body.has("type") ? "{}" : "{\"allowed\":true}");
    }
}
