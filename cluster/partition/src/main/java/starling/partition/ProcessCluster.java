package starling.partition;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A cluster of node processes under test, numbered from 1. Subclasses start the nodes in their network. */
public abstract class ProcessCluster<N extends StarlingProcess> {
    protected final List<N> nodes = new CopyOnWriteArrayList<>();

    /**
     * Forms the cluster from the started nodes and waits until all serve. If that fails, it kills them.
     *
     * @param founders are named in InitCluster; empty if the nodes' data already holds a cluster
     * @param registering then register through node 1; all others must join by themselves
     */
    protected final void form(List<N> founders, List<N> registering) throws IOException, InterruptedException {
        try {
            for (N node : nodes) {
                node.awaitStarted();
            }
            if (!founders.isEmpty()) {
                founders.get(0).initCluster(founders);
            }
            for (N node : nodes) {
                if (registering.contains(node)) {
                    node.register(node(1));
                }
                node.awaitReady();
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            nodes.forEach(StarlingProcess::kill);
            throw e;
        }
    }

    public int size() {
        return nodes.size();
    }

    public N node(int number) {
        return nodes.get(number - 1);
    }

    /** Deletes a directory with its contents, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
