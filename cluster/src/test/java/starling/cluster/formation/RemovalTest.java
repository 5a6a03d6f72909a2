package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.formation.SimulatedNodes.Node;

/** When whole clusters remove members, in virtual time. */
@Tag("slow")
class RemovalTest {
    private static final int SEED = Integer.getInteger("removal.seed", 0);
    private static final int RUNS = Integer.getInteger("removal.runs", 60);
    private static final long SECOND = 1_000 * SimulatedNodes.MILLI;
    /** The lease of whoever is removed alive has ended so long ago; a little less than the margin, for the steps of time. */
    private static final long ENDED = SimulatedNodes.TIMES.contact().marginNanos() * 9 / 10;

    /** Two owners of a channel are worse than a wait. */
    @Test
    void shouldRemoveNobodyWhoMayStillServe() {
        int removed = 0;
        List<String> faults = new ArrayList<>();
        for (int seed = SEED; seed < SEED + RUNS; seed++) {
            SimulatedNodes cluster = new SimulatedNodes(seed, 3 + seed % 3);
            List<String> broken = new ArrayList<>();
            int[] removals = new int[1];
            cluster.removal = (by, incarnation) -> {
                removals[0]++;
                Node gone = cluster.owner(incarnation);
                boolean lives = gone.running && gone.incarnation == incarnation;
                if (lives && (gone.serves() || gone.duty.serving().heldWithin(ENDED, cluster.now))) {
                    broken.add(by.name() + " removes " + gone.name() + (gone.serves() ? ", which serves" : ""));
                }
                if (lives && !by.leader.dead(List.of(incarnation)).isEmpty()) {
                    broken.add(by.name() + " takes " + gone.name() + " for dead");
                }
            };
            cluster.run(20 * SECOND);
            disturb(cluster);

            if (!cluster.allServe()) {
                broken.add("not everybody serves a minute after the last repair");
            }
            if (!broken.isEmpty()) {
                faults.add("seed " + seed + ": " + broken);
            }
            removed += removals[0];
        }
        assertEquals(List.of(), faults);
        assertTrue(removed > 0, "nobody was ever removed");
    }

    /** For some minutes of cuts, pauses, deaths and new starts; all is repaired in the end. */
    private static void disturb(SimulatedNodes cluster) {
        for (int i = 0; i < 12; i++) {
            Node node = cluster.nodes.get(cluster.random.nextInt(cluster.nodes.size()));
            switch (cluster.random.nextInt(5)) {
                case 0 -> node.paused = node.running;
                case 1 -> cluster.cuts.add(
                        List.of(node.number, 1 + cluster.random.nextInt(cluster.nodes.size())));
                case 2 -> cluster.nodes.forEach(other -> cluster.cuts.add(List.of(node.number, other.number)));
                case 3 -> {
                    if (node.running) {
                        cluster.kill(node);
                    }
                }
                default -> repair(cluster);
            }
            cluster.run(cluster.random.nextLong(15 * SECOND));
        }
        repair(cluster);
        cluster.run(60 * SECOND);
    }

    private static void repair(SimulatedNodes cluster) {
        cluster.cuts.clear();
        for (Node node : cluster.nodes) {
            node.paused = false;
            if (!node.running) {
                node.start();
            }
        }
    }

    /** Whether it led or not: soon after nobody there can serve any more. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRemoveWithinSixSecondsWhoseMachineHasGone(boolean leader) {
        List<Long> times = new ArrayList<>();
        for (int seed = 1; seed <= 25; seed++) {
            SimulatedNodes cluster = new SimulatedNodes(seed, 3);
            cluster.run(20 * SECOND);
            Node gone = cluster.nodes.stream().filter(node -> node.ledger.leads == leader).findFirst().orElseThrow();
            long from = cluster.now;
            List<Long> removals = new ArrayList<>();
            cluster.removal = (by, incarnation) -> removals.add(cluster.now - from);

            cluster.nodes.forEach(other -> cluster.cuts.add(List.of(gone.number, other.number)));
            cluster.run(10 * SECOND);

            times.add(removals.get(0));
        }
        Collections.sort(times);
        assertTrue(times.get(12) <= 6 * SECOND, "times from the loss to the removal: " + times);
    }

    /** Who neither dies nor is cut off stays a member, whatever becomes of the others and of the majority. */
    @Test
    void shouldKeepTheLivingWhileOthersDieAndStartAgain() {
        List<String> lost = new ArrayList<>();
        for (int seed = SEED; seed < SEED + 20; seed++) {
            SimulatedNodes cluster = new SimulatedNodes(seed, 3 + seed % 3);
            Map<Node, Long> memberships = new HashMap<>();
            cluster.run(20 * SECOND);
            for (int half = 0; half < 300; half++) {
                Node node = cluster.nodes.get(cluster.random.nextInt(cluster.nodes.size()));
                boolean changes = cluster.random.nextInt(12) == 0;
                if (changes && node.running) {
                    cluster.kill(node);
                    memberships.remove(node);
                } else if (changes) {
                    node.start();
                }
                cluster.run(SECOND / 2);
                for (Node living : cluster.nodes.stream().filter(each -> each.running).toList()) {
                    long present = living.half().member() ? living.incarnation : 0;
                    long before = Objects.requireNonNullElse(memberships.put(living, present), 0L);
                    if (before != 0 && before != present) {
                        lost.add("seed " + seed + ": " + living.name() + " after " + half / 2 + " s");
                    }
                }
            }
        }
        assertEquals(List.of(), lost);
    }

    /** Whether it led or not: neither silence nor leases are waited for. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRemoveWithinASecondWhoseProcessHasEnded(boolean leader) {
        SimulatedNodes cluster = new SimulatedNodes(1, 3);
        cluster.run(20 * SECOND);
        assertTrue(cluster.allServe());
        Node dying = cluster.nodes.stream().filter(node -> node.ledger.leads == leader).findFirst().orElseThrow();
        List<Long> removed = new ArrayList<>();
        cluster.removal = (by, incarnation) -> removed.add(incarnation);

        cluster.kill(dying);
        cluster.run(SECOND);

        assertEquals(List.of(dying.incarnation), removed.stream().distinct().toList());
    }
}
