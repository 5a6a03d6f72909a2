package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.partition.Action;
import starling.partition.ClusterUnderTest;
import starling.partition.ConnectAnswer;
import starling.partition.ProcessCluster;

/**
 * Real nodes, each a process in a network namespace of its own; packets between two namespaces are dropped by iptables, or
 * rejected. Runs itself in the namespace of the bridge, which is never cut off.
 */
final class NamespaceCluster extends ProcessCluster<NamespaceNode> implements ClusterUnderTest, AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TOLD_LINES = 60;

    private final List<NodeFiles> files = new ArrayList<>();
    private final String namespacePrefix;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(3)).build();

    private NamespaceCluster(String namespacePrefix) {
        this.namespacePrefix = namespacePrefix;
    }

    /** Gives each node an empty directory and its configuration, and starts none. The nodes are numbered from 1. */
    static NamespaceCluster prepare(List<NodeFiles> nodes, String namespacePrefix) throws IOException {
        NamespaceCluster cluster = new NamespaceCluster(namespacePrefix);
        for (NodeFiles node : nodes) {
            delete(node.directory());
            node.write();
            cluster.files.add(node);
            cluster.nodes.add(new NamespaceNode(node, namespacePrefix + node.number()));
        }
        return cluster;
    }

    /** Starts the nodes and makes them a cluster. Node 1 must not be temporary. */
    static NamespaceCluster start(List<NodeFiles> nodes, String namespacePrefix)
            throws IOException, InterruptedException {
        NamespaceCluster cluster = prepare(nodes, namespacePrefix);
        List<NamespaceNode> founders = new ArrayList<>();
        List<NamespaceNode> registering = new ArrayList<>();
        for (NodeFiles files : nodes) {
            NamespaceNode node = cluster.node(files.number());
            node.start();
            if (!files.isTemporary()) {
                founders.add(node);
            } else if (!files.settings().containsKey("cluster_seed_nodes")) {
                registering.add(node);
            }
        }
        cluster.form(founders, registering);
        return cluster;
    }

    @Override
    public int nodes() {
        return files.size();
    }

    @Override
    public void perform(Action action) throws IOException, InterruptedException {
        if (action instanceof Action.Kill kill) {
            node(kill.node()).crash();
        } else if (action instanceof Action.Start start) {
            node(start.node()).start();
        } else if (action instanceof Action.Pause pause) {
            node(pause.node()).signal("STOP");
        } else if (action instanceof Action.Resume resume) {
            node(resume.node()).signal("CONT");
        } else if (action instanceof Action.Cut cut) {
            filter("-A", cut.from(), cut.to());
        } else if (action instanceof Action.Mend mend) {
            filter("-D", mend.from(), mend.to());
        } else {
            throw new IllegalArgumentException(action + " (expected: an action on nodes or links)");
        }
    }

    /**
     * Links between a node with an odd number and one with an even one are cut by a firewall that resets and refuses connections in the
     * name of the other end: as if the process there had ended, which it has not.
     */
    private void filter(String command, int from, int to) throws IOException, InterruptedException {
        if ((from + to) % 2 == 0) {
            iptables(to, command, "INPUT", "-s", file(from).host(), "-j", "DROP");
            return;
        }
        iptables(from, command, "OUTPUT", "-d", file(to).host(), "-p", "tcp", "-j", "REJECT", "--reject-with",
                "tcp-reset");
        iptables(from, command, "OUTPUT", "-d", file(to).host(), "-j", "DROP");
    }

    void iptables(int node, String... rule) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("ip", "netns", "exec", namespacePrefix + node, "iptables", "-w"));
        command.addAll(List.of(rule));
        Commands.run(command.toArray(String[]::new));
    }

    @Override
    public CompletionStage<Outcome> operate(Action action) {
        if (action instanceof Action.Purge purge) {
            return outcome(api(purge.via(), "Sora_20211215.PurgeClusterNode",
                    "{\"node_name\":\"" + file(purge.node()).name() + "\"}"));
        }
        Action.Register register = (Action.Register) action;
        return outcome(api(register.node(), "Sora_20211215.RegisterClusterNode",
                "{\"contact_node_name\":\"" + file(register.via()).name() + "\"}"));
    }

    private static CompletionStage<Outcome> outcome(CompletionStage<HttpResponse<String>> response) {
        return response.handle((answer, failure) -> {
            if (failure != null || answer.body().contains("Unknown") || answer.body().contains("Timeout")) {
                return Outcome.UNKNOWN;
            }
            if (answer.statusCode() != 200) {
                System.out.println("          " + answer.body());
            }
            return answer.statusCode() == 200 ? Outcome.DONE : Outcome.REFUSED;
        });
    }

    @Override
    public CompletionStage<ConnectAnswer> connect(int node, String channel) {
        return SignalingAttempt.connect(http, file(node).signalingUrl(), channel);
    }

    @Override
    public CompletionStage<Set<Integer>> registered(int node) {
        return api(node, "Sora_20211215.ListClusterNodes", "").thenApply(answer -> {
            Set<Integer> numbers = new TreeSet<>();
            try {
                for (JsonNode entry : JSON.readTree(answer.body())) {
                    numbers.add(NodeFiles.numberOf(entry.path("node_name").asText()));
                }
            } catch (IOException e) {
                throw new IllegalStateException("ListClusterNodes: " + answer.body(), e);
            }
            return numbers;
        });
    }

    CompletionStage<HttpResponse<String>> api(int node, String target, String body) {
        return http.sendAsync(
                HttpRequest.newBuilder(URI.create(file(node).apiUrl())).timeout(Duration.ofSeconds(50))
                        .header("x-sora-target", target).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** @param path on the API port, without the first slash */
    CompletableFuture<HttpResponse<String>> get(int node, String path) {
        return http.sendAsync(
                HttpRequest.newBuilder(URI.create(file(node).apiUrl() + path)).timeout(Duration.ofSeconds(5)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** What the nodes have written down of their cluster, the last lines of each: what a broken promise is explained by. */
    List<String> told() throws IOException {
        List<String> lines = new ArrayList<>();
        for (NodeFiles node : files) {
            lines.addAll(node.told(TOLD_LINES));
        }
        return lines;
    }

    NodeFiles file(int node) {
        return files.get(node - 1);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        for (NamespaceNode process : nodes) {
            process.stop();
        }
    }
}
