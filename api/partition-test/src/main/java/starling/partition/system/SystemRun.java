package starling.partition.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Scenario.Fault;
import starling.partition.system.Scenario.SecondFault;

/** Plays one {@link Scenario} on a whole, empty cluster: calls begin, a fault strikes, it is repaired, and all leave. */
@NullMarked
public final class SystemRun {
    private static final int HEAL_SECONDS = 60;
    private static final int STANDBY_SECONDS = 10;
    private static final int AGREE_SECONDS = 20;
    /** The coordinator checks a silent node after up to 25 s, and attempts to appoint a standby back off. */
    private static final int LOST_MESSAGES_SECONDS = 30;
    /** A node needs up to 30 s to drop a silent client. */
    private static final int CLEAN_SECONDS = 40;

    /** A repaired fault that has not led to a removal or a takeover by then never will. */
    private static final int AFTERMATH_MILLIS = 4_000;

    private interface Check {
        List<Finding> run() throws InterruptedException;
    }

    public final Backend backend;
    private final Testbed cluster;
    private final History history;
    private final Scenario scenario;
    private final int slack;
    private final Faults faults;
    private final ContinuityJudge continuity;
    private final List<StoryPlayer> players = new ArrayList<>();
    private final List<CompletableFuture<?>> playing = new ArrayList<>();
    private final List<Finding> violations = new ArrayList<>();
    private long repairAt = History.NEVER;

    /** @param slack multiplies the time limits */
    public SystemRun(Testbed cluster, Scenario scenario, int slack) {
        this.cluster = cluster;
        this.history = cluster.history();
        this.scenario = scenario;
        this.slack = slack;
        backend = new Backend(cluster, scenario);
        faults = new Faults(cluster);
        continuity = new ContinuityJudge(history, slack);
        scenario.channels().forEach(channel -> players.add(new StoryPlayer(channel, cluster, history)));
    }

    /** Returns the broken invariants. */
    public List<Finding> run() throws IOException, InterruptedException {
        cluster.every(1_000, this::list);
        int home = home();
        playAll(player -> player.begin(home));
        finishSteps();
        history.clients.stream().filter(client -> client.ended != History.NEVER)
                .filter(client -> players.stream().noneMatch(player -> player.tellsToWait(client)))
                .forEach(client -> violations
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
        players.forEach(player -> violations.addAll(player.checkGuests()));
        violations.addAll(new WebhookJudge(history).judge());
        violations.sort(Comparator.comparing(Finding::invariant));
        return violations;
    }

    /** Asks the running nodes for their connections, without waiting. */
    private void list() {
        long asked = history.now();
        cluster.nodes().filter(faults::isRunning).forEach(node -> {
            var unused = cluster.connections(node)
                    .thenAccept(ids -> history.listings.add(new History.Listing(node, asked, ids)));
        });
    }

    /** The connected nodes, as one node lists them. */
    private List<JsonNode> members(int node) throws InterruptedException {
        return Testbed.json(cluster.await(cluster.call(node, "Sora_20211215.ListClusterNodes", "")).body())
                .findParents("connected").stream().filter(member -> member.path("connected").asBoolean()).toList();
    }

    /** Whether all nodes are ready, and list each other. */
    public boolean isWhole() throws InterruptedException {
        boolean whole = cluster.nodes().allMatch(cluster::isReady);
        for (int node = 1; whole && node <= cluster.size(); node++) {
            whole = members(node).size() == cluster.size();
        }
        return whole;
    }

    /** The node of the subjects. */
    private int home() throws InterruptedException {
        List<JsonNode> members = new ArrayList<>(members(1));
        Collections.rotate(members, (int) (scenario.seed() / 3 % cluster.size()));
        Comparator<JsonNode> leaderLast = Comparator.comparing(member -> member.path("ledger_leader").asBoolean());
        Comparator<JsonNode> temporaryLast = Comparator.comparing(member -> member.path("temporary_node").asBoolean());
        members.sort(switch (scenario.role()) {
            case LEADER -> leaderLast.reversed();
            case TEMPORARY -> temporaryLast.reversed().thenComparing(leaderLast);
            case SHARD_COORDINATOR -> Comparator.comparing(member -> member.path("member_since").asText());
            default -> temporaryLast.thenComparing(leaderLast);
        });
        return Testbed.numberOf(members.get(0).path("node_name").asText());
    }

    private int victim(int home) {
        return switch (scenario.role()) {
            case STANDBY -> standbyOf(home);
            case RELAY_PARENT ->
                cluster.nodes().filter(node -> !cluster.gauges(node, "relay_streams_forwarded").isEmpty())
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

    private void disturb(int victim) throws IOException, InterruptedException {
        Fault fault = scenario.fault();
        int standby = standbyOf(victim);
        open(Window.BEFORE_FAULT, victim);
        finishSteps();
        if (scenario.backendFails()) {
            backend.fail();
        }
        history.clients.forEach(client -> client.standbyAtFault = client.standby);
        faults.inject(fault, victim);
        if (scenario.second() == SecondFault.STANDBY_OVERLOADED) {
            faults.inject(Fault.OVERLOAD, standby);
        }
        open(Window.BEFORE_REMOVAL, victim);
        for (int seconds = 2; fault == Fault.FLAP && seconds <= 4; seconds += 2) {
            cluster.sleep(seconds * 1_000L);
            faults.repair();
            cluster.sleep(1_000);
            faults.inject(fault, victim);
        }
        holdUntil(() -> !history.removals.isEmpty(), switch (fault) {
            case DRAIN, CUT_CLIENTS -> 1;
            case CUT_UDP, FLAP, OVERLOAD, LOSE_MESSAGES -> 5;
            default -> fault.stops() ? 20 * slack : 25;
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
        cluster.sleep(repairAt - history.now());
    }

    private boolean recover(int victim) throws IOException, InterruptedException {
        boolean purges = scenario.fault() == Fault.PURGE && scenario.second() == SecondFault.NONE
                && victim <= Testbed.REGULAR_NODES;
        int contact = victim % Testbed.REGULAR_NODES + 1;
        if (purges) {
            faults.operate(contact, "Sora_20211215.PurgeClusterNode",
                    "{\"force\":true,\"node_name\":\"" + cluster.name(victim) + "\"}");
        }
        faults.repair();
        boolean whole = expect(history.now(), HEAL_SECONDS, () -> {
            // The node can register only after it has learned that it was purged.
            if (purges && cluster.isHealthy(victim) && !cluster.isReady(victim)) {
                cluster.await(cluster.call(victim, "Sora_20211215.RegisterClusterNode",
                        "{\"contact_node_name\":\"" + cluster.name(contact) + "\"}"));
            }
            return isWhole()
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
        if (expect(history.rejoined, history.mayHaveLostMessages() ? LOST_MESSAGES_SECONDS : STANDBY_SECONDS,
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
        expect(from, history.mayHaveLostMessages() ? LOST_MESSAGES_SECONDS : AGREE_SECONDS,
                () -> continuity.silent(history.now()));
        expect(from, AGREE_SECONDS, this::checkState);
        expect(from, AGREE_SECONDS, identity::twoOwners);
        cluster.sleep(from + History.WATCH_MILLIS - history.now());
        long end = history.now() - 1;
        history.note(end, "", "all clients leave");
        cluster.leave(client -> true);
        expect(end, CLEAN_SECONDS, new WebhookJudge(history)::missing);
        expect(end, CLEAN_SECONDS, this::remains);
        cluster.readRecordings();
        expect(end, CLEAN_SECONDS, new WebhookJudge(history)::unreportedFiles);
        CommandJudge commands = new CommandJudge(history);
        scenario.channels().stream().filter(channel -> channel.story().isLimited())
                .forEach(channel -> commands.limit(channel.id(), end).ifPresent(violations::add));
        violations.addAll(identity.judge(end));
        violations.addAll(continuity.judge(end));
    }

    private List<Finding> missingStandbys(Predicate<Client> which) {
        List<Client> calls = cluster.nodes().boxed().flatMap(this::movableOn).filter(which)
                .filter(client -> history.isServed(client, Math.min(history.now(), history.rejoined))).toList();
        List<String> without = calls.stream().filter(client -> client.standby == 0)
                .map(client -> client.channel + ": " + client).toList();
        if (!without.isEmpty()) {
            return List.of(new Finding(Invariant.STANDBY_TAKES_OVER,
                    without + " have no standby at " + history.now() + " ms"));
        }
        int ready = cluster.nodes()
                .map(node -> cluster.gauges(node, "standby_connections").getOrDefault("standby_connections", 0)).sum();
        return ready >= calls.size()
                ? List.of()
                : List.of(new Finding(Invariant.STANDBY_TAKES_OVER,
                        ready + " standbys are ready for " + calls.size() + " calls at " + history.now() + " ms"));
    }

    private List<Finding> remains() {
        List<Finding> found = new ArrayList<>();
        cluster.nodes().forEach(node -> {
            Map<String, Integer> held = cluster.gauges(node,
                    "connections|channels|standby_connections|relay_streams_\\w+|event_webhook_outbox|media_sessions");
            if (!held.isEmpty()) {
                found.add(new Finding(Invariant.NOTHING_REMAINS,
                        "node " + node + " has " + held + " at " + history.now() + " ms"));
            }
        });
        return found;
    }

    /** Starts the steps that are aimed at a window, and the time to the repair. */
    private void open(Window window, int victim) {
        if (window == scenario.repair().after()) {
            repairAt = history.now() + scenario.repair().delayMillis();
        }
        boolean answers = window == Window.BEFORE_FAULT || window == Window.AFTER_REJOIN
                || (faults.isRunning(victim) && !scenario.fault().kills());
        for (StoryPlayer player : players) {
            Scenario.Channel channel = player.channel();
            if (channel.window() == window) {
                int via = channel.asksFailedNode() && answers
                        ? victim
                        : faults.sparedAfter(victim + (channel.id().hashCode() & 1));
                playing.add(cluster.delay(channel.delayMillis())
                        .thenCompose(due -> player.play(channel.story().during(), via)));
            }
        }
    }

    private void playAll(Function<StoryPlayer, CompletableFuture<?>> part) {
        players.forEach(player -> playing.add(part.apply(player)));
    }

    private void finishSteps() throws InterruptedException {
        while (!playing.isEmpty()) {
            cluster.await(playing.remove(0));
        }
    }

    private List<Finding> checkState() throws InterruptedException {
        List<Finding> found = new ArrayList<>();
        for (StoryPlayer player : players) {
            found.addAll(player.checkState());
        }
        return found;
    }

    /** Lets a fault last until something has happened, or for some seconds, and repairs it meanwhile if that is due. */
    private void holdUntil(BooleanSupplier happened, int seconds) throws IOException, InterruptedException {
        long deadline = Math.min(history.now() + seconds * 1_000L,
                scenario.fault().kills() ? History.NEVER : repairAt + AFTERMATH_MILLIS);
        for (repairIfDue(); !happened.getAsBoolean() && history.now() < deadline; repairIfDue()) {
            cluster.sleep(10);
        }
    }

    private void repairIfDue() throws IOException, InterruptedException {
        if (history.now() >= repairAt && history.repaired == History.NEVER) {
            faults.repair();
        }
    }

    /** Waits until a check finds nothing. What it still finds at the deadline is recorded. */
    private boolean expect(long from, int seconds, Check check) throws InterruptedException {
        List<Finding> found = check.run();
        while (!found.isEmpty() && history.now() < from + seconds * 1_000L * slack) {
            cluster.sleep(400);
            found = check.run();
        }
        violations.addAll(found);
        return found.isEmpty();
    }
}
