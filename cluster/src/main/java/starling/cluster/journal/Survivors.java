package starling.cluster.journal;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.media.move.StandbyNodes;
import starling.media.move.SurvivorSearch;

/**
 * Asks the cluster which connections of a dead process have continued, and asks again while the answer is incomplete. Thread safe.
 *
 * @param cluster empty while this node is no member
 * @param allPresent whether all registered nodes are members: an absent one may have been the standby
 * @param later runs the next attempt after a pause
 */
@NullMarked
public record Survivors(Supplier<Optional<StandbyNodes>> cluster, BooleanSupplier allPresent, Executor later,
        LongSupplier nanoClock) implements SurvivorSearch {
    static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Logger LOG = LoggerFactory.getLogger(Survivors.class);

    @Override
    public CompletionStage<Set<ConnectionId>> among(Map<ConnectionId, Integer> epochs) {
        if (epochs.isEmpty()) {
            return CompletableFuture.completedStage(Set.of());
        }
        CompletableFuture<Set<ConnectionId>> result = new CompletableFuture<>();
        ask(epochs, ConcurrentHashMap.newKeySet(), nanoClock.getAsLong() + LIMIT.toNanos(), result);
        return result;
    }

    private void ask(Map<ConnectionId, Integer> epochs, Set<ConnectionId> found, long deadlineNanos,
            CompletableFuture<Set<ConnectionId>> result) {
        boolean asksAll = allPresent.getAsBoolean();
        // Sorted, because the map's order differs between JVMs, and a simulation must repeat.
        List<ConnectionId> unknown = epochs.keySet().stream().filter(id -> !found.contains(id))
                .sorted(Comparator.comparing(ConnectionId::value)).toList();
        CompletableFuture.completedStage(cluster.get()).thenCompose(nodes -> nodes.orElseThrow().successors(unknown))
                .thenAccept(successors -> successors.forEach((id, successor) -> {
                    if (successor.epoch() > epochs.getOrDefault(id, Integer.MAX_VALUE)) {
                        found.add(id);
                    }
                })).whenComplete((answered, failure) -> {
                    if (found.size() == epochs.size() || (asksAll && failure == null)) {
                        result.complete(found);
                    } else if (nanoClock.getAsLong() - deadlineNanos < 0) {
                        later.execute(() -> ask(epochs, found, deadlineNanos, result));
                    } else {
                        LOG.warn("TAKEOVER-UNKNOWN | {} connections of a crashed node count as ended, because not all"
                                + " nodes have answered within {} minutes. Start or purge the missing nodes",
                                epochs.size() - found.size(), LIMIT.toMinutes());
                        result.complete(found);
                    }
                });
    }
}
