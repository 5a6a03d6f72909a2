package starling.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeStatus;
import starling.core.member.ConnectRules;
import starling.core.settings.ClusterFailureSettings;
import starling.core.settings.ClusterRelaySettings;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.ClusterSettings;
import starling.core.settings.EventWebhookSettings;
import starling.core.settings.JournalSettings;
import starling.core.settings.MediaSettings;
import starling.core.settings.MinorityConnections;
import starling.core.settings.NetworkSettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.SessionSettings;
import starling.core.settings.SharedSetting;
import starling.core.settings.WebhookSettings;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;
import starling.partition.FreePorts;

/** Nodes on loopback addresses of one machine. */
final class ThreeNodes {

    /** What nodes remember; one directory for all tests of a process, one below it for each node. */
    private static final Path DATA = data();

    private ThreeNodes() {}

    private static Path data() {
        try {
            return Files.createTempDirectory(Path.of("target"), "data").toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first of the ports between nodes: this one and the next are for TCP, the tenth after it for the relay. */
    static int freePort(int nodes) {
        return FreePorts.freePorts(11, nodes);
    }

    static String name(int number) {
        return "node-0" + number + "@127.0.0." + number;
    }

    static String signalingUrl(int number) {
        return "ws://127.0.0." + number + ":5000/signaling";
    }

    /** Starts one node of a cluster. */
    interface Start {
        StarlingNode node(int number, int port) throws Exception;
    }

    /** Starts three nodes and makes them one cluster that serves; the list has them from their start on. */
    static void form(List<StarlingNode> nodes, Start start) throws Exception {
        int port = freePort(3);
        for (int number = 1; number <= 3; number++) {
            nodes.add(start.node(number, port));
        }
        init(nodes.get(0).cluster(), List.of(name(1), name(2), name(3)));
        awaitReady(nodes);
    }

    /**
     * Makes a cluster of nodes, for which the caller waits then: once the ledger is written they become members by themselves,
     * but on a busy machine perhaps not within the 35 s that an operator waits for it.
     */
    static void init(ClusterOperations first, List<String> names) throws Exception {
        try {
            first.initCluster(names).toCompletableFuture().get(2 * ClusterOperations.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof ClusterException late)
                    || (late.error() != ClusterError.JOIN_TIMEOUT && late.error() != ClusterError.OUTCOME_UNKNOWN)) {
                throw e;
            }
        }
    }

    static void awaitServing(StarlingNode... nodes) throws InterruptedException {
        for (StarlingNode node : nodes) {
            Await.await("a node that serves", () -> node.status().state() == NodeStatus.State.READY);
        }
    }

    /** Until each of the three nodes serves and knows of all others. */
    static void awaitReady(List<StarlingNode> nodes) throws InterruptedException {
        for (StarlingNode node : nodes) {
            Await.await("three ready nodes",
                    () -> node.status().state() == NodeStatus.State.READY && node.cluster().listNodes().stream()
                            .filter(ClusterNode::connected).count() == 3);
        }
    }

    /** Closes all clients first, because each node that stops with clients waits 2 s for them to join another. */
    static void stop(List<StarlingNode> nodes) throws Exception {
        CompletableFuture.allOf(nodes.stream().filter(node -> node.status().connections() > 0 && node.status().ready())
                .map(node -> node.control().drain().close(Duration.ZERO).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)).get(30, TimeUnit.SECONDS);
        for (StarlingNode node : nodes) {
            node.terminate().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    /** Twice as patient as usual: nodes must not lose each other because others have the processors. */
    private static final ClusterFailureSettings PATIENT = new ClusterFailureSettings(Duration.ofSeconds(8),
            Duration.ofSeconds(6), MinorityConnections.KEEP, false);
    /** Statistics are asked for every second. */
    private static final KeepAliveSettings KEEP_ALIVE = new KeepAliveSettings(Duration.ofSeconds(5),
            Duration.ofMinutes(1),
            Duration.ofSeconds(1), Duration.ofSeconds(1));

    /** A channel lives on one node. */
    static NodeSettings settings(int number, int port, boolean clustered, int maxConnections) {
        return settings(number, port, clustered, maxConnections, new ClusterRelaySettings(false, true, true));
    }

    static NodeSettings settings(int number, int port, boolean clustered, int maxConnections,
            ClusterRelaySettings relay) {
        return settings(number, port, clustered, maxConnections, relay, List.of());
    }

    /** @param secrets that the node knows */
    static NodeSettings settings(int number, int port, boolean clustered, int maxConnections,
            ClusterRelaySettings relay, List<String> secrets) {
        return settings(number, port, clustered, maxConnections, relay, secrets, PATIENT);
    }

    /** @param failure how soon silent nodes are missed */
    static NodeSettings settings(int number, int port, boolean clustered, int maxConnections,
            ClusterRelaySettings relay, List<String> secrets, ClusterFailureSettings failure) {
        InetAddress address = InetAddress.getLoopbackAddress();
        return new NodeSettings(name(number), maxConnections, false, "log",
                DATA.resolve(port + "-" + number).toString(), SessionSettings.STANDARD,
                new NetworkSettings(address, Optional.of(address), 5000, 3000),
                new MediaSettings(1, 0, true, Duration.ofSeconds(5), Duration.ofSeconds(10), "starling"),
                new SignalingSettings("2026.1.0", ClientDefaults.STANDARD, ConnectRules.STANDARD, true, false, true,
                        false, KEEP_ALIVE, SignalingLimits.STANDARD),
                new ClusterSettings(clustered, signalingUrl(number), "http://127.0.0." + number + ":3000/", port,
                        port + 10, false, new ClusterSecretSettings(secrets, Optional.empty()), relay,
                        failure,
                        List.of(new SharedSetting("cluster_relay", String.valueOf(relay.enabled()), false),
                                new SharedSetting("api_token", "token-of-relay-" + relay.enabled(), true)),
                        List.of(), ""),
                new JournalSettings(Optional.empty(), "starling", Optional.empty()), WebhookSettings.NONE,
                EventWebhookSettings.STANDARD);
    }
}
