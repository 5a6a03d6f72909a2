package starling.cluster.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.cluster.node.ClusterException;

class OrderDeliveryTest {
    /** Node a has one connection and names one further node. Node b answers, c is silent, and d is no member. */
    @ParameterizedTest
    @CsvSource({"b,true,false,1", "c,true,false,unknown", "d,true,false,1", "d,false,false,unknown",
            "b,true,true,unknown"})
    void shouldConfirmOnlyWhatEveryConcernedNodeHasConfirmed(String named, boolean member, boolean replaced,
            String expected) {
        OrderDelivery delivery = delivery(Optional.of(List.of(named)), member, replaced);

        assertEquals(expected, ended(delivery));
        assertEquals(expected, outcome(delivery.enforced(List.of("a")).thenApply(MembersActor.Reached::members)));
    }

    @Test
    void shouldNeedAllNodesIfNoneKnowsWhereTheChannelIs() {
        assertEquals("unknown", ended(delivery(Optional.empty(), true, false)));
    }

    @ParameterizedTest
    @CsvSource({"d,unknown", "c,unknown", "a,1"})
    void shouldNotConfirmForARemovedNodeUntilItHasRejoined(String removed, String expected) {
        OrderDelivery delivery = delivery(Optional.of(List.of("b")), true, false);
        delivery.expect("b", CompletableFuture
                .completedStage(new MembersActor.Reached(true, 0, Optional.empty(), List.of(removed))));

        assertEquals(expected, ended(delivery));
        assertEquals(expected, outcome(delivery.enforced(List.of("a")).thenApply(MembersActor.Reached::members)));
    }

    private static OrderDelivery delivery(Optional<List<String>> named, boolean member, boolean replaced) {
        OrderDelivery delivery = new OrderDelivery("a", member, replaced);
        delivery.expect("a", CompletableFuture.completedStage(new MembersActor.Reached(true, 1, named, List.of())));
        delivery.expect("b", CompletableFuture.completedStage(new MembersActor.Reached(false, 0)));
        delivery.expect("c", CompletableFuture.failedStage(new TimeoutException()));
        return delivery;
    }

    private static String ended(OrderDelivery delivery) {
        return outcome(
                delivery.ended(Optional.empty()).thenApply(MembersActor.Reached::members));
    }

    private static String outcome(CompletionStage<Integer> answer) {
        return answer.thenApply(String::valueOf)
                .exceptionally(
                        failure -> failure.getCause() instanceof ClusterException ? "unknown" : failure.toString())
                .toCompletableFuture().join();
    }
}
