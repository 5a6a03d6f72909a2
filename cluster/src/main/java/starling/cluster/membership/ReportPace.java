package starling.cluster.membership;

import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodePlaces;
import starling.core.load.LoadLevel;

/**
 * When a node tells all others about itself. Every node tells every other: the larger the cluster, the longer waits what changes all the time
 * while many come, how many connections there are, and what is not new. Anything else is told at once. Not thread safe.
 */
final class ReportPace {
    /** In a cluster of so many, five times as many wait five times as long. */
    private static final int UNHURRIED = 20;

    private final long repeatTicks;
    private NodeFacts told;
    private boolean repeated;
    private long ticks;

    /** @param repeatTicks after so many a report is repeated without news, for nodes that missed the last */
    ReportPace(NodeFacts first, long repeatTicks) {
        this.told = first;
        this.repeatTicks = repeatTicks;
    }

    /** Another tick is over: whether the others are to be told. */
    boolean tick(NodeFacts own, int nodes) {
        ticks++;
        int patience = 1 + (nodes - 1) / UNHURRIED;
        if (own.equals(told)) {
            return ticks >= repeatTicks * (repeated ? patience : 1); // placement waits for the first
        }
        return ticks >= patience || !onlyConnections(own);
    }

    private boolean onlyConnections(NodeFacts own) {
        NodePlaces places = new NodePlaces(told.places().connections(), told.places().displaceable(),
                own.places().maxConnections(), told.places().cpu());
        return own.with(places).equals(told) && level(own) == level(told);
    }

    private static LoadLevel level(NodeFacts facts) {
        CpuLoad cpu = facts.places().cpu();
        return cpu == null ? LoadLevel.NORMAL : cpu.level();
    }

    /** All others are told this. */
    void told(NodeFacts facts) {
        repeated = facts.equals(told);
        told = facts;
        ticks = 0;
    }
}
