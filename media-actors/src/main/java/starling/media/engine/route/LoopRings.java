package starling.media.engine.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import starling.media.engine.loop.LoopTools;

/**
 * The rings that lead from this loop to others, and from others to this one: one for each pair, for as long as a source goes that
 * way. Used by its loop's thread alone.
 */
final class LoopRings {
    private static final int AT_ONCE = 64;

    private final LoopTools tools;
    private final RingBudget budget;
    private final Map<LoopRings, Way> outbound = new HashMap<>();
    private final List<LoopRing> inbound = new ArrayList<>();

    private static final class Way {
        private final LoopRing ring;
        private int sources;

        private Way(LoopRing ring) {
            this.ring = ring;
        }
    }

    LoopRings(LoopTools tools, RingBudget budget) {
        this.tools = tools;
        this.budget = budget;
    }

    /** One more source goes to the other loop, through this ring. */
    LoopRing join(LoopRings there) {
        Way way = outbound.computeIfAbsent(there, other -> {
            LoopRing ring = new LoopRing(tools.packets(), RingBudget.CAPACITY, budget);
            other.tools.commands().tell(() -> other.add(ring));
            return new Way(ring);
        });
        way.sources++;
        return way.ring;
    }

    /** One fewer. The other loop is told of the end behind all packets, and before it hears of a new ring. */
    void leave(LoopRings there) {
        Way way = outbound.get(there);
        if (--way.sources == 0) {
            outbound.remove(there);
            way.ring.releaseBudget();
            there.tools.commands().tell(() -> there.remove(way.ring));
        }
    }

    void add(LoopRing ring) {
        inbound.add(ring);
    }

    /** Nothing is put into it any more; what is still there comes first. */
    void remove(LoopRing ring) {
        while (ring.drain(tools, AT_ONCE) > 0) {
            // until it is empty
        }
        inbound.remove(ring);
    }

    /** How many lead here. */
    int inbound() {
        return inbound.size();
    }

    /** Takes what others have for this loop, at most {@code limit} packets of each; returns how many. */
    int drain(int limit) {
        int count = 0;
        for (int i = 0; i < inbound.size(); i++) {
            count += inbound.get(i).drain(tools, limit);
        }
        return count;
    }

    boolean isEmpty() {
        for (int i = 0; i < inbound.size(); i++) {
            if (!inbound.get(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
