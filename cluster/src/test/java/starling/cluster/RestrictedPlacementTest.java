package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.Address;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.cluster.channel.ChannelActor;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.PlannedView;
import starling.cluster.node.NodeMode;
import starling.cluster.placement.PlacementRule;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;

class RestrictedPlacementTest {
    /** The client is on eu_1. The coordinator knows no regions, and sends it to the home unless it was redirected. */
    @ParameterizedTest
    @CsvSource({"eu, us_2, false, eu_1", "us, eu_1, false, us_1", "us, us_2, true, us_2", "us eu, us_2, true, eu_1",
            "full lost blocked us, eu_1, false, us_1", "full lost misspelt, eu_1, false,"})
    void shouldPlaceAClientOnlyInAnAllowedRegion(String allowed, String home, boolean redirected, String expected) {
        PlannedView cluster = new PlannedView(new Address("akka", "test"), node("eu_1"), PlacementRule.GATHER, () -> 0)
                .node(node("eu_1"), 0, NodeMode.NORMAL, true).node(node("us_1"), 1, NodeMode.NORMAL, true)
                .node(node("us_2"), 5, NodeMode.NORMAL, true).node(node("full_1"), 10, NodeMode.NORMAL, true)
                .node(node("lost_1"), 0, NodeMode.NORMAL, false)
                .node(node("blocked_1"), 0, NodeMode.BLOCK_NEW_SESSION, true);

        ChannelActor.PlaceReply reply = new RestrictedPlacement(cluster.view(), List.of(allowed.split(" ", -1)),
                (contacted, stays) -> CompletableFuture.completedStage(placed(stays ? contacted : node(home))))
                .place(redirected).toCompletableFuture().join();

        assertEquals(
                expected == null ? new ChannelActor.Refused(CloseReason.REGION_UNAVAILABLE) : placed(node(expected)),
                reply);
    }

    /** The coordinator has proposed eu_1 before authentication. The first placement fixes the home. */
    @ParameterizedTest
    @CsvSource({", us_1", "us_2, us_2", "eu_1,"})
    void shouldBeginAChannelInAnAllowedRegionWithoutRelay(String existingHome, String expected) {
        PlannedView cluster = new PlannedView(new Address("akka", "test"), node("eu_1"), PlacementRule.ONE_NODE,
                () -> 0)
                .node(node("eu_1"), 0, NodeMode.NORMAL, true).node(node("us_1"), 1, NodeMode.NORMAL, true)
                .node(node("us_2"), 5, NodeMode.NORMAL, true);
        AtomicReference<NodeRef> home = new AtomicReference<>(existingHome == null ? null : node(existingHome));

        ChannelActor.PlaceReply reply = new RestrictedPlacement(cluster.view(), List.of("us"), (contacted, stays) -> {
            home.compareAndSet(null, stays ? contacted : node("eu_1"));
            return CompletableFuture.completedStage(stays && !contacted.equals(home.get())
                    ? new ChannelActor.Refused(CloseReason.CHANNEL_UNAVAILABLE)
                    : placed(home.get()));
        }).place(true).toCompletableFuture().join();

        assertEquals(
                expected == null ? new ChannelActor.Refused(CloseReason.REGION_UNAVAILABLE) : placed(node(expected)),
                reply);
    }

    private static NodeRef node(String name) {
        return new NodeRef(name + "@127.0.0.1", 1);
    }

    private static ChannelActor.PlaceReply placed(NodeRef node) {
        return new ChannelActor.Placed(node, "", Optional.empty(), ChannelCounts.NONE);
    }
}
