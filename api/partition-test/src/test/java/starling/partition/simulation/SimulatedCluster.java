package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;
import static starling.partition.simulation.EventQueue.SECOND;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.cluster.ledger.Formation;
import starling.cluster.ledger.LedgerState;
import starling.cluster.ledger.RegisteredNode;
import starling.cluster.node.NodeStatus;
import starling.core.conf.InvalidSettingException;
import starling.core.conf.SettingsReader;
import starling.core.id.ConnectionId;
import starling.core.settings.NodeSettings;
import starling.partition.system.Client;
import starling.partition.system.Finding;
import starling.partition.system.History;
import starling.partition.system.Invariant;
import starling.partition.system.Testbed;

/** Real nodes on one thread, in virtual time (ADR 75). The seed decides everything, so it repeats a run exactly. */
final class SimulatedCluster implements Testbed, AutoCloseable {
    static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    /** The history's channel for messages between nodes and informational logs. */
    static final String DETAILS = "detail";
    /** Arrays, actor references, and sets or maps, whose order can differ between JVMs. */
    private static final Pattern UNREPEATABLE = Pattern.compile(
            "\\[B@\\w+|Actor\\[[^]]*]|(?<=(memberships|pending)=)\\[[^]]*]|(?<=(settings|states|epochs)=)\\{[^}]*}");
    private static final Map<String, NodeSettings> SETTINGS_BY_TEXT = new ConcurrentHashMap<>();
    private static final Configuration FILES = Configuration.unix().toBuilder().setBlockSize(1_024).build();

    /** @param regular the number of registered nodes; the others are temporary */
    record Shape(int nodes, int regular, boolean regions) {}

    final VirtualActors actors = VirtualActors.ofThread();
    final EventQueue queue;
    final Network network;
    final Outputs outputs;
    final FileSystem files = Jimfs.newFileSystem(FILES);
    /** The shard coordinators' replicated state: by formation and entity type, the home of each shard. */
    final Map<String, Map<String, GossipModel>> shards = new HashMap<>();
    final List<Finding> defects = new ArrayList<>();
    /** What Raft has committed. */
    LedgerState ledger;
    Function<JsonNode, Answer> backend;
    /** Added to the time that each webhook takes. */
    long backendDelayNanos;
    /** Sees each removal of a member. */
    Consumer<GossipModel> onRemoval = member -> {};
    /** Whether the history gets {@link #DETAILS}. */
    boolean details;
    /** The nodes that speak as the {@link LastRelease} does. */
    IntPredicate released = node -> false;
    private final Shape shape;
    private final History history;
    private final Disk[] disks;
    private final Duration[] clockOffsets;
    private final SimulatedProcess[] processes;
    private final Map<String, List<ClientModel>> clients = new TreeMap<>();
    private long serial;

    /** Starts the nodes of a cluster that has been initialized. */
    SimulatedCluster(Shape shape, long seed) {
        this(shape, seed, false);
    }

    SimulatedCluster(Shape shape, long seed, boolean steady) {
        this.shape = shape;
        queue = new EventQueue(seed, steady, actors::runShared,
                (host, failure) -> defect(host, "a task has failed", failure));
        actors.queue = queue;
        NodeLog.readBy(this::log);
        history = new History(() -> queue.now, START);
        outputs = new Outputs(history);
        network = new Network(queue, shape.nodes, shape.regions);
        ledger = new LedgerState("simulated", 1,
                nodes().limit(shape.regular).mapToObj(node -> new RegisteredNode(name(node), START)).toList(),
                Formation.NONE);
        disks = new Disk[shape.nodes + 1];
        clockOffsets = new Duration[shape.nodes + 1];
        processes = new SimulatedProcess[shape.nodes + 1];
        long skew = queue.random.nextBoolean() ? 5 * MILLI : 5 * SECOND;
        nodes().forEach(node -> {
            disks[node] = new Disk();
            clockOffsets[node] = Duration.ofNanos(queue.between(-skew, skew));
            if (node <= shape.regular) {
                disks[node].ledger.clusterId = Optional.of(ledger.clusterId());
                disks[node].ledger.state = ledger;
            }
            queue.world.post(queue.between(0, 500 * MILLI), () -> start(node));
        });
    }

    void start(int node) {
        processes[node] = new SimulatedProcess(this, node, disks[node]);
        processes[node].start(SETTINGS_BY_TEXT.computeIfAbsent(configuration(node), text -> {
            try {
                return SettingsReader.read(text, "2026.2.0").settings();
            } catch (InvalidSettingException e) {
                throw new IllegalArgumentException(e);
            }
        }));
    }

    /** More than two viewers make a broadcast, in which they are counted and not listed. */
    private String configuration(int node) {
        String host = "10.77.0." + node;
        Map<String, Object> all = new TreeMap<>(SETTINGS);
        all.putAll(Map.of("node_name", name(node), "cluster", true, "cluster_standby", history.hasStandbys,
                "cluster_secret",
                "s".repeat(32),
                "cluster_signaling_url", "ws://" + host + ":5000/signaling", "cluster_api_url",
                "http://" + host + ":3000/",
                "data_dir", "/" + node + "/data", "archive_dir", "/" + node + "/archive", "signaling_notify_audience",
                2));
        all.put("event_webhook_url", "http://backend.invalid/");
        if (shape.regions) {
            all.put("region", region(node));
        }
        if (node > shape.regular) {
            all.putAll(Map.of("cluster_temporary_node", true, "cluster_seed_nodes",
                    nodes().limit(shape.regular).mapToObj(this::name).collect(Collectors.joining(","))));
        }
        return all.keySet().stream().map(key -> key + " = " + all.get(key)).collect(Collectors.joining("\n"));
    }

    long nextSerial() {
        return ++serial;
    }

    Optional<SimulatedProcess> process(int node) {
        return Optional.ofNullable(processes[node]).filter(process -> process.host.isAlive());
    }

    /** The clustered actor system that listens on a node. */
    Optional<GossipModel> member(int node) {
        return process(node).map(process -> process.gossip).filter(gossip -> gossip.transport().host.isAlive());
    }

    List<ClientModel> clients(String channel) {
        return clients.computeIfAbsent(channel, any -> new ArrayList<>());
    }

    ClientModel client(ConnectionId id) {
        return clients.values().stream().flatMap(List::stream)
                .filter(each -> each.client.connectionId.equals(id.value()))
                .findFirst().orElseThrow();
    }

    void sent(int from, int to, Object message) {
        if (details) {
            history.note(history.now(), DETAILS,
                    from + " > " + to + " " + UNREPEATABLE.matcher(message.toString()).replaceAll("_"));
        }
    }

    void removed(GossipModel member) {
        int node = member.node();
        history.note(history.now(), "", "node " + node + " is removed");
        if (!history.wasRemoved(node, History.NEVER)) {
            history.removals.add(new History.Removal(node, history.now()));
        }
        if (member(node).equals(Optional.of(member)) && serves(node)) {
            defects.add(new Finding(Invariant.NO_DEFECT,
                    "node " + node + " is removed at " + history.now() + " ms, but admits clients"));
        }
        onRemoval.accept(member);
    }

    /** Also if it is paused, and would admit clients on waking. */
    boolean serves(int node) {
        return process(node).filter(process -> process.node.status().state() == NodeStatus.State.READY).isPresent();
    }

    private void log(ILoggingEvent line) {
        if (line.getLevel() == Level.ERROR && !line.getMessage().startsWith("ICE-CONNECTION-STATE-FAILED")) {
            defect(queue.current, line.getFormattedMessage(),
                    line.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null);
        } else if (queue.current.isAlive() && (details || line.getLevel() == Level.WARN)) {
            history.note(history.now(), line.getLevel() == Level.WARN ? "" : DETAILS,
                    queue.current.name + ": " + line.getFormattedMessage());
        }
    }

    private void defect(Host host, String text, Throwable failure) {
        if (host.isAlive()) {
            defects.add(new Finding(Invariant.NO_DEFECT,
                    host.name + " at " + history.now() + " ms: " + text + (failure == null
                            ? ""
                            : " (" + failure + " in " + Arrays.stream(failure.getStackTrace())
                                    .filter(frame -> frame.getClassName().startsWith("starling")).limit(4).toList()
                                    + ")")));
        }
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public int size() {
        return shape.nodes;
    }

    @Override
    public String name(int node) {
        return "node-0" + node + "@10.77.0." + node;
    }

    @Override
    public String region(int node) {
        return shape.regions ? List.of("us", "eu", "asia").get(node % 3) : "";
    }

    @Override
    public Duration clockOffset(int node) {
        return clockOffsets[node];
    }

    @Override
    public void sleep(long millis) {
        queue.run(Math.max(0, millis) * MILLI, () -> false);
    }

    @Override
    public <T> T await(CompletableFuture<T> future) {
        queue.run(1_000 * SECOND, future::isDone);
        if (!future.isDone()) {
            throw new IllegalStateException("a step of the schedule has no timeout");
        }
        return future.join();
    }

    @Override
    public CompletableFuture<?> delay(long millis) {
        return queue.world.completeOnTimeout(new CompletableFuture<>(), true, Duration.ofMillis(millis));
    }

    @Override
    public void every(long millis, Runnable task) {
        queue.world.every(millis * MILLI, task);
    }

    @Override
    public CompletableFuture<Answer> call(int node, String target, String body) {
        CompletableFuture<Answer> response = new CompletableFuture<>();
        request(node, target, body, response);
        return queue.world.completeOnTimeout(response, new Answer(0, "no response"), API_TIMEOUT);
    }

    private void request(int node, String target, String body, CompletableFuture<Answer> response) {
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        Runnable reset = () -> queue.world.post(MILLI, () -> {
            if (!answered.isDone()) {
                response.complete(new Answer(0, "connection reset"));
            }
        });
        process(node).ifPresentOrElse(process -> {
            process.host.atEnd(reset);
            process.host.post(queue.between(MILLI, 5 * MILLI), () -> process.call(target, body).thenAccept(answer -> {
                if (process.host.isAlive()) {
                    answered.complete(true);
                    queue.world.post(MILLI, () -> answer.location().ifPresentOrElse(
                            url -> request(Testbed.numberOf(URI.create(url).getHost()), target, body, response),
                            () -> response.complete(new Answer(answer.status(), answer.body().toString()))));
                }
            }));
        }, reset);
    }

    @Override
    public boolean isHealthy(int node) {
        return process(node).filter(process -> process.host.isRunning()).isPresent();
    }

    @Override
    public boolean isReady(int node) {
        return isHealthy(node) && serves(node);
    }

    @Override
    public Map<String, Integer> gauges(int node, String names) {
        Map<String, Integer> gauges = new TreeMap<>(process(node).map(SimulatedProcess::gauges).orElse(Map.of()));
        gauges.entrySet().removeIf(gauge -> gauge.getValue() == 0 || !gauge.getKey().matches(names));
        return gauges;
    }

    @Override
    public CompletableFuture<Set<String>> connections(int node) {
        return process(node).map(process -> process.node.control().connectionStatistics().toCompletableFuture()
                .thenApply(all -> all.stream().map(each -> each.connection().connection().value())
                        .collect(Collectors.toSet())))
                .orElseGet(CompletableFuture::new);
    }

    @Override
    public CompletableFuture<Boolean> join(Client client, int node) {
        history.clients.add(client);
        ClientModel model = new ClientModel(this, client);
        clients(client.channel).add(model);
        model.signaling.connect(node, false);
        return queue.world.completeOnTimeout(model.signaling.joined, false, JOIN_TIMEOUT).thenApply(joined -> {
            if (!joined) {
                model.signaling.onEnd("no answer");
                model.leave();
            }
            return joined;
        });
    }

    @Override
    public void leave(Predicate<Client> which) {
        clients.values().stream().flatMap(List::stream)
                .filter(model -> which.test(model.client) && model.client.left == History.NEVER)
                .forEach(model -> {
                    model.client.left = history.now();
                    model.leave();
                });
    }

    /** The media model has reported the packets in them already. */
    @Override
    public void readRecordings() throws IOException {
        try (Stream<Path> all = Files.find(files.getPath("/"), 4,
                (file, attributes) -> file.toString().endsWith(".webm"))) {
            all.forEach(file -> history.clients.stream()
                    .filter(sender -> !sender.connectionId.isEmpty() && file.toString().contains(sender.connectionId))
                    .forEach(sender -> history.archives.add(new History.Archive(sender, file.getName(2).toString(),
                            file.getFileName().toString()))));
        }
    }

    @Override
    public Repair kill(int node) {
        process(node).ifPresent(process -> process.host.end());
        return () -> queue.world.post(queue.between(SECOND, 6 * SECOND), () -> start(node));
    }

    @Override
    public Repair pause(int node) {
        Host host = processes[node].host;
        host.pause();
        return host::resume;
    }

    @Override
    public Repair cut(int node, Set<Integer> peers, Cut cut) {
        List<Runnable> repairs = peers.stream().sorted().map(peer -> network.cut(node, peer, cut)).toList();
        return () -> repairs.forEach(Runnable::run);
    }

    @Override
    public Repair cutClients(int node) {
        return network.cut(node, Network.CLIENTS, Cut.UDP)::run;
    }

    @Override
    public Repair overload(int node) {
        Host host = processes[node].host;
        host.overloadNanos = queue.between(20 * MILLI, 400 * MILLI);
        return () -> host.overloadNanos = 0;
    }

    @Override
    public Repair loseMessages(int node) {
        network.loseMessages(node, queue.random.nextDouble(0.02, 0.3));
        return () -> network.loseMessages(node, 0);
    }

    /** Stops all actors, so that the next simulation can use their system. */
    @Override
    public void close() throws IOException {
        queue.world.end();
        nodes().forEach(this::kill);
        queue.run(SECOND, () -> false);
        actors.reset();
        files.close();
    }
}
