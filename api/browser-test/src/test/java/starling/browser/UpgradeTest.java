package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Three nodes of the version before are replaced by this one's, one by one as {@code docs/operations.md} says, and back again, while
 * people who know all URLs are in calls. Builds the version before: {@code -Dupgrade.from=COMMIT}.
 */
@Tag("slow")
@Order(0) // the released nodes need no start cache, which CI may still be training
@EnabledIfSystemProperty(named = "upgrade.from", matches = ".+", disabledReason = "needs the last release in the git history")
class UpgradeTest {
    private static final int CHANNELS = 6;
    private static final int PEOPLE = 3;
    private static final int NODES = 3;
    private static final String LIST = "Sora_20201013.ListConnections";
    private static final String PUSH = "Sora_20160711.PushConnection";
    private static final int DRAIN_SECONDS = 20;
    /** The stop that follows closes the rest. */
    private static final int LEFT_AT_DEADLINE = 3;
    private static final long LONGEST_AWAY_MILLIS = 5_000;

    /** The short form for CI: one node is upgraded, and a call migrates to it and back. It judges no time. */
    @Test
    void shouldShareACallBetweenReleasedNodesAndAnUpgradedOne() throws Exception {
        Path before = ReleaseBefore.build(System.getProperty("upgrade.from"));
        String name = "upgrade-one";
        try (Cluster cluster = Cluster.start(name, "127.0.43.", "cluster_affinity = false\n", before)) {
            Instant began = Instant.now();
            replace(cluster, 2, Directories.root());
            NodeProcess released = cluster.node(1);
            NodeProcess upgraded = cluster.node(2);
            Process people = LoadProcess.start(name,
                    List.of("stay", "--movable", "--url=" + cluster.signalingUrl(1), "--channels=1", "--people=2"));
            try {
                released.await("list both clients", () -> released.operation(LIST, "").size() == 2);
                JsonNode connections = released.operation(LIST, "");
                ObjectNode first = connections.get(0).<ObjectNode>deepCopy().retain("channel_id", "connection_id");
                assertFoundFromEveryNode(cluster, connections);

                upgraded.takeOver(first);
                assertFoundFromEveryNode(cluster, connections);
                awaitRelayedMedia(released);
                awaitRelayedMedia(upgraded);

                released.takeOver(first);
                assertFoundFromEveryNode(cluster, connections);

                // On a busy machine a drain closes clients that are too slow to migrate, so it comes last.
                upgraded.takeOver(first);
                assertEquals(0, upgraded.drain("--move", 120));
                assertUnderstood(cluster, began);
            } finally {
                people.destroy();
                assertTrue(people.waitFor(30, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldKeepPeopleInTheirCallsWhileNodesAreReplacedAndBack() throws Exception {
        Path before = ReleaseBefore.build(System.getProperty("upgrade.from"));
        try (Cluster cluster = Cluster.start("upgrade", "127.0.43.", "", before)) {
            assertNobodyAway("upgrade", cluster, Directories.root());
            assertNobodyAway("way-back", cluster, before);
        }
    }

    /** Calls migrate between nodes of both versions in both directions, and outlive their first node. */
    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldMoveAndFindCallsWhileNodesAreReplacedAndBack() throws Exception {
        Path before = ReleaseBefore.build(System.getProperty("upgrade.from"));
        String name = "upgrade-by-moving";
        Instant began = Instant.now();
        try (Cluster cluster = Cluster.start(name, "127.0.43.", "cluster_affinity = false\n", before)) {
            Process people = LoadProcess.start(name, List.of("stay", "--movable", "--url=" + cluster.signalingUrl(1),
                    "--channels=" + CHANNELS, "--people=" + PEOPLE, "--json"));
            try {
                cluster.node(1).await("have everybody",
                        () -> Files.readAllLines(LoadProcess.progress(name)).contains("measuring"));
                JsonNode connections = cluster.node(1).operation(LIST, "");
                assertEquals(CHANNELS * PEOPLE, connections.size());
                for (Path program : List.of(Directories.root(), before)) {
                    for (int number = 1; number <= NODES; number++) {
                        NodeProcess node = cluster.node(number);
                        assertEquals(0, node.drain("--move", 3 * DRAIN_SECONDS));
                        replace(cluster, number, program);
                        assertFoundFromEveryNode(cluster, connections);
                        String answer = cluster.node(program.equals(before) ? NODES : number)
                                .post("Starling_20261227.SetChannelState",
                                        "{\"channel_id\": %s, \"state\": {\"slide\": 1}}"
                                                .formatted(connections.get(0).get("channel_id")))
                                .body();
                        assertTrue(answer.contains("slide"), answer);
                    }
                }
                assertUnderstood(cluster, began);
            } finally {
                people.destroy();
                assertTrue(people.waitFor(30, TimeUnit.SECONDS));
            }
        }
    }

    private static void awaitRelayedMedia(NodeProcess node) throws Exception {
        node.await("receive relayed media", () -> node.operation("Sora_20171010.GetStatsReport", "")
                .path("cluster_relay").findValues("total_received").stream().anyMatch(count -> count.asLong() > 0));
    }

    private static void assertFoundFromEveryNode(Cluster cluster, JsonNode connections) throws Exception {
        List<NodeProcess> nodes = IntStream.rangeClosed(1, NODES).mapToObj(cluster::node).toList();
        for (NodeProcess first : nodes) {
            first.awaitConnected(NODES);
            for (JsonNode connection : connections) {
                String push = "{\"channel_id\": %s, \"connection_id\": %s, \"data\": {}}"
                        .formatted(connection.get("channel_id"), connection.get("connection_id"));
                HttpResponse<String> answer = first.post(PUSH, push);
                for (int redirects = 0; answer.statusCode() == 307 && redirects < 2; redirects++) {
                    String location = answer.headers().firstValue("location").orElseThrow();
                    answer = nodes.stream().filter(node -> location.startsWith(node.address().apiUrl())).findFirst()
                            .orElseThrow().post(PUSH, push);
                }
                assertEquals(200, answer.statusCode(), first.address().name() + " " + push + ": " + answer.body());
            }
        }
    }

    /** Replaces all nodes. */
    private static void assertNobodyAway(String name, Cluster cluster, Path program) throws Exception {
        Instant began = Instant.now();
        Process people = LoadProcess.start(name, List.of("stay", "--url=" + cluster.signalingUrl(1),
                "--url=" + cluster.signalingUrl(2), "--url=" + cluster.signalingUrl(3), "--channels=" + CHANNELS,
                "--people=" + PEOPLE, "--json"));
        try {
            cluster.awaitConnections(CHANNELS * PEOPLE);
            for (int number = 1; number <= NODES; number++) {
                replace(cluster, number, program);
            }
            cluster.awaitConnections(CHANNELS * PEOPLE);
            assertUnderstood(cluster, began);
        } finally {
            people.destroy();
            assertTrue(people.waitFor(30, TimeUnit.SECONDS));
        }
        JsonNode result = new ObjectMapper().readTree(LoadProcess.output(name).toFile());
        System.out.println(name + " " + result);
        assertEquals(CHANNELS * PEOPLE, result.path("there").asInt(), result::toPrettyString);
        assertTrue(result.path("connected_again").asInt() >= CHANNELS * PEOPLE, result::toPrettyString);
        assertTrue(result.path("silence_max_ms").asDouble() <= LONGEST_AWAY_MILLIS, result::toPrettyString);
    }

    /** The steps of the documentation. */
    private static void replace(Cluster cluster, int number, Path program) throws Exception {
        NodeProcess node = cluster.node(number);
        int drained = node.drain(DRAIN_SECONDS);
        assertTrue(drained == 0 || drained == LEFT_AT_DEADLINE, "drain ended with " + drained);
        node.stop();
        node.awaitStopped();
        cluster.restart(number, program);
        cluster.node(number % NODES + 1).awaitConnected(NODES);
    }

    /** No node has complained of another, or lost a session. */
    private static void assertUnderstood(Cluster cluster, Instant since) throws Exception {
        for (int number = 1; number <= NODES; number++) {
            NodeProcess node = cluster.node(number);
            new NodeLogs(node, since, 0).assertFaultless();
            String log = Files.readString(node.directory().resolve("log/internal.jsonl"));
            for (String sign : List.of("Failed to deserialize", "LEDGER-UNKNOWN-ENTRY", "SESSION-VANISHED",
                    "JOURNAL-DAMAGED")) {
                assertFalse(log.contains(sign), () -> sign + " at " + node.address().name());
            }
        }
    }
}
