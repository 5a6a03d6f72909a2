package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What an operator reads of a node since a moment: its log files, and what its process prints. */
record NodeLogs(NodeProcess node, Instant from, int printed) {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** For engineers: has all that libraries say, warnings with stack traces about nodes that have just left among it. */
    private static final String INTERNAL = "internal.jsonl";
    /** A busy machine may need longer for a step of the stop; one that fails has another message. */
    private static final String SLOW_STOP = "STOP-TIMEOUT";
    private static final List<String> FILES = List.of("sora.jsonl", "cluster.jsonl", INTERNAL);

    /** From now on. */
    static NodeLogs of(NodeProcess node) throws IOException {
        return new NodeLogs(node, Instant.now(), node.console().length());
    }

    /** Errors, and whatever operators see with a stack trace. */
    List<String> faults() throws IOException {
        return faultsExcept(SLOW_STOP);
    }

    private List<String> faultsExcept(String tags) throws IOException {
        String excused = ".*(" + tags + ").*";
        List<String> faults = new ArrayList<>();
        for (String name : FILES) {
            for (String line : Files.readAllLines(node.directory().resolve("log").resolve(name))) {
                JsonNode json = JSON.readTree(line);
                boolean trace = json.has("exception") && !name.equals(INTERNAL);
                if ((json.path("level").asText().equals("error") || trace) && !line.matches(excused)
                        && !Instant.parse(json.path("timestamp").asText()).isBefore(from)) {
                    faults.add(name + ": " + line);
                }
            }
        }
        String since = node.console().substring(printed).replaceAll(excused, "");
        if (since.contains("\tat ") || since.contains(" ERROR ")) {
            faults.add(since);
        }
        return faults;
    }

    void assertFaultless() throws IOException {
        assertEquals(List.of(), faults(), node.address()::name);
    }

    /** Tests close their pages without a disconnect, and such a connection times out 16 s later. */
    void assertFaultlessAfterTests() throws IOException {
        assertEquals(List.of(), faultsExcept(SLOW_STOP + "|ICE-CONNECTION-STATE-FAILED"), node.address()::name);
    }
}
