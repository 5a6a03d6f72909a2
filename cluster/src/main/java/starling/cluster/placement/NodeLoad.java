package starling.cluster.placement;

import static java.util.Objects.requireNonNull;

import java.util.Objects;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.core.load.LoadLevel;

/**
 * How busy a node is, as the one who decides knows it.
 *
 * @param node the node's name
 * @param places as reported
 * @param pending clients sent there lately
 * @param unsettled those of them that no report contains yet
 * @param reachable whether it can be talked to and serves newcomers
 * @param rule how far the channels that live there may spread
 * @param region empty if it has none
 */
public record NodeLoad(String node, NodePlaces places, int pending, int unsettled, NodeMode mode, boolean reachable,
        PlacementRule rule, String region) {
    /**
     * So much more what a decider has sent lately counts than what nodes report: reports are of different moments, and in a burst
     * what came between these seems a difference of load.
     */
    private static final int STEADINESS = 4;

    public NodeLoad {
        requireNonNull(node, "node");
        requireNonNull(places, "places");
        requireNonNull(mode, "mode");
        requireNonNull(rule, "rule");
    }

    /** The same for one of its clients, who needs no other place. */
    public NodeLoad withoutOne() {
        NodePlaces fewer = new NodePlaces(Math.max(0, places.connections() - 1), places.displaceable(),
                places.maxConnections(), places.cpu());
        return new NodeLoad(node, fewer, pending, unsettled, mode, reachable, rule, region);
    }

    /** A node that does not report its load counts as idle. */
    public CpuLoad cpu() {
        return Objects.requireNonNullElse(places.cpu(), new CpuLoad(LoadLevel.NORMAL, 0));
    }

    boolean isOverloaded() {
        return cpu().level() == LoadLevel.OVERLOADED;
    }

    /** Whether the limit is reached for certain; those on their way may turn back. */
    public boolean full() {
        return places.full();
    }

    /** Whether a new channel may be put here. */
    public boolean takesNewChannel() {
        return reachable && mode == NodeMode.NORMAL && !full();
    }

    /** Whether there is a place left even if everybody on the way arrives. */
    boolean hasRoomForSure() {
        return places.connections() + unsettled < places.maxConnections();
    }

    /** Whether another client of a channel in use may be put here. */
    public boolean takesConnection() {
        return reachable && mode != NodeMode.BLOCK_NEW_CONNECTION && !full();
    }

    /**
     * Compares the load levels, then the CPU load of two busy nodes, then connections ÷ limit, those on their way included.
     *
     * @param deciders nodes that place clients, of which each knows of those only that it sent itself: the others are taken to
     *     do the same, or all would fill up the one node that seems empty
     */
    int compareLoad(NodeLoad other, int deciders) {
        if (cpu().level() != other.cpu().level()) {
            return cpu().level().compareTo(other.cpu().level());
        }
        if (isOverloaded()) {
            return 0; // so the client stays, and is refused without a redirect
        }
        if (cpu().level() == LoadLevel.BUSY && cpu().percent() != other.cpu().percent()) {
            return Integer.compare(cpu().percent(), other.cpu().percent());
        }
        return Long.compare(load(deciders) * other.places.maxConnections(),
                other.load(deciders) * places.maxConnections());
    }

    private long load(int deciders) {
        return places.connections() + (long) STEADINESS * deciders * pending;
    }
}
