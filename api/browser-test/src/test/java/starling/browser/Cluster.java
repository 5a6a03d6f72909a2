package starling.browser;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import starling.partition.FreePorts;
import starling.partition.ProcessCluster;

/** Up to three node processes on loopback, joined through the HTTP API, with ports that were free. */
final class Cluster extends ProcessCluster<NodeProcess> implements AutoCloseable {
    /** Of cluster_listen_min_port to cluster_listen_max_port. */
    static final int PORTS = 11;
    private static final int NODES = 3;

    private final List<String> prefix;

    private Cluster(List<String> prefix) {
        this.prefix = prefix;
    }

    /**
     * A cluster of its own, ready for newcomers.
     *
     * @param name of its directory below target
     * @param hosts address of the nodes without the last digit, which is 1, 2 or 3
     * @param more lines for each node's {@code sora.conf}
     */
    static Cluster start(String name, String hosts, String more) throws IOException, InterruptedException {
        return start(name, hosts, more, Directories.root());
    }

    /** @param program the source tree of the version that the nodes run, built */
    static Cluster start(String name, String hosts, String more, Path program)
            throws IOException, InterruptedException {
        return start(Directories.module().resolve("target").resolve(name), hosts, more, program);
    }

    /** @param state where the nodes have their files */
    static Cluster start(Path state, String hosts, String more, Path program)
            throws IOException, InterruptedException {
        return start(state, hosts, more, program, List.of(), NODES);
    }

    /** @param prefix of each node's command */
    static Cluster start(Path state, String hosts, String more, Path program, List<String> prefix, int size)
            throws IOException, InterruptedException {
        delete(state);
        Cluster cluster = launch(state, hosts, more, program, prefix, size);
        return cluster.connect(cluster.nodes);
    }

    /**
     * The cluster whose files are there, on other ports, ready for newcomers.
     *
     * @param state has a directory for each node
     */
    static Cluster resume(Path state, String hosts, String more) throws IOException, InterruptedException {
        return launch(state, hosts, more, Directories.root(), List.of(), NODES).connect(List.of());
    }

    private static Cluster launch(Path state, String hosts, String more, Path program, List<String> prefix, int size)
            throws IOException {
        Cluster cluster = new Cluster(prefix);
        int clusterPort = FreePorts.freePorts(PORTS,
                IntStream.rangeClosed(1, size).mapToObj(number -> hosts + number).toArray(String[]::new));
        for (int number = 1; number <= size; number++) {
            String host = hosts + number;
            NodeAddress address = new NodeAddress(number, host, FreePorts.freePorts(1, host),
                    FreePorts.freePorts(1, host), clusterPort,
                    FreePorts.freePorts(NodeAddress.MEDIA_LOOPS, host), more);
            cluster.nodes.add(NodeProcess.start(address, state.resolve(String.format("node-%02d", number)),
                    program, prefix));
        }
        return cluster;
    }

    private Cluster connect(List<NodeProcess> founders) throws IOException, InterruptedException {
        form(founders, List.of());
        for (NodeProcess node : nodes) {
            node.awaitConnected(size());
        }
        return this;
    }

    /** Waits until so many are in calls, on all nodes together. */
    void awaitConnections(int wanted) throws IOException, InterruptedException {
        node(1).await("count " + wanted + " connections in its cluster", () -> {
            int connections = 0;
            for (NodeProcess node : nodes) {
                connections += node.operation("Sora_20171010.GetStatsReport", "").path("total_ongoing_connections")
                        .asInt();
            }
            return connections == wanted;
        });
    }

    /** Waits until no event waits in the outbox of any node. */
    void awaitToldAll() throws IOException, InterruptedException {
        for (NodeProcess node : nodes) {
            node.awaitToldAll();
        }
    }

    /** Starts a node that has ended again, with its files; it finds its cluster by itself. */
    void restart(int number) throws IOException, InterruptedException {
        restart(number, Directories.root());
    }

    /** As another version. */
    void restart(int number, Path program) throws IOException, InterruptedException {
        launch(number, program).awaitReady();
    }

    /** Starts the process of a node that has ended, and does not wait for it. */
    NodeProcess launch(int number, Path program) throws IOException {
        nodes.set(number - 1, NodeProcess.start(node(number).address(), node(number).directory(), program, prefix));
        return node(number);
    }

    /** The TURN ports of all nodes. */
    List<InetSocketAddress> mediaAddresses() {
        return nodes.stream().map(NodeProcess::address)
                .flatMap(node -> IntStream.range(node.mediaPort(), node.mediaPort() + NodeAddress.MEDIA_LOOPS)
                        .mapToObj(port -> new InetSocketAddress(node.host(), port)))
                .toList();
    }

    /** Of node 1, 2 and 3. */
    String[] signalingUrls() {
        return nodes.stream().map(node -> node.address().signalingUrl()).toArray(String[]::new);
    }

    String signalingUrl(int number) {
        return node(number).address().signalingUrl();
    }

    NodeProcess nodeOf(String signalingUrl) {
        return nodes.stream().filter(n -> n.address().signalingUrl().equals(signalingUrl)).findFirst()
                .orElseThrow(() -> new AssertionError("no node has the signaling URL " + signalingUrl));
    }

    /** One node leaves, then all others: nobody may call that a fault. */
    @Override
    public void close() throws IOException, InterruptedException {
        List<NodeLogs> logs = new ArrayList<>();
        for (NodeProcess node : nodes) {
            logs.add(NodeLogs.of(node));
        }
        node(1).stop();
        node(1).awaitStopped();
        nodes.forEach(NodeProcess::stop);
        for (NodeProcess node : nodes) {
            node.awaitStopped();
        }
        for (NodeLogs log : logs) {
            log.assertFaultlessAfterTests();
        }
    }
}
