package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import starling.cluster.node.NodeName;
import starling.core.id.ConnectionId;

/** {@code move}: brings the connections of a channel to one node, and tells what became of them. */
final class MoveCommand {
    static final String USAGE = """
            usage: starling move CHANNEL NODE [--connection CONNECTION] [--config FILE] [--api URL]
            Migrates the channel's live connections from all nodes to NODE. A connection that cannot migrate stays where
            it is. You can call any node of the cluster.
              --connection CONNECTION  migrate only this connection_id
            Exit codes: 0 all are on NODE, 3 some stayed, 1 refused, 2 wrong arguments. See docs/cluster.md.
            """;
    static final int SOME_STAYED = 3;

    private final ApiClient api;
    private final PrintStream out;

    MoveCommand(ApiClient api, PrintStream out) {
        this.api = api;
        this.out = out;
    }

    /** Returns the exit code. */
    int run(List<String> words) throws CommandException {
        JsonNode answer = api.call("Starling_20261225.MoveChannel", parse(new ArrayDeque<>(words)));
        int stayed = answer.path("stayed").intValue();
        out.println(answer.path("moved").intValue() + " moved to " + answer.path("node_name").asText() + ", "
                + answer.path("already_there").intValue() + " there already, " + stayed + " stayed");
        printReasons(answer, out);
        JsonNode silent = answer.path("silent_nodes");
        silent.forEach(node -> out.println(node.asText() + " did not answer: connections there are not counted"));
        return stayed == 0 && silent.isEmpty() ? 0 : SOME_STAYED;
    }

    /** Why connections did not move. */
    static void printReasons(JsonNode answer, PrintStream out) {
        answer.path("reasons").forEach(
                each -> out.println("  " + each.path("connections").asText() + ": " + each.path("reason").asText()));
    }

    private static ObjectNode parse(Deque<String> words) throws CommandException {
        ObjectNode body = ApiClient.body();
        List<String> names = new ArrayList<>();
        while (!words.isEmpty()) {
            String word = words.remove();
            if (word.equals("--connection")) {
                String id = words.isEmpty() ? "" : words.remove();
                expect(ConnectionId.isValid(id),
                        "--connection " + id + ": not a connection (expected: a connection_id, 26 characters)");
                body.put("connection_id", id);
            } else {
                expect(!word.startsWith("-"), word + ": unknown argument (expected: --connection CONNECTION)");
                names.add(word);
            }
        }
        expect(names.size() == 2, "move: " + (names.isEmpty() ? "nothing named" : String.join(" ", names))
                + " (expected: CHANNEL NODE; cluster list shows the nodes)");
        expect(NodeName.parse(names.get(1)).isPresent(),
                names.get(1)
                        + ": not a node (expected: name@address, behind the channel; cluster list shows the nodes)");
        return body.put("channel_id", names.get(0)).put("node_name", names.get(1));
    }
}
