package starling.partition.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import starling.partition.system.Finding;
import starling.partition.system.History;
import starling.partition.system.Invariant;
import starling.partition.system.Scenario;
import starling.partition.system.SystemRun;
import starling.partition.system.Testbed;

/**
 * One schedule of the system test on a simulated cluster.
 *
 * @param timing seeds the delays, the losses and the nodes' own randomness
 */
record Simulation(Scenario scenario, SimulatedCluster.Shape shape, long timing) {
    private static final long START_MILLIS = 60_000;

    record Result(List<Finding> findings, History history, Outputs outputs) {}

    static Simulation of(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        return new Simulation(Scenario.simulated(seed),
                new SimulatedCluster.Shape(3 + random.nextInt(3), Testbed.REGULAR_NODES, random.nextInt(5) == 0),
                random.nextLong());
    }

    /** Whether every other node is of the last release. */
    private boolean isMixed() {
        return scenario.seed() % 10 == 9;
    }

    Result play() {
        return play(false, false);
    }

    /** The same run, with the messages between nodes and the nodes' informational logs in its history. */
    Result trace() {
        return play(true, false);
    }

    /** A run whose delays do not depend on the number of messages, to compare two builds. */
    Result playSteadily(boolean details) {
        return play(details, true);
    }

    private Result play(boolean details, boolean steady) {
        try (SimulatedCluster cluster = new SimulatedCluster(shape, timing, steady)) {
            History history = cluster.history();
            history.hasStandbys = scenario.needsStandbys();
            SystemRun run = new SystemRun(cluster, scenario, 1);
            cluster.backend = run.backend::answer;
            cluster.details = details;
            cluster.released = node -> isMixed() && node % 2 == scenario.seed() / 10 % 2;
            while (!run.isWhole() && history.now() < START_MILLIS) {
                cluster.sleep(500);
            }
            List<Finding> findings = new ArrayList<>(history.now() < START_MILLIS
                    ? run.run()
                    : List.of(new Finding(Invariant.CLUSTER_SERVES, "the cluster has not formed")));
            findings.addAll(0, cluster.defects);
            return new Result(findings, history, cluster.outputs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("a simulation never waits", e);
        }
    }

    @Override
    public String toString() {
        return scenario + ", " + shape.nodes() + " nodes" + (shape.regions() ? " in regions" : "")
                + (isMixed() ? " of two versions" : "");
    }
}
