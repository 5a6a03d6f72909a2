package starling.core.relay;

import org.jspecify.annotations.NullMarked;

/**
 * A subscriber's position in a {@link RelayTree}: when it subscribes where, and what it reports to the origin. It keeps its present parent
 * until the assigned one answers, so a planned change leaves no gap. Not thread safe.
 */
@NullMarked
public final class TreePosition {
    /** How often to {@link #poll}. A node that is late is asked at this rate. */
    public static final long POLL_NANOS = 100_000_000L;
    private static final long REFRESH_NANOS = 500_000_000L;
    /** Also above the longest RTT that the tree is made for. */
    private static final long ORIGIN_TIMEOUT_NANOS = 1_100_000_000L;
    /** A parent other than the origin is in the same region. Streams may pause, so a quiet parent is asked before it is reported. */
    private static final long PARENT_QUIET_NANOS = 200_000_000L;
    private static final long PARENT_TIMEOUT_NANOS = 500_000_000L;
    /** After so long a silence, asking often is of no use. */
    private static final long HURRY_NANOS = 3_000_000_000L;

    /** Sends to a node. */
    public interface Output {
        void subscribe(int node, TreeRequest request);

        void unsubscribe(int node);
    }

    private final int origin;
    private final Output output;
    private long rank;
    private int parent;
    private int assigned;
    private boolean leaving;
    private long refreshNanos;
    private long routedNanos;
    /** The assigned parent's silence counts from here at the earliest. */
    private long assignedNanos;
    private long polledNanos;

    public TreePosition(int origin, Output output, long nowNanos) {
        this.origin = origin;
        this.output = output;
        this.parent = origin;
        this.assigned = origin;
        this.refreshNanos = nowNanos;
        this.routedNanos = nowNanos;
        this.polledNanos = nowNanos;
    }

    /**
     * @param heardNanos when the present parent last sent something of the stream
     * @param onlyRelays whether all subscribers on this node are children in the tree
     */
    public void poll(long heardNanos, boolean onlyRelays, long nowNanos) {
        if (nowNanos - polledNanos > 2 * POLL_NANOS) {
            // This node has stalled, so the others were not asked and must not be reported yet.
            assignedNanos = Math.max(assignedNanos, nowNanos - PARENT_QUIET_NANOS);
            routedNanos = Math.max(routedNanos, nowNanos - REFRESH_NANOS);
        }
        polledNanos = nowNanos;
        boolean refresh = nowNanos >= refreshNanos || onlyRelays != leaving;
        refreshNanos = refresh ? nowNanos + REFRESH_NANOS : refreshNanos;
        leaving = onlyRelays;
        routedNanos = leaving ? nowNanos : routedNanos;
        long originQuiet = nowNanos - routedNanos;
        long parentQuiet = nowNanos - (assigned == parent ? Math.max(heardNanos, assignedNanos) : assignedNanos);
        boolean parentSilent = assigned != origin && parentQuiet >= PARENT_TIMEOUT_NANOS;
        boolean askOrigin = originQuiet < HURRY_NANOS
                && (rank == 0 || parentSilent || originQuiet > REFRESH_NANOS + POLL_NANOS);
        boolean askAssigned = parentQuiet < HURRY_NANOS
                && (assigned != parent || (assigned != origin && parentQuiet >= PARENT_QUIET_NANOS));
        int flags = (parent == origin ? TreeRequest.FED_BY_ORIGIN : 0) | (leaving ? TreeRequest.LEAVING : 0)
                | (originQuiet >= ORIGIN_TIMEOUT_NANOS ? TreeRequest.ORIGIN_SILENT : 0)
                | (parentSilent ? TreeRequest.PARENT_SILENT : 0);
        if (refresh || askOrigin || (askAssigned && assigned == origin)) {
            subscribe(origin, flags);
        }
        if (assigned != origin && (refresh || askAssigned)) {
            subscribe(assigned, flags);
        }
        if (refresh && parent != origin && parent != assigned) {
            subscribe(parent, flags);
        }
    }

    private void subscribe(int node, int flags) {
        output.subscribe(node, new TreeRequest(origin, rank, assigned, flags));
    }

    /** Takes a route from the origin. If it returns true, drop the children that {@link #mayServe} now refuses, and then poll. */
    public boolean onRoute(long newRank, int newParent, long nowNanos) {
        if (newRank < rank) {
            return false;
        }
        routedNanos = nowNanos;
        if (newRank == rank && newParent == assigned) {
            return false;
        }
        if (assigned != parent && assigned != newParent) {
            output.unsubscribe(assigned);
        }
        rank = newRank;
        assigned = newParent;
        assignedNanos = nowNanos;
        refreshNanos = nowNanos;
        return true;
    }

    /** Ranks only grow, and streams flow only towards higher ranks. So there is no loop, however late or lost routes are. */
    public boolean mayServe(TreeRequest child) {
        return child.origin() == origin && rank > 0 && child.rank() > rank;
    }

    /** Another node than the parent has sent something of the stream. Returns whether it is the parent from now on. */
    public boolean switchTo(int node) {
        if (node != assigned) {
            return false;
        }
        output.unsubscribe(parent);
        parent = node;
        return true;
    }

    /** The node does not need the stream any more. The caller unsubscribes at the present parent. */
    public void close() {
        subscribe(origin, TreeRequest.LEAVING);
        if (assigned != parent) {
            output.unsubscribe(assigned);
        }
    }
}
