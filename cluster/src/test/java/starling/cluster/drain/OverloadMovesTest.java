package starling.cluster.drain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.cluster.move.FakeMoves;
import starling.cluster.node.CpuLoad;
import starling.core.id.ConnectionId;
import starling.core.load.LoadLevel;
import starling.core.member.Role;
import starling.media.members.ListedConnection;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;

/** In virtual time. Every connection takes 1 % of this node; those that have moved are gone. */
class OverloadMovesTest implements Occupants {
    private final FakeMoves moves = new FakeMoves();
    private final List<ListedConnection> members = new ArrayList<>();
    private final List<String> movedChannels = new ArrayList<>();
    private final OverloadMoves balancing = new OverloadMoves(
            () -> new CpuLoad(members.size() >= 70 ? LoadLevel.BUSY : LoadLevel.NORMAL, members.size()), this,
            listed -> CompletableFuture.completedStage(
                    listed.stream().collect(Collectors.toMap(ListedConnection::connection, one -> 100L))),
            () -> Optional.of(moves), 0);
    private long nanos;
    private boolean takingOver;

    OverloadMovesTest() {
        moves.outcome = (connection, node) -> {
            members.removeIf(one -> one.connection().equals(connection)
                    && movedChannels.add(one.channel().value() + ">" + node));
            return Optional.of(MoveOutcome.MOVED);
        };
        Map.of("large", 50, "medium", 20, "small", 6, "tiny", 4).forEach((channel, size) -> IntStream.range(0, size)
                .forEach(each -> members.add(moves.member(channel, Role.SENDRECV))));
    }

    private void run(Duration time) {
        for (long end = nanos + time.toNanos(); nanos < end;) {
            nanos += balancing.step(nanos).toNanos();
        }
    }

    @Test
    void shouldMoveTheHeaviestChannelsThatFitToTheIdlestNode() {
        moves.node("b", new CpuLoad(LoadLevel.NORMAL, 30)).node("c", new CpuLoad(LoadLevel.NORMAL, 10));
        run(OverloadMoves.SETTLE);
        assertEquals(List.of(), movedChannels, "a short peak moves nobody");

        run(Duration.ofMinutes(10));
        assertEquals(Set.of("medium>c", "tiny>c"), Set.copyOf(movedChannels));
        assertEquals(56, members.size());
    }

    @Test
    void shouldLeaveOtherBusyNodesTheirShareOfTheTarget() {
        moves.node("b", new CpuLoad(LoadLevel.BUSY, 80)).node("c", new CpuLoad(LoadLevel.NORMAL, 30));

        run(Duration.ofMinutes(1));

        assertEquals(Set.of("small>c", "tiny>c"), Set.copyOf(movedChannels));
    }

    @Test
    void shouldMoveNothingToANodeThatWouldGetBusyOrReportsNoLoad() {
        moves.node("b", new CpuLoad(LoadLevel.NORMAL, 52)).node("old", 0, 1_000).node("d",
                new CpuLoad(LoadLevel.OVERLOADED, 0));
        run(Duration.ofMinutes(1));

        assertEquals(List.of(), moves.begun);
    }

    @Test
    void shouldLeaveChannelsThatCannotMoveAloneForAWhile() {
        moves.node("b", new CpuLoad(LoadLevel.NORMAL, 0));
        moves.outcome = (connection, node) -> FakeMoves.ends(MoveOutcome.Kind.IMMOVABLE, "WebSocket");
        run(OverloadMoves.RETRY);
        assertEquals(30, moves.begun.size());

        run(Duration.ofMinutes(1));
        assertEquals(60, moves.begun.size());
    }

    @Test
    void shouldPauseUntilTheLoadOfAFailoverHasSettled() {
        moves.node("b", new CpuLoad(LoadLevel.NORMAL, 0));
        takingOver = true;
        run(Duration.ofMinutes(1));
        takingOver = false;
        run(OverloadMoves.SETTLE);
        assertEquals(0, moves.begun.size());

        run(OverloadMoves.SETTLE);
        assertEquals(24, moves.begun.size());
    }

    @Override
    public boolean isTakingOver() {
        return takingOver;
    }

    @Override
    public List<ConnectionId> all() {
        return members.stream().map(ListedConnection::connection).toList();
    }

    @Override
    public List<ListedConnection> established() {
        return List.copyOf(members);
    }

    @Override
    public MovePort moves() {
        return moves;
    }

    @Override
    public boolean dismiss(ConnectionId connection) {
        throw new AssertionError("nobody is closed for the sake of load");
    }
}
