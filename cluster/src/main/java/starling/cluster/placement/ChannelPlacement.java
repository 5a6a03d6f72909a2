package starling.cluster.placement;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import starling.cluster.node.NodeMode;
import starling.core.load.LoadLevel;

/**
 * Which node serves a client ({@code docs/cluster.md}, "Where a client goes"). The least loaded node has the smallest connections
 * ÷ limit; of several, it is the one contacted, else the first by name. A client that was redirected once stays where it is, or
 * is refused. CPU load only ranks the nodes: whether an overloaded one refuses a client is its own decision.
 */
public final class ChannelPlacement {

    /** The outcome of one decision. */
    public enum Verdict {
        /** {@link Choice#node()} serves the client. */
        CHOSEN,
        /** Every node that could is full. */
        FULL,
        /** Those that are not full take no new channels ({@link NodeMode}). */
        SESSION_BLOCKED,
        /** Those that are not full take no new clients. */
        CONNECTION_BLOCKED,
        /** The client was redirected to a node that does not serve it. */
        ELSEWHERE,
        /** The node it should go to cannot be reached at this moment. */
        UNREACHABLE
    }

    /** @param node the chosen node's name, empty unless the verdict is CHOSEN */
    public record Choice(Verdict verdict, String node) {
        static Choice of(NodeLoad node) {
            return new Choice(Verdict.CHOSEN, node.node());
        }

        static Choice none(Verdict verdict) {
            return new Choice(verdict, "");
        }
    }

    /**
     * The question.
     *
     * @param contacted name of the node the client is connected to
     * @param redirected whether the client came by a redirect already
     * @param home name of the node where the channel's clients gather; empty: the channel is new
     * @param gathered whether the client is to be near the others, even if any node may serve it
     */
    public record Question(String contacted, boolean redirected, Optional<String> home, boolean gathered) {
        public Question {
            requireNonNull(contacted, "contacted");
            requireNonNull(home, "home");
        }
    }

    private ChannelPlacement() {}

    /** @param nodes every serving member whose figures are known, the unreachable included */
    public static Choice choose(Collection<NodeLoad> nodes, Question question) {
        PlacementRule rule = rule(nodes, question);
        if (question.home().isEmpty()) {
            return choose(nodes, question, rule);
        }
        if (rule == PlacementRule.ONE_NODE) {
            return atHome(nodes, question);
        }
        List<NodeLoad> relaying = nodes.stream().filter(node -> node.rule().spreads()).toList();
        boolean apart = find(nodes, question.contacted()).filter(node -> !node.rule().spreads()).isPresent();
        if (apart && question.redirected()) {
            return Choice.none(Verdict.ELSEWHERE);
        }
        return choose(relaying, question, apart ? rule.gathering() : rule);
    }

    /** That of the channel's node; a new channel has none yet, and the node contacted decides. */
    static PlacementRule rule(Collection<NodeLoad> nodes, Question question) {
        PlacementRule rule = question.home().flatMap(home -> find(nodes, home))
                .or(() -> find(nodes, question.contacted())).map(NodeLoad::rule).orElse(PlacementRule.GATHER);
        return question.gathered() ? rule.gathering() : rule;
    }

    private static Choice choose(Collection<NodeLoad> nodes, Question question, PlacementRule rule) {
        Predicate<NodeLoad> open = question.home().isPresent() ? NodeLoad::takesConnection : NodeLoad::takesNewChannel;
        Optional<NodeLoad> contacted = find(nodes, question.contacted());
        if (question.redirected()) {
            return contacted.filter(open).map(Choice::of)
                    .orElseGet(() -> Choice.none(refusal(contacted.stream().toList(), question)));
        }
        return switch (rule) {
            case ONE_NODE -> leastLoaded(nodes, question, open);
            case GATHER -> gather(nodes, question, open);
            case ANY_NODE -> contacted.filter(open).filter(NodeLoad::hasRoomForSure)
                    .filter(node -> hasCpu(node, question)).map(Choice::of)
                    .orElseGet(() -> leastLoaded(nodes, question, open));
        };
    }

    /** A busy node still takes the clients of existing channels. */
    private static boolean hasCpu(NodeLoad node, Question question) {
        return question.home().isPresent() ? !node.isOverloaded() : node.cpu().level() == LoadLevel.NORMAL;
    }

    private static Choice atHome(Collection<NodeLoad> nodes, Question question) {
        Optional<NodeLoad> home = find(nodes, question.home().get()).filter(NodeLoad::reachable);
        if (home.isEmpty()) {
            return Choice.none(Verdict.UNREACHABLE);
        }
        if (home.get().mode() == NodeMode.BLOCK_NEW_CONNECTION) {
            return Choice.none(Verdict.CONNECTION_BLOCKED);
        }
        if (home.get().node().equals(question.contacted())) {
            return Choice.of(home.get());
        }
        if (question.redirected()) {
            return Choice.none(Verdict.ELSEWHERE);
        }
        return home.get().full() ? Choice.none(Verdict.FULL) : Choice.of(home.get());
    }

    /** A home that cannot be reached is waited for: it serves the channel until it is removed. */
    private static Choice gather(Collection<NodeLoad> nodes, Question question, Predicate<NodeLoad> open) {
        if (question.home().isPresent()) {
            Optional<NodeLoad> home = find(nodes, question.home().get()).filter(NodeLoad::reachable);
            if (home.isEmpty()) {
                return Choice.none(Verdict.UNREACHABLE);
            }
            if (home.filter(open).filter(NodeLoad::hasRoomForSure).filter(node -> hasCpu(node, question)).isPresent()) {
                return Choice.of(home.get());
            }
        }
        return leastLoaded(nodes, question, open);
    }

    private static Choice leastLoaded(Collection<NodeLoad> nodes, Question question, Predicate<NodeLoad> open) {
        NodeLoad best = null;
        for (NodeLoad node : nodes) {
            if (open.test(node) && (best == null || isBetter(node, best, question.contacted(), nodes.size()))) {
                best = node;
            }
        }
        return best == null ? Choice.none(refusal(nodes, question)) : Choice.of(best);
    }

    private static Verdict refusal(Collection<NodeLoad> nodes, Question question) {
        boolean known = question.home().isPresent();
        boolean anyBlocked = false;
        for (NodeLoad node : nodes) {
            boolean blocked = known ? node.mode() == NodeMode.BLOCK_NEW_CONNECTION : node.mode() != NodeMode.NORMAL;
            if (node.reachable() && !blocked) {
                return Verdict.FULL;
            }
            anyBlocked |= node.reachable();
        }
        if (!anyBlocked) {
            return Verdict.UNREACHABLE;
        }
        return known ? Verdict.CONNECTION_BLOCKED : Verdict.SESSION_BLOCKED;
    }

    static Optional<NodeLoad> find(Collection<NodeLoad> nodes, String name) {
        for (NodeLoad node : nodes) { // a thousand clients may wait for one home, each asked about again and again
            if (node.node().equals(name)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    private static boolean isBetter(NodeLoad node, NodeLoad best, String contacted, int deciders) {
        int order = node.compareLoad(best, deciders);
        if (order != 0) {
            return order < 0;
        }
        if (best.node().equals(contacted)) {
            return false;
        }
        return node.node().equals(contacted) || node.node().compareTo(best.node()) < 0;
    }
}
