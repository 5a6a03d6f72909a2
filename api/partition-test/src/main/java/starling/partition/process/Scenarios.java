package starling.partition.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** A program that plays fixed scenarios on a {@link NamespaceCluster}. scripts/partition-test provides its namespaces. */
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli sets the options, and call() the cluster
abstract class Scenarios implements Callable<Integer> {
    @Option(names = "--root", hidden = true, required = true)
    Path root;

    @Option(names = "--namespaces", hidden = true, required = true)
    String namespaces;

    @Option(names = "--directory", hidden = true, required = true)
    Path directory;

    NamespaceCluster cluster;
    private final int timeoutSeconds;
    private int failures;

    Scenarios(int timeoutSeconds) {
        this.timeoutSeconds = timeoutSeconds;
    }

    abstract List<NodeFiles> configure();

    abstract void play() throws Exception;

    @Override
    public Integer call() throws Exception {
        Runtime.getRuntime().addShutdownHook(
                new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        cluster = NamespaceCluster.prepare(configure(), namespaces);
        try {
            play();
        } catch (TimeoutException | IOException e) {
            check(false, "%s", e);
        }
        System.out.println(failures == 0 ? "passed" : failures + " FAILED; the logs are in " + directory);
        return failures == 0 ? 0 : 1;
    }

    /** Without affinity, calls use the relay. */
    NodeFiles node(int number, List<String> seeds) {
        return new NodeFiles(number, directory.resolve("node-0" + number), root, Map.of("cluster_affinity", "false",
                "cluster_secret", "7".repeat(64), "cluster_seed_nodes", String.join(", ", seeds)));
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are no dependency
    void check(boolean holds, String format, Object... values) {
        System.out.printf(Locale.ROOT, "%tT %s %s%n", System.currentTimeMillis(), holds ? "ok:    " : "FAILED:",
                String.format(Locale.ROOT, format, values));
        failures += holds ? 0 : 1;
    }

    void await(String text, Callable<Boolean> condition) throws Exception {
        long began = System.nanoTime();
        while (!condition.call()) {
            if (secondsSince(began) > timeoutSeconds) {
                throw new TimeoutException("not within " + timeoutSeconds + " s: " + text);
            }
            Thread.sleep(250);
        }
        check(true, "%s after %.1f s", text, secondsSince(began));
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** The lines of one of a node's files in which the regular expression occurs. */
    long count(int node, String file, String pattern) throws IOException {
        Path path = cluster.file(node).directory().resolve(file);
        return Files.exists(path)
                ? Files.readAllLines(path).stream().filter(line -> line.matches(".*" + pattern + ".*")).count()
                : 0;
    }

    /**
     * @param namespace a node's number, or "hub"
     * @param arguments separated by spaces
     */
    ProcessBuilder in(Object namespace, Object program, String arguments) {
        List<String> command = new ArrayList<>(
                List.of("ip", "netns", "exec", namespaces + namespace, program.toString()));
        command.addAll(List.of(arguments.split(" ")));
        return new ProcessBuilder(command).directory(directory.toFile());
    }

    /** Runs the program once for each of the argument lists. */
    void run(Object namespace, Object program, String... calls) throws IOException, InterruptedException {
        for (String arguments : calls) {
            Commands.run(in(namespace, program, arguments).command().toArray(String[]::new));
        }
    }

    /** Starts the load tool, whose clients take the nodes in turn. A node is given by the last byte of its address. */
    LoadRun load(Object namespace, String prefix, List<Integer> nodes, String arguments) throws IOException {
        ProcessBuilder tool = in(namespace, Path.of(System.getProperty("java.home"), "bin", "java"),
                LoadRun.JAVA_OPTIONS + " starling.load.LoadMain " + arguments + " --json --channel-prefix " + prefix);
        nodes.forEach(node -> tool.command().add("--url=ws://" + NodeFiles.NETWORK + node + ":5000/signaling"));
        tool.environment().put("CLASSPATH", root + "/api/target/starling/lib/*");
        return LoadRun.start(tool, directory, prefix);
    }
}
