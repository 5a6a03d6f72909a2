package starling.partition.process;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.partition.Experiment;
import starling.partition.MoveSchedule;
import starling.partition.Report;
import starling.partition.RunLog;
import starling.partition.Schedule;

/** Runs seeded schedules of failures against real nodes; the program behind scripts/partition-test. */
@Command(name = "scripts/partition-test", mixinStandardHelpOptions = true, description = {
        "Kills, pauses, cuts off, purges and registers the nodes of a real cluster by seeded schedules while clients try every "
                + "node every 200 ms, and judges what they saw.",
        "Exit code 0: every promise was kept; 1: one was broken; 2: wrong options or no permission."})
public final class PartitionTestMain implements Callable<Integer> {
    private static final PrintStream OUT = System.out;

    @Option(names = "--runs", defaultValue = "6", description = "Schedules to run (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(names = "--seed", defaultValue = "1", description = "Seed of the first; the others follow (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--nodes", split = ",", defaultValue = "3,4,5", description = "Sizes of the clusters, which share the runs (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes;

    @Option(names = "--relay", description = "Channels may have members on several nodes; without it each has one owner, which is judged too.")
    private boolean relay;

    @Option(names = "--moves", description = "People are in calls meanwhile, which are moved between the nodes, also while these fail. Includes --relay.")
    private boolean moves;

    @Option(names = "--standby", description = "Each connection has a standby node (cluster_standby). Includes --moves.")
    private boolean standby;

    @Option(names = "--regions", description = "The nodes are in three regions, with 80 to 200 ms RTT and 1 %% loss between them. Includes --relay.")
    private boolean regions;

    @Option(names = "--system", description = "Test the whole system: channel features and all kinds of clients, with faults aimed by role and moment. Nodes 4 and 5 are temporary. Includes --standby.")
    private boolean system;

    @Option(names = "--slack", defaultValue = "1", description = "Multiplies the time limits of --system, for a slow or busy machine (default: ${DEFAULT-VALUE}).")
    private int slack;

    @Option(names = "--tree", paramLabel = "DIR", description = "Run the nodes from this built source tree, such as that of an older version.")
    private @Nullable Path tree;

    @Option(names = "--tree-nodes", split = ",", paramLabel = "NODE", description = "Only these nodes, numbered from 1, run from --tree.")
    private List<Integer> treeNodes = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A further setting for all nodes.")
    private Map<String, String> settings = new HashMap<>();

    @Option(names = "--append", description = "Add one JSON line per run to this file, and sum up all of its lines.")
    private Path append;

    @Option(names = "--root", hidden = true, required = true)
    private Path root;

    @Option(names = "--namespaces", hidden = true, required = true)
    private String namespaces;

    @Option(names = "--directory", hidden = true, required = true)
    private Path directory;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new PartitionTestMain()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1 || sizes.stream().anyMatch(size -> size < 2 || size > 5)) {
            OUT.println("--runs " + runs + ", --nodes " + sizes + " (expected: at least 1, and sizes of 2 to 5)");
            return 2;
        }
        if (tree == null ? !treeNodes.isEmpty() : !Files.isDirectory(tree.resolve("api/target/starling/lib"))) {
            OUT.println("--tree " + tree + " (expected: a source tree after mvn -pl api -am package -DskipTests)");
            return 2;
        }
        if (system && (slack < 1 || slack > 100 || sizes.contains(2))) {
            OUT.println("--slack " + slack + ", --nodes " + sizes
                    + " (expected with --system: 1 to 100, and sizes of 3 to 5)");
            return 2;
        }
        standby |= system;
        moves |= standby;
        relay |= moves || regions;
        int broken = 0;
        int done = 0;
        for (int i = 0; i < sizes.size(); i++) {
            int share = runs / sizes.size() + (i < runs % sizes.size() ? 1 : 0);
            if (share > 0) {
                broken += runAll(sizes.get(i), seed + done, share);
                done += share;
            }
        }
        OUT.println(done + " runs, " + broken + " with broken promises");
        if (append != null) {
            OUT.println(new RunLog(append).summary());
        }
        return broken == 0 ? 0 : 1;
    }

    /** Clusters of an odd size have a secret, so that both kinds are tried. */
    private List<NodeFiles> nodes(int size) {
        List<NodeFiles> nodes = new ArrayList<>();
        for (int number = 1; number <= size; number++) {
            Path from = tree != null && (treeNodes.isEmpty() || treeNodes.contains(number)) ? tree : root;
            NodeFiles node = new NodeFiles(number, directory.resolve("node-0" + number), from, Map.of());
            node = node.with("cluster_relay", relay).with("cluster_standby", standby ? "true" : "")
                    .with("cluster_secret", size % 2 == 1 ? "the-secret-of-the-schedules" : "")
                    .with("region", regions ? node.region() : "");
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                node = node.with(setting.getKey(), setting.getValue());
            }
            nodes.add(node);
        }
        return nodes;
    }

    private int runAll(int size, long firstSeed, int count) throws IOException, InterruptedException {
        int broken = 0;
        OUT.println("Starting " + size + " nodes in " + directory);
        if (system) {
            return new SystemSchedules(nodes(size), namespaces, directory, slack,
                    Optional.ofNullable(append).map(RunLog::new)).run(firstSeed, count);
        }
        try (NamespaceCluster cluster = NamespaceCluster.start(nodes(size), namespaces)) {
            for (int i = 0; i < count; i++) {
                OUT.println("seed " + (firstSeed + i) + ", " + size + " nodes");
                Report report = run(cluster, firstSeed + i);
                OUT.println("  " + report.attempts() + " attempts, " + report.served() + " served; everybody served "
                        + report.healedMillis() + " ms after the last repair");
                if (moves) {
                    OUT.println("  " + report.moves() + " moves followed, " + report.ended() + " connections ended");
                }
                report.violations().forEach(one -> OUT.println("  BROKEN " + one.promise() + ": " + one.what()));
                if (append != null) {
                    new RunLog(append).add(report, "processes" + (relay ? ", relay" : "") + (moves ? ", moves" : "")
                            + (standby ? ", standby" : "") + (regions ? ", regions" : ""));
                }
                if (!report.violations().isEmpty()) {
                    broken++;
                    cluster.told().forEach(OUT::println);
                }
            }
        }
        return broken;
    }

    private Report run(NamespaceCluster cluster, long ofSeed) throws IOException, InterruptedException {
        Experiment experiment = new Experiment(cluster, 1, !relay, OUT::println);
        if (!moves) {
            return experiment.run(Schedule.random(ofSeed, cluster.nodes()));
        }
        try (TalkingPeople people = new TalkingPeople(cluster)) {
            people.awaitEverybody();
            Report report = experiment.run(MoveSchedule.random(ofSeed, cluster.nodes()), people);
            if (standby) {
                OUT.println("  " + people.takeovers() + " connections taken over by a standby");
            }
            return report;
        }
    }
}
