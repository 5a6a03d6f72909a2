package starling.cluster.move;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.cluster.placement.NodeLoad;
import starling.core.load.LoadLevel;

/**
 * Chooses the nodes for the channels of one {@link MoveRound}, and counts what it has sent to each: reports of that come too late for a
 * burst. Not thread safe.
 */
final class TargetChoice {
    /** For so long a node that has refused somebody is the last choice for all: a silent one would keep each channel waiting. */
    private static final long WARY_NANOS = Duration.ofSeconds(5).toNanos();

    private final Map<String, Integer> before = new HashMap<>();
    private final Map<String, Integer> sent = new HashMap<>();
    private final Map<String, Long> refusedAtNanos = new HashMap<>();

    /** @param room how many more it takes */
    record Chosen(String node, int room) {}

    /**
     * One with room for all before one without; of these the one that has most of the channel, then the least loaded.
     *
     * @param region the others are considered only if it has no room
     * @param company members of the channel by node
     * @param connections that are to move
     */
    Optional<Chosen> choose(List<NodeLoad> nodes, String region, Map<String, Integer> company, int connections,
            long nowNanos) {
        nodes.forEach(node -> before.putIfAbsent(node.node(), node.places().connections()));
        List<NodeLoad> open = nodes.stream()
                .filter(node -> room(node) > 0
                        && (company.containsKey(node.node()) ? node.takesConnection() : node.takesNewChannel()))
                .toList();
        boolean staysNear = open.stream()
                .anyMatch(node -> node.region().equals(region) && node.cpu().level() != LoadLevel.OVERLOADED);
        return open.stream().filter(node -> !staysNear || node.region().equals(region))
                .min(Comparator.comparing((NodeLoad node) -> isWary(node.node(), nowNanos))
                        .thenComparing(node -> room(node) < connections)
                        .thenComparing(node -> node.cpu().level() == LoadLevel.OVERLOADED)
                        .thenComparingInt(node -> -company.getOrDefault(node.node(), 0))
                        .thenComparing(node -> node.cpu().level())
                        .thenComparingDouble(node -> (double) expected(node) / node.places().maxConnections()))
                .map(node -> new Chosen(node.node(), room(node)));
    }

    /** @param connections negative: so many have not arrived */
    void sent(String node, int connections) {
        sent.merge(node, connections, Integer::sum);
    }

    void refused(String node, long nowNanos) {
        refusedAtNanos.put(node, nowNanos);
    }

    private boolean isWary(String node, long nowNanos) {
        Long at = refusedAtNanos.get(node);
        return at != null && nowNanos - at < WARY_NANOS;
    }

    /** Not the sum: the report may contain some of what was sent, or all. */
    private int expected(NodeLoad node) {
        return Math.max(node.places().connections(),
                before.getOrDefault(node.node(), 0) + sent.getOrDefault(node.node(), 0));
    }

    private int room(NodeLoad node) {
        return node.places().maxConnections() + node.places().displaceable() - expected(node);
    }
}
