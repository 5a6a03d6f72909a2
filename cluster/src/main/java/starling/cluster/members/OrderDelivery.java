package starling.cluster.members;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.members.MembersActor.Reached;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.media.members.OrderPort;

/**
 * Collects the answers of all nodes to one order, and fails with a {@link ClusterException} unless every node that it concerns has confirmed it (ADR 68). The other nodes keep
 * it for standbys and for nodes that rejoin.
 */
@NullMarked
final class OrderDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(OrderDelivery.class);
    private static final Reached NOBODY = new Reached(false, 0);

    private final String self;
    private final boolean knowsRemovals;
    private final boolean mayBeReplaced;
    /** By node name. An answer is empty if the node is silent. */
    private final Map<String, CompletableFuture<Optional<Reached>>> answers = new TreeMap<>();

    /**
     * @param knowsRemovals whether this node is a member, and no removal is under way that some nodes have not seen yet
     * @param mayBeReplaced see {@link OrderPort#mayBeReplaced}
     */
    OrderDelivery(String self, boolean knowsRemovals, boolean mayBeReplaced) {
        this.self = self;
        this.knowsRemovals = knowsRemovals;
        this.mayBeReplaced = mayBeReplaced;
    }

    void expect(String node, CompletionStage<Reached> answer) {
        answers.put(node,
                answer.thenApply(Optional::of).exceptionally(silent -> Optional.empty()).toCompletableFuture());
    }

    /** For a disconnect or the end of a session. If the {@code concerned} nodes are not known yet, the answers name them. */
    CompletionStage<Reached> ended(Optional<List<String>> concerned) {
        return await(answers.keySet()).thenApply(all -> {
            Reached sum = all.stream().reduce(NOBODY, Reached::plus);
            List<List<String>> named = all.stream().flatMap(answer -> answer.nodes().stream()).toList();
            if (concerned.isPresent()) {
                require(concerned.get(), all);
            } else {
                require(named.isEmpty() ? answers.keySet() : named.stream().flatMap(List::stream).toList(), all);
            }
            List<String> silent = silent(answers.keySet());
            if (!silent.isEmpty()) {
                LOG.warn("API-CALL-INCOMPLETE | silent={}", silent);
            }
            return sum;
        });
    }

    /** For moderation: these nodes and their standby nodes must confirm. */
    CompletionStage<Reached> enforced(List<String> nodes) {
        Set<String> concerned = new HashSet<>(nodes);
        concerned.add(self);
        return await(concerned).thenCompose(owners -> {
            owners.forEach(answer -> answer.nodes().ifPresent(concerned::addAll));
            owners.forEach(answer -> concerned.addAll(answer.removedNodes()));
            return await(concerned);
        }).thenApply(all -> {
            require(concerned, all);
            return all.stream().reduce(NOBODY, Reached::plus);
        });
    }

    private CompletionStage<List<Reached>> await(Collection<String> nodes) {
        List<CompletableFuture<Optional<Reached>>> some = nodes.stream()
                .flatMap(node -> Stream.ofNullable(answers.get(node))).toList();
        return CompletableFuture.allOf(some.toArray(CompletableFuture[]::new))
                .thenApply(done -> some.stream().flatMap(answer -> answer.join().stream()).toList());
    }

    /** A node that the cluster has removed is not among them. */
    private List<String> silent(Collection<String> nodes) {
        return nodes.stream().distinct().filter(node -> Optional.ofNullable(answers.get(node))
                .map(answer -> answer.join().isEmpty()).orElse(!knowsRemovals)).toList();
    }

    private void require(Collection<String> nodes, List<Reached> all) {
        Set<String> silent = new TreeSet<>(silent(nodes));
        all.stream().flatMap(answer -> answer.removedNodes().stream())
                .filter(node -> Optional.ofNullable(answers.get(node))
                        .flatMap(answer -> answer.getNow(Optional.empty())).isEmpty())
                .forEach(silent::add);
        if (!silent.isEmpty()) {
            LOG.warn("API-CALL-INCOMPLETE | silent={}", silent);
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    silent + " did not answer, so the outcome there is unknown"
                            + " (expected: a confirmation from each node of the channel; call again)");
        }
        if (mayBeReplaced) {
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    self + " has no majority, so its connections may continue on"
                            + " their standbys (expected: a node with the majority; call again there)");
        }
    }
}
