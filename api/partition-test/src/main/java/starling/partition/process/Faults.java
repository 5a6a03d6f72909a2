package starling.partition.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import starling.partition.Action;
import starling.partition.system.History;
import starling.partition.system.Scenario.Fault;

/** Injects the faults of one run and repairs them. Only the queries are thread safe. */
@NullMarked
final class Faults {
    private interface Repair {
        void run() throws IOException, InterruptedException;
    }

    private final NamespaceCluster cluster;
    private final ClusterProbe probe;
    private final History history;
    private final List<Repair> repairs = new ArrayList<>();
    private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();

    Faults(NamespaceCluster cluster, ClusterProbe probe, History history) {
        this.cluster = cluster;
        this.probe = probe;
        this.history = history;
    }

    boolean isRunning(int node) {
        return !stopped.contains(node);
    }

    boolean isSpared(int node) {
        return history.outages.stream().noneMatch(outage -> outage.nodes().contains(node));
    }

    /** The first node after this one that no fault has hit. */
    int sparedAfter(int node) {
        return probe.nodes().map(step -> (node + step - 1) % cluster.nodes() + 1).filter(this::isSpared).findFirst()
                .orElseThrow();
    }

    void inject(Fault fault, int node) throws IOException, InterruptedException {
        Set<Integer> nodes = select(other -> other == node
                || (fault == Fault.CUT_SITE && cluster.file(other).region().equals(cluster.file(node).region())));
        Set<Integer> peers = switch (fault) {
            case UNPLUG, ISOLATE, CUT_SITE, FLAP -> select(other -> !nodes.contains(other));
            case CUT_PAIR, CUT_ONE_WAY, CUT_UDP -> Set.of(sparedAfter(node));
            default -> Set.of();
        };
        history.outages.add(new History.Outage(fault, nodes, peers, history.now()));
        history.note(history.now(), "", fault + " of nodes " + nodes + (peers.isEmpty() ? "" : " from " + peers));
        switch (fault) {
            case KILL, RESTART, PURGE -> stop(node, new Action.Kill(node), new Action.Start(node));
            case PAUSE -> stop(node, new Action.Pause(node), new Action.Resume(node));
            case DRAIN -> {
                operate(node, "Starling_20261123.StartDrain", "{\"move\":true}");
                repairs.add(() -> operate(node, "Starling_20261123.CancelDrain", ""));
            }
            case CUT_CLIENTS -> cutClients(node);
            case CUT_ONE_WAY -> drop(node, "INPUT", "-s", hosts(peers), "all");
            default -> {
                for (int inside : nodes) {
                    cut(inside, hosts(peers), fault == Fault.CUT_UDP ? "udp" : "all");
                }
                if (fault == Fault.UNPLUG) {
                    cutClients(node);
                }
            }
        }
    }

    /** Pauses a node for less time than the cluster needs to remove it. */
    void stall(int node) throws IOException, InterruptedException {
        inject(Fault.PAUSE, node);
        TimeUnit.SECONDS.sleep(2);
        repairs.remove(repairs.size() - 1).run();
        history.note(history.now(), "", "node " + node + " resumes");
    }

    /** Makes an operator's call. */
    void operate(int node, String target, String body) {
        ClusterProbe.Answer answer = probe.call(node, target, body);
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

    private void stop(int node, Action fault, Action repair) throws IOException, InterruptedException {
        stopped.add(node);
        cluster.perform(fault);
        repairs.add(() -> {
            cluster.perform(repair);
            stopped.remove(node);
        });
    }

    /** The API, the backend and WebSockets still work. */
    private void cutClients(int node) throws IOException, InterruptedException {
        cut(node, Backend.ADDRESS.getHostString(), "udp");
    }

    private void cut(int node, String hosts, String protocol) throws IOException, InterruptedException {
        drop(node, "INPUT", "-s", hosts, protocol);
        drop(node, "OUTPUT", "-d", hosts, protocol);
    }

    private void drop(int node, String chain, String side, String hosts, String protocol)
            throws IOException, InterruptedException {
        cluster.iptables(node, "-A", chain, side, hosts, "-p", protocol, "-j", "DROP");
        repairs.add(() -> cluster.iptables(node, "-D", chain, side, hosts, "-p", protocol, "-j", "DROP"));
    }

    private String hosts(Set<Integer> nodes) {
        return nodes.stream().map(node -> cluster.file(node).host()).collect(Collectors.joining(","));
    }

    private Set<Integer> select(IntPredicate which) {
        return probe.nodes().filter(which).boxed().collect(Collectors.toSet());
    }
}
