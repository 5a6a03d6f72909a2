package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import starling.browser.MatrixClient.Signaling;

/**
 * One scenario with one engine and one kind of signaling, in its own channel. The client under test joins node 2 from behind NAT. Its
 * peers are on node 1, whose network and node are never disturbed.
 */
final class MatrixCell {
    /** What all cells share. */
    record Setup(Cluster cluster, TestNetwork network) {}

    /** Lets cells that run side by side wait for each other, so that an event that hits all of them happens once. */
    static final class Barrier extends Phaser {
        private final Map<Integer, FutureTask<?>> events = new ConcurrentHashMap<>();
        private final AtomicInteger standbys = new AtomicInteger();

        Barrier(int cells) {
            super(cells);
        }

        private void runOnce(Callable<?> event) throws Exception {
            FutureTask<?> task = events.computeIfAbsent(arriveAndAwaitAdvance(), phase -> new FutureTask<>(event));
            task.run();
            task.get();
        }
    }

    final Scenario scenario;
    final Engine.Running process;
    final Signaling signaling;
    final MatrixCall call;
    final Cluster cluster;
    final TestNetwork network;
    Scenario.Round round;
    /** The text in the compatibility table. */
    String outcome = "yes";
    MatrixClient client;
    MatrixClient peer;
    private final Engine.Running peers;
    private int home = 2;
    private Barrier barrier;
    private boolean atBarrier = true;

    MatrixCell(Setup setup, Scenario scenario, Engine.Running process, Signaling signaling, Engine.Running peers) {
        this.scenario = scenario;
        round = scenario.round;
        this.process = process;
        this.signaling = signaling;
        cluster = setup.cluster();
        network = setup.network();
        this.peers = peers;
        call = new MatrixCall((scenario + "-" + process.engine() + "-" + signaling).toLowerCase(Locale.ROOT));
    }

    /** Plays the scenario, and returns its failure. */
    Optional<AssertionError> run(Barrier shared) {
        barrier = shared;
        long start = System.nanoTime();
        String detail = "";
        try (call) {
            scenario.play(this);
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            outcome = "**no**";
            detail = ": " + e.getMessage();
            return Optional.of(new AssertionError(call.channel + detail, e));
        } finally {
            leaveBarrier();
            System.out.println("matrix " + call.channel + ": " + outcome + " ("
                    + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s)" + detail);
        }
    }

    /** Waits for the other cells of the scenario's round. One of them then causes the event. */
    void together(Callable<?> event) throws Exception {
        barrier.runOnce(event);
    }

    /** The other cells of the round no longer wait for this one. */
    void leaveBarrier() {
        if (atBarrier) {
            atBarrier = false;
            barrier.arriveAndDeregister();
        }
    }

    /** Moves this cell into the round in which node 2 crashes, and onto node 3. */
    void runBesideTheCrash() {
        round = Scenario.Round.CRASH;
        home = 3;
    }

    /** Waits until each cell of the round that expects a standby has one. */
    void awaitStandbys(boolean expectsOne) throws Exception {
        barrier.standbys.addAndGet(expectsOne ? 1 : 0);
        together(() -> {
            home().await("get standbys for its clients", () -> barrier.standbys.get() == IntStream.of(1, 3)
                    .mapToDouble(node -> MovingCall.standbys(cluster.node(node).address().apiUrl())).sum());
            return null;
        });
    }

    /** The node that the client joins. */
    NodeProcess home() {
        return cluster.node(home);
    }

    void join(Consumer<ObjectNode> options) {
        client = call.join("client", process, signaling, home().address().signalingUrl(), options);
    }

    void joinPeer(Consumer<ObjectNode> options) {
        peer = call.join("peer", peers, Signaling.WEBSOCKET, cluster.signalingUrl(1), options);
    }

    MatrixClient joinSender(String name) {
        return call.join(name, peers, Signaling.WEBSOCKET, cluster.signalingUrl(1),
                connect -> connect.put("role", "sendonly"));
    }

    /** Starts a call of a peer and the client. */
    void start(Consumer<ObjectNode> peerOptions, Consumer<ObjectNode> clientOptions) {
        joinPeer(peerOptions);
        join(clientOptions);
        call.awaitMedia("the join");
    }

    void start() {
        start(MatrixCall.DEFAULTS, MatrixCall.DEFAULTS);
    }

    /** Asserts that the client keeps its connection on another node, or else notices the end and can join again. */
    void awaitOtherNode(boolean keepsConnection) {
        if (keepsConnection) {
            client.awaitOtherNodeThan(home().address().host());
            return;
        }
        client.awaitEnd();
        call.leave(client);
        client = call.join("client", process, signaling, cluster.signalingUrl(3), MatrixCall.DEFAULTS);
        outcome = "rejoin";
    }

    /** Calls an API operation at the node that a client has joined, with more parameters as pairs of name and value. */
    JsonNode api(MatrixClient about, String target, String... parameters) throws IOException, InterruptedException {
        ObjectNode body = Driver.parameters().put("channel_id", call.channel);
        for (int i = 0; i < parameters.length; i += 2) {
            body.put(parameters[i], parameters[i + 1]);
        }
        return (about.equals(client) ? home() : cluster.node(1)).operation(target, body.toString());
    }
}
