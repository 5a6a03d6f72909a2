package starling.cluster.move;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import starling.core.member.Role;
import starling.media.move.MoveOutcome;

class MoveOrdersTest {
    /** Else the second of two orders at once would look as if all were where it wants them. */
    @Test
    void shouldTellOfWhoHasLeftMeanwhile() {
        FakeMoves moves = new FakeMoves().node("b", 0, 10);
        moves.outcome = (connection, node) -> FakeMoves.ends(MoveOutcome.Kind.GONE, "not here");
        MoveOrders orders = new MoveOrders(() -> moves, moves, () -> 0, (delay, task) -> task.run());

        MoveTally tally = orders.hand(Party.of(List.of(moves.member("call", Role.SENDRECV))).get(0), "b")
                .toCompletableFuture().join();

        assertEquals(new MoveTally(0,
                Map.of("it has ended meanwhile, or another order has moved it; move the channel again", 1)), tally);
    }
}
