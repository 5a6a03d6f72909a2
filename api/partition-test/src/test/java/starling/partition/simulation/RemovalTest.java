package starling.partition.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.partition.system.Testbed;

/** When simulated clusters without clients remove their members. */
@Tag("slow")
class RemovalTest {
    private static final int SEED = Integer.getInteger("removal.seed", 0);
    private static final int RUNS = Integer.getInteger("removal.runs", 60);
    /** A lease ends 2 s before its node is removed. */
    private static final long MARGIN_MILLIS = 1_800;

    private static SimulatedCluster start(int seed, int nodes) {
        SimulatedCluster cluster = new SimulatedCluster(new SimulatedCluster.Shape(nodes, nodes, false), seed);
        cluster.sleep(20_000);
        assertTrue(cluster.nodes().allMatch(cluster::isReady), "seed " + seed + ": the cluster has not formed");
        return cluster;
    }

    /** Two owners of a channel are worse than a wait. */
    @Test
    void shouldRemoveNobodyWhoMayStillServe() throws IOException, InterruptedException {
        int removed = 0;
        for (int seed = SEED; seed < SEED + RUNS; seed++) {
            try (SimulatedCluster cluster = start(seed, 3 + seed % 3)) {
                List<String> broken = new ArrayList<>();
                Map<GossipModel, Long> served = new HashMap<>();
                cluster.every(100, () -> cluster.nodes().filter(cluster::serves)
                        .forEach(node -> cluster.member(node)
                                .ifPresent(member -> served.put(member, cluster.history().now()))));
                cluster.onRemoval = member -> {
                    long ago = cluster.history().now() - served.getOrDefault(member, 0L);
                    // A member that leaves has stopped serving by itself.
                    if (member.transport().host.isAlive() && !member.isStopping() && ago < MARGIN_MILLIS) {
                        broken.add("node " + member.node() + " is removed " + ago + " ms after it has served");
                    }
                };
                disturb(cluster, new SplittableRandom(seed));
                cluster.defects.forEach(defect -> broken.add(defect.toString()));
                if (!cluster.nodes().allMatch(cluster::isReady)) {
                    broken.add("not all nodes serve a minute after the last repair");
                }
                assertEquals(List.of(), broken,
                        "seed " + seed + "\n" + String.join("\n", cluster.history().lines(channel -> true)));
                removed += cluster.history().removals.size();
            }
        }
        assertTrue(removed > 0, "no node was ever removed");
    }

    /** Some minutes of overlapping cuts, pauses, crashes and restarts, and then a minute without faults. */
    private static void disturb(SimulatedCluster cluster, SplittableRandom random)
            throws IOException, InterruptedException {
        List<Testbed.Repair> repairs = new ArrayList<>();
        for (int step = 0; step <= 12; step++) {
            int node = 1 + random.nextInt(cluster.size());
            int action = step == 12 ? 4 : random.nextInt(5);
            if (action == 0 && cluster.isHealthy(node)) {
                repairs.add(cluster.pause(node));
            } else if (action == 1) {
                repairs.add(cluster.cut(node, Set.of((node + random.nextInt(cluster.size() - 1)) % cluster.size() + 1),
                        Testbed.Cut.ALL));
            } else if (action == 2) {
                repairs.add(isolate(cluster, node));
            } else if (action == 3 && cluster.process(node).isPresent()) {
                repairs.add(cluster.kill(node));
            }
            while (action == 4 && !repairs.isEmpty()) {
                repairs.remove(0).run();
            }
            cluster.history().note(cluster.history().now(), "",
                    List.of("pause", "cut", "isolation", "kill", "repair").get(action) + " of node " + node);
            cluster.sleep(step == 12 ? 60_000 : random.nextInt(15_000));
        }
    }

    private static Testbed.Repair isolate(SimulatedCluster cluster, int node) {
        return cluster.cut(node, cluster.nodes().filter(other -> other != node).boxed().collect(Collectors.toSet()),
                Testbed.Cut.ALL);
    }

    private static int nodeThat(SimulatedCluster cluster, boolean leads) {
        return cluster.nodes().filter(node -> cluster.process(node).orElseThrow().raft.isLeader() == leads).findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRemoveWithinSixSecondsWhoseMachineHasGone(boolean leader) throws IOException {
        List<Long> times = new ArrayList<>();
        for (int seed = 1; seed <= 25; seed++) {
            try (SimulatedCluster cluster = start(seed, 3)) {
                int gone = nodeThat(cluster, leader);
                long from = cluster.history().now();
                isolate(cluster, gone);
                cluster.queue.run(20 * EventQueue.SECOND, () -> isDownedSomewhere(cluster, gone));
                times.add(cluster.history().now() - from);
            }
        }
        Collections.sort(times);
        assertTrue(times.get(12) <= 6_000, "milliseconds from the loss until the node is downed: " + times);
    }

    private static boolean isDownedSomewhere(SimulatedCluster cluster, int node) {
        GossipModel member = cluster.member(node).orElseThrow();
        return cluster.nodes().anyMatch(other -> !cluster.member(other).orElseThrow().isUp(member));
    }

    /** Whatever becomes of the others and of the majority. */
    @Test
    void shouldKeepTheLivingWhileOthersDieAndStartAgain() throws IOException {
        List<String> lost = new ArrayList<>();
        for (int seed = SEED; seed < SEED + 20; seed++) {
            try (SimulatedCluster cluster = start(seed, 3 + seed % 3)) {
                SplittableRandom random = new SplittableRandom(seed);
                Map<Integer, GossipModel> members = new HashMap<>();
                for (int half = 0; half < 300; half++) {
                    int node = 1 + random.nextInt(cluster.size());
                    boolean changes = random.nextInt(12) == 0;
                    if (changes && cluster.process(node).isPresent()) {
                        cluster.kill(node);
                        members.remove(node);
                    } else if (changes) {
                        cluster.start(node);
                    }
                    cluster.sleep(500);
                    for (int living : cluster.nodes().toArray()) {
                        Optional<GossipModel> now = cluster.member(living).filter(member -> member.isUp(member));
                        GossipModel before = members.put(living, now.orElse(null));
                        if (before != null && !now.equals(Optional.of(before))) {
                            lost.add("seed " + seed + ": node " + living + " at " + cluster.history().now() + " ms");
                        }
                    }
                }
            }
        }
        assertEquals(List.of(), lost);
    }

    /** Neither silence nor leases are waited for. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRemoveWithinASecondWhoseProcessHasEnded(boolean leader) throws IOException {
        try (SimulatedCluster cluster = start(1, 3)) {
            int dying = nodeThat(cluster, leader);

            cluster.kill(dying);
            cluster.sleep(1_000);

            assertEquals(List.of(dying), cluster.history().removals.stream().map(removal -> removal.node()).toList());
        }
    }
}
