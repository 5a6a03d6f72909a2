package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static starling.browser.MatrixCall.DEFAULTS;
import static starling.browser.MatrixClient.Signaling.DATA_CHANNEL;
import static starling.browser.MatrixClient.Signaling.WEBSOCKET;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import starling.browser.MatrixClient.Signaling;
import starling.testing.Timing;

/** Plays each {@link Scenario} with each {@link Engine} and both kinds of signaling. docs/testing.md lists the system properties. */
@Isolated("changes the addresses of this machine")
@ExtendWith(Stage.Extension.class)
class ClientMatrixTest {
    /** This machine as the clients see it. The nodes' addresses have one more digit. */
    static final String HOST = "10.79.0.1";
    private static final int NODES = 3;
    /** The built source tree whose nodes run. */
    private static final Path TREE = Path.of(System.getProperty("matrix.tree", Directories.root().toString()));
    private static final int PARALLEL_CELLS = Integer.getInteger("matrix.parallel", 6);
    /** An outage of all cells at once overloads two cores, and even the undisturbed peers stall. */
    private static final int CELLS_PER_OUTAGE = 3;

    /** Has no migration, because a slow machine misses its deadlines. The crash shares its round with the leaves, which saves time. */
    @Test
    @Tag("slow")
    void shouldKeepCallsInTheCoreScenarios(Stage stage) throws Exception {
        Map<Scenario, Signaling> core = Map.of(Scenario.LEAVE, WEBSOCKET, Scenario.TAKEOVER, DATA_CHANNEL);
        List<MatrixCell> cells = cells(stage, List.of(), List.of(Engine.CHROMIUM, Engine.FIREFOX, Engine.NATIVE),
                (scenario, signaling) -> core.get(scenario) == signaling);
        cells.removeIf(cell -> cell.scenario == Scenario.TAKEOVER && cell.process.engine() != Engine.NATIVE);
        cells.stream().filter(cell -> cell.scenario == Scenario.LEAVE).forEach(MatrixCell::runBesideTheCrash);
        run(cells);
        assumeTrue(Engine.NATIVE.isInstalled(), "the crash needs Sora's Python SDK");
    }

    @Test
    @Tag("trial")
    @Tag("clients")
    void shouldKeepCallsInAllScenarios(Stage stage) throws Exception {
        List<Scenario> scenarios = selected("matrix.scenarios", Scenario.class);
        List<Signaling> signalings = selected("matrix.signaling", Signaling.class);
        List<MatrixCell> cells = cells(stage, NodeProcess.SHIPPED_JVM_OPTIONS, selected("matrix.engines", Engine.class),
                (scenario, signaling) -> scenarios.contains(scenario) && signalings.contains(signaling));
        run(cells);
        new MatrixTable(cells).compareWithDocs();
    }

    /** Not a scenario, because the second network would change the paths of all other cells. */
    @Test
    @Tag("trial")
    @Tag("clients")
    void shouldKeepASparePathAndAStandbyWithTwoNetworks(Stage stage) throws Exception {
        TestNetwork network = addNetwork(stage);
        PageServer pages = stage.closeAfterTest(PageServer.start(HOST));
        Cluster cluster = startCluster(stage, NodeProcess.SHIPPED_JVM_OPTIONS, "");
        NodeProcess owner = cluster.node(2);
        network.tell("add-cable");
        MatrixCall call = new MatrixCall("two-networks");
        call.join("peer", Engine.CHROMIUM.peer().start(stage, "starling-router", pages), WEBSOCKET,
                cluster.signalingUrl(1), DEFAULTS);
        MatrixClient client = call.join("client", Engine.CHROMIUM.start(stage, "starling-phone", pages),
                DATA_CHANNEL, cluster.signalingUrl(2), DEFAULTS);
        owner.await("get a standby", () -> IntStream.of(1, 3)
                .anyMatch(node -> MovingCall.standbys(cluster.node(node).address().apiUrl()) > 0));
        // By then, pruned candidate pairs have timed out.
        String inUse = networkInUse(client.reportAfter(Duration.ofSeconds(100)));

        network.tell("fail", inUse);
        long start = System.nanoTime();
        client.await("the other network", report -> !networkInUse(report).equals(inUse));
        call.awaitMedia("the network failure");
        Duration pause = Duration.ofNanos(System.nanoTime() - start);
        System.out.println("matrix two-networks: media is back within " + pause.toMillis() + " ms");
        Timing.judge(pause.toSeconds() < 10, "no media for " + pause);
        call.watch("the network failure");

        owner.kill();
        client.awaitOtherNodeThan(owner.address().host());
        call.watch("the crash");
    }

    /** Returns the client's own address on the selected path. A TURN candidate has the NAT's address instead. */
    private static String networkInUse(JsonNode report) {
        return List.of("10.79.3.2", "10.79.1.2").contains(report.at("/path/local").asText())
                ? "10.79.3.2"
                : "10.79.2.2";
    }

    private static <E extends Enum<E>> List<E> selected(String property, Class<E> type) {
        String names = System.getProperty(property);
        return names == null
                ? List.of(type.getEnumConstants())
                : Stream.of(names.split(",", -1)).map(name -> Enum.valueOf(type, name.toUpperCase(Locale.ROOT)))
                        .toList();
    }

    private static List<MatrixCell> cells(Stage stage, List<String> nodePrefix, List<Engine> engines,
            BiPredicate<Scenario, Signaling> selected)
            throws Exception {
        // Older versions do not know this setting.
        String more = Stream.of(Signaling.values()).anyMatch(signaling -> selected.test(Scenario.NO_CAMERA, signaling))
                ? "sendrecv_receives_all = true\n"
                : "";
        TestNetwork network = addNetwork(stage);
        PageServer pages = stage.closeAfterTest(PageServer.start(HOST));
        // The engines start meanwhile, because a cluster that forms is mostly waiting.
        FutureTask<Cluster> cluster = new FutureTask<>(() -> startCluster(stage, nodePrefix, more));
        new Thread(cluster, "matrix-cluster").start();
        Map<Engine.Running, Engine.Running> peers = new LinkedHashMap<>();
        MatrixCell.Setup setup;
        try {
            for (Engine engine : engines) {
                if (engine.isInstalled()) {
                    // One process for the peers of all engines stalls during an outage.
                    peers.put(engine.start(stage, "starling-phone", pages),
                            engine.peer().start(stage, "starling-router", pages));
                } else {
                    System.out.println("matrix: " + engine + " is not installed");
                }
            }
        } finally {
            setup = new MatrixCell.Setup(cluster.get(), network);
        }
        List<MatrixCell> cells = new ArrayList<>();
        for (Engine.Running process : peers.keySet()) {
            for (Scenario scenario : Scenario.values()) {
                Stream.of(Signaling.values())
                        .filter(signaling -> selected.test(scenario, signaling)
                                && scenario.appliesTo.test(process.engine(), signaling))
                        .forEach(signaling -> cells
                                .add(new MatrixCell(setup, scenario, process, signaling, peers.get(process))));
            }
        }
        assertFalse(cells.isEmpty(), "no cell is selected");
        // Column by column, so that the cells with many clients do not run at the same time.
        cells.sort(Comparator.comparing(cell -> cell.signaling));
        return cells;
    }

    static TestNetwork addNetwork(Stage stage) {
        assumeTrue(TestNetwork.isPossible("roaming"), "needs root, ip and iptables");
        TestNetwork network = stage.closeAfterTest(TestNetwork.add("roaming"));
        IntStream.rangeClosed(1, NODES).forEach(node -> network.tell("plug", HOST + node));
        return network;
    }

    /** @param prefix of each node's command */
    static Cluster startCluster(Stage stage, List<String> prefix, String more) throws Exception {
        Backend backend = stage.closeAfterTest(new Backend(
                request -> request.path("metadata").isObject()
                        ? request.get("metadata").toString()
                        : "{\"allowed\":true}"));
        String settings = SharedStage.PATIENT + more + """
                api_loopback_address_only = false
                cluster_affinity = false
                cluster_standby = %s
                default_spotlight_number = 2
                websocket_stats_timer_interval = 60 s
                auth_webhook_url = %s
                """.formatted(System.getProperty("matrix.standby", "true"), backend.url());
        Cluster cluster = Cluster.start(Directories.module().resolve("target/matrix"), HOST, settings,
                TREE,
                prefix, NODES);
        IntStream.rangeClosed(1, NODES)
                .forEach(node -> stage.<AutoCloseable>closeAfterTest(() -> cluster.node(node).kill()));
        return cluster;
    }

    private static void run(List<MatrixCell> cells) {
        List<AssertionError> failures = new ArrayList<>();
        for (Scenario.Round round : Scenario.Round.values()) {
            List<MatrixCell> members = cells.stream().filter(cell -> cell.round == round).toList();
            int size = switch (round) {
                case OUTAGE -> CELLS_PER_OUTAGE;
                case GAPS -> 1; // judges fractions of a second
                default -> members.size();
            };
            for (int from = 0; from < members.size(); from += size) {
                failures.addAll(runSideBySide(members.subList(from, Math.min(from + size, members.size())),
                        round == Scenario.Round.UNDISTURBED ? PARALLEL_CELLS : size));
            }
        }
        System.out.println(new MatrixTable(cells));
        assertAll(failures.stream().map(failure -> () -> {
            throw failure;
        }));
    }

    private static List<AssertionError> runSideBySide(List<MatrixCell> cells, int parallel) {
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        MatrixCell.Barrier barrier = new MatrixCell.Barrier(cells.size());
        List<CompletableFuture<Optional<AssertionError>>> results = cells.stream()
                .map(cell -> CompletableFuture.supplyAsync(() -> cell.run(barrier), threads)).toList();
        List<AssertionError> failures = results.stream().flatMap(result -> result.join().stream()).toList();
        threads.shutdown();
        cells.get(0).network.tell("lossless");
        return failures;
    }
}
