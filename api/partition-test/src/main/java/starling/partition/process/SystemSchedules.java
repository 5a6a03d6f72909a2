package starling.partition.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.Action;
import starling.partition.RunLog;
import starling.partition.system.Backend;
import starling.partition.system.Client;
import starling.partition.system.Command;
import starling.partition.system.Finding;
import starling.partition.system.History;
import starling.partition.system.Invariant;
import starling.partition.system.Scenario;
import starling.partition.system.SystemRun;
import starling.partition.system.Testbed;
import starling.partition.system.Window;

/** Runs the schedules of the system test on one cluster, and reports violations and the windows that were hit. */
@NullMarked
final class SystemSchedules {
    private static final PrintStream OUT = System.out;
    private static final String BACKEND_URL = "http://" + ProcessTestbed.BACKEND.getHostString() + ":"
            + ProcessTestbed.BACKEND.getPort() + "/";
    private static final int SHOWN_LINES = 50;

    private final List<NodeFiles> nodes;
    private final String namespaces;
    private final Path directory;
    private final int slack;
    private final Optional<RunLog> log;
    private final Map<Window, Integer> windows = new EnumMap<>(Window.class);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NORMAL).build();
    private int broken;

    SystemSchedules(List<NodeFiles> plain, String namespaces, Path directory, int slack, Optional<RunLog> log) {
        String seeds = plain.stream().limit(Testbed.REGULAR_NODES).map(NodeFiles::name)
                .collect(Collectors.joining(","));
        this.nodes = plain.stream().map(node -> configure(node, seeds)).toList();
        this.namespaces = namespaces;
        this.directory = directory;
        this.slack = slack;
        this.log = log;
        Stream.of(Window.values()).forEach(window -> windows.put(window, 0));
    }

    private static NodeFiles configure(NodeFiles node, String seeds) {
        Map<String, String> settings = new HashMap<>(Testbed.SETTINGS);
        Stream.of("auth", "session", "event").forEach(kind -> settings.put(kind + "_webhook_url", BACKEND_URL));
        if (node.number() > Testbed.REGULAR_NODES) {
            settings.putAll(Map.of("cluster_temporary_node", "true", "cluster_seed_nodes", seeds));
        }
        settings.putAll(node.settings());
        return new NodeFiles(node.number(), node.directory(), node.tree(), settings);
    }

    /** Returns the number of failed schedules. All fail if none hit a window. */
    int run(long firstSeed, int count) throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(ProcessTestbed.BACKEND, 0);
        server.start();
        try {
            for (int done = 0; done < count;) {
                try (NamespaceCluster cluster = NamespaceCluster.start(nodes, namespaces)) {
                    boolean reusable = true;
                    while (reusable && done < count) {
                        reusable = play(cluster, server, Scenario.random(firstSeed + done++));
                    }
                    for (NodeFiles node : nodes) {
                        cluster.perform(new Action.Kill(node.number())); // quicker than a shutdown
                    }
                }
            }
        } catch (ExecutionException e) {
            throw new IOException("the test itself failed", e);
        } finally {
            server.stop(0);
        }
        OUT.println("windows hit: " + windows);
        if (windows.entrySet().stream().allMatch(hit -> hit.getKey() == Window.BEFORE_FAULT || hit.getValue() == 0)) {
            OUT.println(
                    "FAILED: no command hit a window around a node's removal (expected: at least one; use more --runs)");
            return count;
        }
        return broken;
    }

    /** Returns whether the cluster is whole and empty again. */
    private boolean play(NamespaceCluster cluster, HttpServer server, Scenario scenario)
            throws IOException, InterruptedException, ExecutionException {
        OUT.println(scenario);
        try (ProcessTestbed testbed = new ProcessTestbed(cluster, http)) {
            SystemRun run = new SystemRun(testbed, scenario, slack);
            server.createContext("/", exchange -> answer(exchange, run.backend));
            List<Finding> violations = run.run();
            server.removeContext("/");
            report(scenario, testbed.history(), violations);
            return violations.stream().map(Finding::invariant)
                    .noneMatch(Set.of(Invariant.CLUSTER_SERVES, Invariant.NOTHING_REMAINS)::contains);
        }
    }

    private static void answer(HttpExchange exchange, Backend backend) throws IOException {
        try (exchange) {
            Testbed.Answer answer = backend.answer(Testbed.JSON.readTree(exchange.getRequestBody().readAllBytes()));
            byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private void report(Scenario scenario, History history, List<Finding> violations) throws IOException {
        history.commands.forEach(
                command -> Window.of(command, history).ifPresent(window -> windows.merge(window, 1, Integer::sum)));
        long takeovers = history.clients.stream().flatMap(client -> client.places.stream())
                .filter(Client.Place::takeover)
                .count();
        OUT.println("  " + history.now() / 1_000 + " s, " + history.clients.size() + " clients, " + takeovers
                + " takeovers, " + history.packets.size() + " packets, " + history.webhooks.size()
                + " webhooks, commands "
                + history.commands.stream()
                        .collect(Collectors.groupingBy(Command::outcome, TreeMap::new, Collectors.counting())));
        if (log.isPresent()) {
            ObjectNode line = Testbed.JSON.createObjectNode().put("cluster", "processes, system")
                    .put("seed", scenario.seed()).put("nodes", nodes.size()).put("attempts", history.clients.size())
                    .put("healed_ms", history.rejoined == History.NEVER ? 0 : history.rejoined - history.repaired);
            violations.stream().map(Finding::toString).forEach(line.putArray("violations")::add);
            Files.writeString(log.get().file(), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        List<String> lines = new ArrayList<>(
                violations.stream().map(one -> "  BROKEN " + one).toList());
        lines.forEach(OUT::println);
        lines.addAll(history.lines(channel -> true));
        Files.write(directory.resolve("history.txt"), lines);
        if (violations.isEmpty()) {
            return;
        }
        broken++;
        history.lines(violations.get(0).what()::contains).stream().limit(SHOWN_LINES).forEach(OUT::println);
        Path kept = Files.createTempDirectory(Files.createDirectories(directory.resolveSibling("failures")),
                "seed" + scenario.seed() + "-");
        Files.write(kept.resolve("history.txt"), lines);
        for (NodeFiles node : nodes) {
            Files.copy(node.directory().resolve("log/internal.jsonl"),
                    kept.resolve("node-0" + node.number() + ".jsonl"));
        }
        OUT.println("  Repeat with --runs 1 --seed " + scenario.seed() + " --nodes " + nodes.size()
                + ". The whole history and the nodes' logs are in " + kept);
    }
}
