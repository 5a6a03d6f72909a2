package starling.cluster.move;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import starling.cluster.node.ClusterMessage;

/**
 * What became of connections that were to move. Crosses nodes, so it has a bound.
 *
 * @param unmoved how many did not, by the reason, which is in words for operators
 */
public record MoveTally(int moved, Map<String, Integer> unmoved) implements ClusterMessage {
    public static final MoveTally NONE = new MoveTally(0, Map.of());

    static final int MAX_REASONS = 20;
    private static final int MAX_REASON_CHARS = 500;
    private static final String OTHERS = "other reasons";

    public MoveTally {
        unmoved = Collections.unmodifiableMap(new TreeMap<>(unmoved));
    }

    /** With one more that has moved. */
    public MoveTally withMoved() {
        return new MoveTally(moved + 1, unmoved);
    }

    /** With so many more that have not. */
    public MoveTally with(String why, int connections) {
        if (connections <= 0) {
            return this;
        }
        String reason = why.substring(0, Math.min(why.length(), MAX_REASON_CHARS));
        Map<String, Integer> more = new TreeMap<>(unmoved);
        more.merge(more.size() < MAX_REASONS || more.containsKey(reason) ? reason : OTHERS, connections, Integer::sum);
        return new MoveTally(moved, more);
    }

    /** Both together. */
    public MoveTally with(MoveTally other) {
        MoveTally sum = new MoveTally(moved + other.moved, unmoved);
        for (Map.Entry<String, Integer> reason : other.unmoved.entrySet()) {
            sum = sum.with(reason.getKey(), reason.getValue());
        }
        return sum;
    }

    /** How many did not move, for whatever reason. */
    public int countUnmoved() {
        return unmoved.values().stream().mapToInt(Integer::intValue).sum();
    }
}
