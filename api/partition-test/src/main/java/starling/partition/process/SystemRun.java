package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Client;
import starling.partition.system.CommandJudge;
import starling.partition.system.ContinuityJudge;
import starling.partition.system.Finding;
import starling.partition.system.History;
import starling.partition.system.IdentityJudge;
import starling.partition.system.Invariant;
import starling.partition.system.Scenario;
import starling.partition.system.Scenario.Fault;
import starling.partition.system.Scenario.SecondFault;
import starling.partition.system.WebhookJudge;
import starling.partition.system.Window;

/** Plays one {@link Scenario} on a whole, empty cluster: calls begin, a fault strikes, it is repaired, and all leave. */
@NullMarked
final class SystemRun implements AutoCloseable {
    private static final int HEAL_SECONDS = 60;
    private static final int STANDBY_SECONDS = 10;
    private static final int AGREE_SECONDS = 20;
    /** A node needs up to 30 s to drop a silent client. */
    private static final int CLEAN_SECONDS = 40;
    /** Long enough for forbidden media to show. */
    private static final long WATCH_MILLIS = History.GRACE_MILLIS + 1_000;

    private interface Part {
        void play(StoryPlayer player) throws InterruptedException;
    }

    final History history = new History();
    final Backend backend;
    private final NamespaceCluster cluster;
    private final Scenario scenario;
    private final int slack;
    private final ClusterProbe probe;
    private final Faults faults;
    private final Callers callers;
    private final ContinuityJudge continuity;
    private final List<StoryPlayer> players = new ArrayList<>();
    private final ScheduledExecutorService threads;
    private final List<Future<?>> playing = new ArrayList<>();
    private final List<Finding> violations = new ArrayList<>();

    SystemRun(NamespaceCluster cluster, HttpClient http, Scenario scenario, int slack) throws IOException {
        this.cluster = cluster;
        this.scenario = scenario;
        this.slack = slack;
        backend = new Backend(cluster, scenario, history);
        probe = new ClusterProbe(cluster, history);
        faults = new Faults(cluster, probe, history);
        callers = new Callers(history, http);
        continuity = new ContinuityJudge(history, slack);
        scenario.channels().forEach(channel -> players.add(new StoryPlayer(channel, cluster, probe, callers, history)));
        threads = Executors.newScheduledThreadPool(players.size() + 2);
    }

    List<Finding> run() throws IOException, InterruptedException, ExecutionException {
        List<Future<?>> timers = List.of(
                threads.scheduleAtFixedRate(callers::speak, 0, Caller.PACKET_MILLIS, TimeUnit.MILLISECONDS),
                threads.scheduleWithFixedDelay(() -> probe.list(faults::isRunning), 1, 1, TimeUnit.SECONDS),
                threads.scheduleWithFixedDelay(() -> probe.readRemovals(faults::isSpared), 0, 25,
                        TimeUnit.MILLISECONDS));
        int home = home();
        playAll(player -> player.begin(home));
        finishSteps();
        history.clients.stream().filter(client -> client.ended != History.NEVER).forEach(
                client -> violations
                        .add(new Finding(Invariant.MEDIA_FLOWS, client.channel + ": " + client + " ended")));
        if (!violations.isEmpty() || !expect(history.now(), AGREE_SECONDS, () -> continuity.silent(history.now()))
                || !expect(history.now(), AGREE_SECONDS, () -> missingStandbys(client -> true))) {
            return List.of(new Finding(Invariant.CLUSTER_SERVES, "before any fault: " + violations.get(0).what()));
        }
        int victim = victim(home);
        disturb(victim);
        if (recover(victim)) {
            finish();
        }
        violations.addAll(new CommandJudge(history).judge());
        violations.addAll(new WebhookJudge(history).judge());
        violations.sort(Comparator.comparing(Finding::invariant));
        for (Future<?> timer : timers) {
            if (timer.isDone()) {
                timer.get(); // throws: without its observations the run proves nothing
            }
        }
        return violations;
    }

    /** The node of the subjects. */
    private int home() {
        List<JsonNode> members = new ArrayList<>(probe.members(1));
        Collections.rotate(members, (int) (scenario.seed() / 3 % cluster.nodes()));
        Comparator<JsonNode> leaderLast = Comparator.comparing(member -> member.path("ledger_leader").asBoolean());
        Comparator<JsonNode> temporaryLast = Comparator.comparing(member -> member.path("temporary_node").asBoolean());
        members.sort(switch (scenario.role()) {
            case LEADER -> leaderLast.reversed();
            case TEMPORARY -> temporaryLast.reversed().thenComparing(leaderLast);
            case SHARD_COORDINATOR -> Comparator.comparing(member -> member.path("member_since").asText());
            default -> temporaryLast.thenComparing(leaderLast);
        });
        return NodeFiles.numberOf(members.get(0).path("node_name").asText());
    }

    private int victim(int home) {
        return switch (scenario.role()) {
            case STANDBY -> standbyOf(home);
            case RELAY_PARENT -> probe.nodes().filter(node -> !probe.gauges(node, "relay_streams_forwarded").isEmpty())
                    .findFirst().orElse(home);
            default -> home;
        };
    }

    private int standbyOf(int node) {
        return movableOn(node).map(client -> client.standby).filter(standby -> standby != 0).findFirst()
                .orElseGet(() -> faults.sparedAfter(node));
    }

    private Stream<Client> movableOn(int node) {
        long now = history.now();
        return history.clients.stream().filter(client -> client.kind == Client.Kind.MOVABLE && client.isConnectedAt(now)
                && client.nodeAt(now) == node && !history.mayBeEnded(client));
    }

    private void disturb(int victim) throws IOException, InterruptedException, ExecutionException {
        Fault fault = scenario.fault();
        int standby = standbyOf(victim);
        open(Window.BEFORE_FAULT, victim);
        finishSteps();
        if (scenario.backendFails()) {
            backend.fail();
        }
        faults.inject(fault, victim);
        open(Window.BEFORE_REMOVAL, victim);
        if (fault == Fault.RESTART) {
            faults.repair();
        }
        for (int seconds = 2; fault == Fault.FLAP && seconds <= 4; seconds += 2) {
            TimeUnit.SECONDS.sleep(seconds);
            faults.repair();
            TimeUnit.SECONDS.sleep(1);
            faults.inject(fault, victim);
        }
        holdUntil(() -> !history.removals.isEmpty(), switch (fault) {
            case DRAIN, CUT_CLIENTS -> 1;
            case CUT_UDP, FLAP -> 5;
            default -> fault.stops() ? 20 * slack : 15;
        });
        open(Window.TAKEOVER_PENDING, victim);
        if (scenario.second() == SecondFault.STANDBY_STALLS) {
            faults.stall(standby);
        } else if (scenario.second() == SecondFault.STANDBY_DIES) {
            faults.inject(Fault.KILL, standby);
        }
        boolean arrive = (fault.stops() || fault == Fault.DRAIN) && scenario.second() != SecondFault.STANDBY_DIES;
        holdUntil(() -> movableOn(victim).findAny().isEmpty(), arrive ? 20 * slack : 1);
        open(Window.AFTER_TAKEOVER, victim);
        if (scenario.second() == SecondFault.SUCCESSOR_DIES) {
            faults.inject(Fault.KILL, standby);
        }
        if (!fault.kills()) { // a killed node takes that long to start
            TimeUnit.MILLISECONDS.sleep(WATCH_MILLIS);
        }
    }

    private boolean recover(int victim) throws IOException, InterruptedException, ExecutionException {
        boolean purges = scenario.fault() == Fault.PURGE && scenario.second() == SecondFault.NONE
                && !cluster.file(victim).isTemporary();
        NodeFiles contact = cluster.file(victim % 3 + 1);
        if (purges) {
            faults.operate(contact.number(), "Sora_20211215.PurgeClusterNode",
                    "{\"force\":true,\"node_name\":\"" + cluster.file(victim).name() + "\"}");
        }
        faults.repair();
        boolean whole = expect(history.now(), HEAL_SECONDS, () -> {
            // The node can register only after it has learned that it was purged.
            if (purges && probe.answers(victim, "health") && !probe.answers(victim, "ready")) {
                probe.call(victim, "Sora_20211215.RegisterClusterNode",
                        "{\"contact_node_name\":\"" + contact.name() + "\"}");
            }
            return probe.isWhole()
                    ? List.of()
                    : List.of(new Finding(Invariant.CLUSTER_SERVES, "not all nodes are back after the repair"));
        });
        if (!whole) {
            return false;
        }
        history.rejoined = history.now();
        history.note(history.rejoined, "", "all nodes are ready");
        open(Window.AFTER_REJOIN, victim);
        // A restricted client may have used up the nodes of its regions.
        if (expect(history.rejoined, STANDBY_SECONDS,
                () -> missingStandbys(client -> client.forbiddenNodes.isEmpty()))) {
            history.note(history.now(), "", "all calls have standbys");
        }
        finishSteps();
        playAll(player -> player.play(player.channel().story().after(), victim));
        finishSteps();
        return true;
    }

    private void finish() throws IOException, InterruptedException {
        long from = history.now();
        IdentityJudge identity = new IdentityJudge(history, slack);
        expect(from, AGREE_SECONDS, () -> continuity.silent(history.now()));
        expect(from, AGREE_SECONDS, () -> players.stream().flatMap(StoryPlayer::checkState).toList());
        expect(from, AGREE_SECONDS, identity::twoOwners);
        TimeUnit.MILLISECONDS.sleep(from + WATCH_MILLIS - history.now());
        long end = history.now() - 1;
        history.note(end, "", "all clients leave");
        callers.leave(client -> true);
        expect(end, CLEAN_SECONDS, new WebhookJudge(history)::missing);
        expect(end, CLEAN_SECONDS, this::remains);
        probe.readRecordings();
        CommandJudge commands = new CommandJudge(history);
        scenario.channels().stream().filter(channel -> channel.story().isLimited())
                .forEach(channel -> commands.limit(channel.id(), end).ifPresent(violations::add));
        violations.addAll(identity.judge(end));
        violations.addAll(continuity.judge(end));
    }

    private List<Finding> missingStandbys(Predicate<Client> which) {
        List<Client> calls = probe.nodes().boxed().flatMap(this::movableOn).filter(which)
                .filter(client -> history.isServed(client, Math.min(history.now(), history.rejoined))).toList();
        List<String> without = calls.stream().filter(client -> client.standby == 0)
                .map(client -> client.channel + ": " + client).toList();
        if (!without.isEmpty()) {
            return List.of(new Finding(Invariant.STANDBY_TAKES_OVER,
                    without + " have no standby at " + history.now() + " ms"));
        }
        int ready = probe.nodes()
                .map(node -> probe.gauges(node, "standby_connections").getOrDefault("standby_connections", 0)).sum();
        return ready >= calls.size()
                ? List.of()
                : List.of(new Finding(Invariant.STANDBY_TAKES_OVER,
                        ready + " standbys are ready for " + calls.size() + " calls at " + history.now() + " ms"));
    }

    private List<Finding> remains() {
        List<Finding> found = new ArrayList<>();
        probe.nodes().forEach(node -> {
            Map<String, Integer> held = probe.gauges(node,
                    "connections|channels|standby_connections|relay_streams_\\w+|event_webhook_outbox");
            if (!held.isEmpty()) {
                found.add(new Finding(Invariant.NOTHING_REMAINS,
                        "node " + node + " has " + held + " at " + history.now() + " ms"));
            }
        });
        return found;
    }

    /** Starts the steps that are aimed at a window. */
    private void open(Window window, int victim) {
        boolean answers = window == Window.BEFORE_FAULT || window == Window.AFTER_REJOIN
                || (faults.isRunning(victim) && !scenario.fault().kills());
        playAll(player -> {
            Scenario.Channel channel = player.channel();
            if (channel.window() == window) {
                player.play(channel.story().during(), channel.asksFailedNode() && answers
                        ? victim
                        : faults.sparedAfter(victim + (channel.id().hashCode() & 1)));
            }
        });
    }

    private void playAll(Part part) {
        players.forEach(player -> playing.add(threads.submit(() -> {
            part.play(player);
            return player;
        })));
    }

    private void finishSteps() throws InterruptedException, ExecutionException {
        while (!playing.isEmpty()) {
            playing.remove(0).get();
        }
    }

    /** Lets a fault last until something has happened, or for some seconds. */
    private void holdUntil(BooleanSupplier happened, int seconds) throws InterruptedException {
        long deadline = history.now() + seconds * 1_000L;
        while (!happened.getAsBoolean() && history.now() < deadline) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** Waits until a check finds nothing. What it still finds at the deadline is recorded. */
    private boolean expect(long from, int seconds, Supplier<List<Finding>> check) throws InterruptedException {
        List<Finding> found = check.get();
        while (!found.isEmpty() && history.now() < from + seconds * 1_000L * slack) {
            TimeUnit.MILLISECONDS.sleep(400);
            found = check.get();
        }
        violations.addAll(found);
        return found.isEmpty();
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        callers.close();
    }
}
