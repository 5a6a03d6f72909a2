package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import starling.cluster.node.ClusterError;
import starling.cluster.node.FailureTolerance;
import starling.cluster.node.NodeMode;
import starling.core.text.Written;

/** {@code cluster init|register|purge|list|mode}: calls the API, and prints its answer in words. */
final class ClusterCommand {
    static final String USAGE = """
            usage: starling cluster init NODE...          forms a cluster of exactly these nodes
                   starling cluster register CONTACT      adds the called node to CONTACT's cluster
                   starling cluster purge NODE [--force]  removes a node permanently; --force: even if it is running
                   starling cluster list                  shows the nodes
                   starling cluster mode [MODE]           shows or changes the called node's mode:
                                                          normal, block_new_session, block_new_connection
            --config FILE or --api URL selects the node to call. Exit codes: 0 done, 1 refused, 2 wrong arguments.
            """;

    private static final String LIST = "Sora_20211215.ListClusterNodes";
    /** How often the list of nodes is read, once a second, after a change with an unknown outcome. */
    private static final int OUTCOME_POLLS = 30;

    private final ApiClient api;
    private final PrintStream out;
    private final PrintStream err;
    private final DrainCommand.Pause pause;

    /** @param err for warnings, so that scripts can read {@code out} */
    ClusterCommand(ApiClient api, PrintStream out, PrintStream err, DrainCommand.Pause pause) {
        this.api = api;
        this.out = out;
        this.err = err;
        this.pause = pause;
    }

    void run(List<String> words) throws CommandException {
        List<String> rest = new ArrayList<>(words);
        boolean force = rest.remove("--force");
        String action = rest.isEmpty() ? "" : rest.remove(0);
        for (String word : rest) {
            expect(!word.startsWith("-"), word + ": unknown argument");
        }
        expect(!force || action.equals("purge"), "--force: only for purge");
        switch (action) {
            case "init" -> init(rest);
            case "register" -> register(one(rest, "the name of a node of the cluster"));
            case "purge" -> purge(one(rest, "the name of the node"), force);
            case "list" -> {
                expect(rest.isEmpty(), String.join(" ", rest) + ": unknown argument");
                list();
            }
            case "mode" -> mode(rest);
            default -> throw new CommandException(CommandException.USAGE, (action.isEmpty()
                    ? "cluster: no action"
                    : action + ": unknown action") + " (expected: init, register, purge, list or mode)");
        }
    }

    private void init(List<String> names) throws CommandException {
        expect(!names.isEmpty(), "init: no nodes (expected: the names of all first nodes, this one among them)");
        ObjectNode body = ApiClient.body();
        ArrayNode list = body.putArray("node_name_list");
        names.forEach(list::add);
        try {
            api.call("Sora_20221221.InitCluster", body);
        } catch (CommandException e) {
            awaitOutcome(e, registered -> registered.containsAll(names));
        }
        out.println("The cluster is formed: " + String.join(", ", names));
        FailureTolerance.warning(names).ifPresent(this::warn);
    }

    private void register(String contact) throws CommandException {
        try {
            api.call("Sora_20211215.RegisterClusterNode", ApiClient.body().put("contact_node_name", contact));
        } catch (CommandException e) {
            awaitOutcome(e, registered -> registered.contains(api.nodeName("")));
        }
        out.println("Registered with the cluster of " + contact);
    }

    private void purge(String name, boolean force) throws CommandException {
        ObjectNode body = ApiClient.body().put("node_name", name);
        Optional<String> warning;
        try {
            warning = Optional.ofNullable(api.call("Sora_20211215.PurgeClusterNode",
                    force ? body.put("force", true) : body).path("warning").textValue());
        } catch (CommandException e) {
            if (e.error().equals(ClusterError.NODE_ALIVE.text())) {
                throw CommandException.refused(e.error(),
                        name + " is alive (expected: a node that has been down for some seconds, or --force)");
            }
            warning = FailureTolerance.warning(awaitOutcome(e, registered -> !registered.contains(name)));
        }
        out.println("Purged: " + name);
        warning.ifPresent(this::warn);
    }

    private interface Outcome {
        boolean isShownBy(List<String> registered) throws CommandException;
    }

    /**
     * Returns the registered nodes once they show that a change with an unknown outcome has taken effect. It does not repeat the
     * call, because a second registration would replace the ledger that the first may still be filling.
     *
     * @param failure of the call; any other error is thrown again
     */
    private List<String> awaitOutcome(CommandException failure, Outcome outcome) throws CommandException {
        if (!failure.error().equals(ClusterError.OUTCOME_UNKNOWN.text())) {
            throw failure;
        }
        err.println("starling: the outcome is not known yet; watching the list of nodes");
        for (int poll = 0; poll < OUTCOME_POLLS; poll++) {
            List<String> registered = registered(api.call(LIST));
            if (outcome.isShownBy(registered)) {
                return registered;
            }
            try {
                pause.sleep(1000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failure;
            }
        }
        throw CommandException.refused(failure.error(), "the change has not taken effect after " + OUTCOME_POLLS
                + " s. Check the nodes with starling cluster list, and repeat the command");
    }

    private static List<String> registered(JsonNode nodes) {
        return nodes.valueStream().filter(node -> !node.path("temporary_node").asBoolean())
                .map(node -> node.path("node_name").asText()).toList();
    }

    private void warn(String text) {
        err.println("starling: warning: " + text);
    }

    private void mode(List<String> words) throws CommandException {
        List<String> modes = Arrays.stream(NodeMode.values()).map(NodeMode::text).toList();
        expect(words.isEmpty() || words.size() == 1 && Written.word(words.get(0), modes).isPresent(),
                "mode " + String.join(" ", words) + ": not a mode (expected: one of " + String.join(", ", modes) + ")");
        JsonNode answer = words.isEmpty()
                ? api.call("Sora_20211215.GetMode")
                : api.call("Sora_20211215.ChangeMode", ApiClient.body().put("mode", words.get(0)));
        out.println(answer.path("mode").asText());
    }

    private void list() throws CommandException {
        JsonNode nodes = api.call(LIST);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NODE", "CONNECTED", "MODE", "LOAD", "LEADER", "KIND", "EPOCH", "MEMBER SINCE", "VERSION",
                "API", "SETTINGS"));
        for (JsonNode node : nodes) {
            boolean connected = node.path("connected").asBoolean();
            rows.add(connected
                    ? List.of(node.path("node_name").asText(), "yes", node.path("mode").asText(), load(node),
                            leader(node),
                            node.path("temporary_node").asBoolean() ? "temporary" : "regular",
                            node.path("epoch").asText(), node.path("member_since").asText(),
                            node.path("sora_version").asText(), node.path("cluster_api_url").asText(), settings(node))
                    : List.of(node.path("node_name").asText(), "no"));
        }
        if (nodes.isEmpty()) {
            out.println("This node is in no cluster yet");
            return;
        }
        if (nodes.findValue("region") != null) {
            for (int i = 0; i < rows.size(); i++) {
                List<String> row = new ArrayList<>(rows.get(i));
                row.add(1, i == 0 ? "REGION" : nodes.get(i - 1).path("region").asText("-"));
                rows.set(i, row);
            }
        }
        table(rows);
        regionNotes(nodes).forEach(out::println);
        if (nodes.findValuesAsText("connected").contains("false")) {
            warn("not all nodes are connected. Start the missing ones. If one runs, starling status on it says what"
                    + " to do");
        } else if (nodes.size() > 1) { // a node without a cluster lists itself
            FailureTolerance.warning(registered(nodes)).ifPresent(this::warn);
        }
        if (nodes.findValue("region") != null) {
            routes(api.clusterState().path("nodes"));
        }
    }

    /** The links that carry streams now. */
    private void routes(JsonNode nodes) {
        Map<String, String> regions = new TreeMap<>();
        nodes.forEach(node -> regions.put(node.path("node_name").asText(), node.path("region").asText("-")));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("RELAY FROM", "REGION", "TO", "REGION", "STREAMS"));
        for (JsonNode node : nodes) {
            for (JsonNode link : node.path("relay")) {
                String to = link.path("node_name").asText();
                if (link.path("streams_sent").asLong() > 0) {
                    rows.add(List.of(node.path("node_name").asText(), node.path("region").asText("-"), to,
                            regions.getOrDefault(to, "-"), link.path("streams_sent").asText()));
                }
            }
        }
        if (rows.size() > 1) {
            out.println();
            table(rows);
        }
    }

    /** Weak spots of the layout. There are none to report while a node is away, because its region is unknown then. */
    private static List<String> regionNotes(JsonNode nodes) {
        Map<String, Integer> sizes = new TreeMap<>();
        List<String> votes = new ArrayList<>();
        for (JsonNode node : nodes) {
            if (!node.path("connected").asBoolean()) {
                return List.of();
            }
            String region = node.path("region").asText("-");
            sizes.merge(region, 1, Integer::sum);
            if (!node.path("temporary_node").asBoolean()) {
                votes.add(region);
            }
        }
        List<String> notes = new ArrayList<>();
        sizes.forEach((region, size) -> {
            if (size == 1) {
                notes.add("Region " + region + " has one node, so its drains and standbys use other regions."
                        + " Add a node, or check the spelling.");
            }
            if (2 * Collections.frequency(votes, region) >= votes.size()) {
                notes.add("Region " + region + " has half of the regular nodes or more, so the others have no majority"
                        + " without it. Spread them over three regions.");
            }
        });
        return sizes.size() > 1 ? notes : List.of();
    }

    /** Connections and how many there may be; nodes of earlier releases tell only the limit. */
    private static String load(JsonNode node) {
        return node.path("connections").asText("?") + "/" + node.path("license_max_connections").asText();
    }

    /** Whether it leads the list of registered nodes. */
    private static String leader(JsonNode node) {
        return switch (node.path("ledger_leader").asText("?")) {
            case "true" -> "yes";
            case "false" -> "no";
            default -> "?";
        };
    }

    /** What the node has other than the called one, although all have to agree on it. */
    private static String settings(JsonNode node) {
        List<String> different = new ArrayList<>();
        node.path("different_settings").properties()
                .forEach(each -> different.add(each.getKey() + " = " + each.getValue().asText()));
        return different.isEmpty() ? "as here" : String.join(", ", different);
    }

    private void table(List<List<String>> rows) {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                line.append(i == 0 ? "" : "  ").append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length()));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private static String one(List<String> words, String expected) throws CommandException {
        expect(words.size() == 1, words.size() + " names (expected: " + expected + ")");
        return words.get(0);
    }
}
