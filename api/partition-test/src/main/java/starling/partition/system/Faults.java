package starling.partition.system;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Scenario.Fault;

/** Injects the faults of one run and repairs them. Only the queries are thread safe. */
@NullMarked
final class Faults {
    private final Testbed cluster;
    private final History history;
    private final List<Testbed.Repair> repairs = new ArrayList<>();
    private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();

    Faults(Testbed cluster) {
        this.cluster = cluster;
        this.history = cluster.history();
    }

    boolean isRunning(int node) {
        return !stopped.contains(node);
    }

    /** The first node after this one that no fault has hit. */
    int sparedAfter(int node) {
        return cluster.nodes().map(step -> (node + step - 1) % cluster.size() + 1).filter(history::isSpared).findFirst()
                .orElseThrow();
    }

    void inject(Fault fault, int node) throws IOException, InterruptedException {
        Set<Integer> nodes = select(other -> other == node
                || (fault == Fault.CUT_SITE && other % 3 == node % 3));
        Set<Integer> peers = switch (fault) {
            case UNPLUG, ISOLATE, CUT_SITE, FLAP -> select(other -> !nodes.contains(other));
            case CUT_PAIR, CUT_ONE_WAY, CUT_UDP -> Set.of(sparedAfter(node));
            default -> Set.of();
        };
        history.outages.add(new History.Outage(fault, nodes, peers, history.now()));
        history.note(history.now(), "", fault + " of nodes " + nodes + (peers.isEmpty() ? "" : " from " + peers));
        switch (fault) {
            case KILL, RESTART, PURGE -> stop(node, cluster.kill(node));
            case PAUSE -> stop(node, cluster.pause(node));
            case OVERLOAD -> repairs.add(cluster.overload(node));
            case LOSE_MESSAGES -> repairs.add(cluster.loseMessages(node));
            case DRAIN -> {
                operate(node, "Starling_20261123.StartDrain", "{\"move\":true}");
                repairs.add(() -> operate(node, "Starling_20261123.CancelDrain", ""));
            }
            case CUT_CLIENTS -> repairs.add(cluster.cutClients(node));
            case CUT_ONE_WAY -> repairs.add(cluster.cut(node, peers, Testbed.Cut.INBOUND));
            default -> {
                for (int inside : nodes) {
                    repairs.add(cluster.cut(inside, peers, fault == Fault.CUT_UDP ? Testbed.Cut.UDP : Testbed.Cut.ALL));
                }
                if (fault == Fault.UNPLUG) {
                    repairs.add(cluster.cutClients(node));
                }
            }
        }
    }

    /** Pauses a node for less time than the cluster needs to remove it. */
    void stall(int node) throws IOException, InterruptedException {
        inject(Fault.PAUSE, node);
        cluster.sleep(2_000);
        repairs.remove(repairs.size() - 1).run();
        history.note(history.now(), "", "node " + node + " resumes");
    }

    /** Makes an operator's call. */
    void operate(int node, String target, String body) throws InterruptedException {
        Testbed.Answer answer = cluster.await(cluster.call(node, target, body));
        history.note(history.now(), "", target + " " + body + " on node " + node + ": "
                + (answer.status() == 200 ? "done" : answer.body()));
    }

    void repair() throws IOException, InterruptedException {
        if (!repairs.isEmpty()) {
            history.repaired = history.now();
            history.note(history.repaired, "", "repair");
        }
        while (!repairs.isEmpty()) {
            repairs.remove(0).run();
        }
    }

    private void stop(int node, Testbed.Repair restart) {
        stopped.add(node);
        repairs.add(() -> {
            restart.run();
            stopped.remove(node);
        });
    }

    private Set<Integer> select(IntPredicate which) {
        return cluster.nodes().filter(which).boxed().collect(Collectors.toSet());
    }
}
