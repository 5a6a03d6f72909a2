package starling.cluster.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import starling.core.id.ConnectionId;
import starling.media.move.StandbyNodes;

class SurvivorsTest {
    private static final ConnectionId ONE = ConnectionId.random(new Random(1), 1);
    private static final ConnectionId OTHER = ConnectionId.random(new Random(2), 1);

    private final Queue<Runnable> attempts = new ArrayDeque<>();
    private Optional<StandbyNodes> cluster = Optional.empty();
    private boolean allPresent = true;
    private long nanos;

    private CompletableFuture<Set<ConnectionId>> search(Map<ConnectionId, Integer> epochs) {
        return new Survivors(() -> cluster, () -> allPresent, attempts::add, () -> nanos).among(epochs)
                .toCompletableFuture();
    }

    private void answer(CompletionStage<?> successors) {
        cluster = Optional.of((StandbyNodes) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{StandbyNodes.class}, (proxy, method, arguments) -> successors));
    }

    private void oneHasArrived() {
        answer(CompletableFuture.completedStage(Map.of(ONE, new StandbyNodes.Successor("node-02@127.0.0.2", 1))));
    }

    @Test
    void shouldWaitUntilTheNodeHasJoinedAndAllNodesHaveAnswered() {
        CompletableFuture<Set<ConnectionId>> found = search(Map.of(ONE, 0, OTHER, 0));
        assertFalse(found.isDone(), "outside the cluster");
        answer(CompletableFuture.failedStage(new TimeoutException()));
        attempts.remove().run();
        assertFalse(found.isDone(), "while a node is silent");
        oneHasArrived();
        attempts.remove().run();
        assertEquals(Set.of(ONE), found.getNow(null));
    }

    @Test
    void shouldWaitForAnAbsentNodeUntilTheLimitAndKeepWhatIsKnown() {
        allPresent = false;
        oneHasArrived();
        assertEquals(Set.of(ONE), search(Map.of(ONE, 0)).getNow(null));
        CompletableFuture<Set<ConnectionId>> found = search(Map.of(ONE, 0, OTHER, 0));
        assertFalse(found.isDone());
        cluster = Optional.empty();
        nanos += Survivors.LIMIT.toNanos();
        attempts.remove().run();
        assertEquals(Set.of(ONE), found.getNow(null));
        assertEquals(0, attempts.size());
    }

    @Test
    void shouldIgnoreAnArrivalFromBeforeTheCrash() {
        oneHasArrived();
        assertEquals(Set.of(), search(Map.of(ONE, 1)).getNow(null));
    }
}
