package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** One of three nodes has all calls, of two people each, hands them to the others, and stops. More of them: {@code -Ddrain.calls=200}. */
@Tag("trial")
@Tag("migration")
@Isolated
class DrainByMovingTest {
    private static final String NAME = "drain-by-moving";
    private static final int CALLS = Integer.getInteger("drain.calls", 20);
    /** Options of the load tool, separated by commas. Many calls need a low packet rate, or they saturate a small machine. */
    private static final String MEDIA = System.getProperty("drain.media", "--video-kbps=100");
    private static final int PEOPLE = 2 * CALLS;
    private static final int DRAIN_SECONDS = 30;
    /** Far more than a move takes: nodes and clients share a machine. */
    private static final int LONGEST_PAUSE_SECONDS = 3;
    /** Of the load tool, a second each: so long it watches a call after its move. */
    private static final int REPORTS_AFTERWARDS = 4;

    @Test
    void shouldEmptyANodeAndLoseNoCall() throws Exception {
        try (Cluster cluster = Cluster.start(Directories.module().resolve("target").resolve(NAME), "127.0.47.",
                "cluster_affinity = false\n", Directories.root(), NodeProcess.SHIPPED_JVM_OPTIONS, 3)) {
            NodeProcess node = cluster.node(1);
            List<String> arguments = new ArrayList<>(List.of("stay", "--movable", "--url=" + cluster.signalingUrl(1),
                    "--channels=" + CALLS, "--people=2", "--max-away=" + LONGEST_PAUSE_SECONDS, "--json"));
            arguments.addAll(List.of(MEDIA.split(",")));
            Process people = LoadProcess.start(NAME, arguments);
            try {
                node.await("have everybody",
                        () -> Files.readAllLines(LoadProcess.progress(NAME)).contains("measuring"));
                long began = System.nanoTime();
                int drained = node.drain("--move", DRAIN_SECONDS);
                System.out.println(
                        NAME + ": empty after " + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
                assertEquals(0, drained, Files.readString(node.directory().resolve("drain.log")));
                node.stop();
                node.awaitStopped();
                int reports = Files.readAllLines(LoadProcess.progress(NAME)).size() + REPORTS_AFTERWARDS;
                cluster.node(2).await("go on", () -> Files.readAllLines(LoadProcess.progress(NAME)).size() >= reports);
            } finally {
                people.destroy();
                assertTrue(people.waitFor(30, TimeUnit.SECONDS));
            }
            assertNothingNoticed(people.exitValue());
        }
    }

    private static void assertNothingNoticed(int exitCode) throws Exception {
        JsonNode result = new ObjectMapper().readTree(LoadProcess.output(NAME).toFile());
        System.out.println(NAME + " " + result);
        assertEquals(PEOPLE, result.path("moves_followed").asInt(), result::toPrettyString);
        assertTrue(result.path("ended").isEmpty(), result::toPrettyString);
        assertFalse(result.path("notified").has("connection.created"), result::toPrettyString);
        assertFalse(result.path("notified").has("connection.destroyed"), result::toPrettyString);
        assertEquals(0, exitCode, result::toPrettyString);
    }
}
