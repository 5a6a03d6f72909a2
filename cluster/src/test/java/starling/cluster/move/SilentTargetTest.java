package starling.cluster.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.member.Role;
import starling.media.move.MoveOutcome;

/** An operator moves a channel to a node that is late with its answers, in virtual time. */
class SilentTargetTest {
    private static final Duration WAITED = Duration.ofSeconds(5);
    private static final MoveOutcome SILENCE = new MoveOutcome(MoveOutcome.Kind.UNANSWERED, "b does not answer");

    private final FakeMoves moves = new FakeMoves().node("b", 0, 20_000);
    /** When each of the moves that are not answered is given up. */
    private final Map<FakeMoves.Begun, Long> unanswered = new HashMap<>();
    private long nanos;

    @Test
    void shouldAnswerAnOperatorInTimeAndTryOnlyHisNode() {
        moves.node("b", 50, 100).node("c", 0, 100);
        Iterator<Optional<MoveOutcome>> outcomes = List
                .of(Optional.of(MoveOutcome.MOVED), Optional.<MoveOutcome>empty(),
                        FakeMoves.ends(MoveOutcome.Kind.REFUSED, "full"),
                        FakeMoves.ends(MoveOutcome.Kind.IMMOVABLE, "WebSocket"))
                .iterator();
        moves.outcome = (connection, node) -> outcomes.next();

        assertEquals(
                new MoveTally(1,
                        Map.of("b: full", 1, "WebSocket", 1, "still on its way after 30 s; it may yet arrive", 1)),
                order(4));
        assertEquals("bbbb", moves.targets());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 1_000})
    void shouldMoveAllIfItAnswersAtTheThirdAttempt(int members) {
        assertEquals(new MoveTally(members, Map.of()), order(members, WAITED.multipliedBy(2)));
    }

    @Test
    void shouldTryNobodyMoreThanThreeTimes() {
        assertEquals(new MoveTally(0, Map.of(SILENCE.why(), 2)), order(2, MoveOrders.LIMIT));
        assertEquals("bb".repeat(3), moves.targets());
    }

    /** Not that their turn has not come. */
    @Test
    void shouldTellOfACrowdThatTheNodeDoesNotAnswer() {
        assertEquals(new MoveTally(0, Map.of(SILENCE.why(), 10_000)), order(10_000, MoveOrders.LIMIT));
    }

    /** A client that was called back is busy for a while. */
    @Test
    void shouldNotCountSilenceAsTimeThatTheClientWasBusy() {
        Optional<MoveOutcome> busy = FakeMoves.ends(MoveOutcome.Kind.BUSY, "its path has only just changed");

        assertEquals(new MoveTally(1, Map.of()), order(1, () -> switch ((int) (nanos / WAITED.toNanos())) {
            case 0, 2 -> Optional.empty();
            case 1, 3 -> busy;
            default -> Optional.of(MoveOutcome.MOVED);
        }));
    }

    /** @param silent no move that begins within this time is answered */
    private MoveTally order(int members, Duration silent) {
        return order(members, () -> nanos < silent.toNanos() ? Optional.empty() : Optional.of(MoveOutcome.MOVED));
    }

    /** @param now how a move ends that begins now; empty: it is not answered */
    private MoveTally order(int members, Supplier<Optional<MoveOutcome>> now) {
        moves.outcome = (connection, node) -> {
            if (now.get().isEmpty()) {
                unanswered.put(moves.begun.get(moves.begun.size() - 1), nanos + WAITED.toNanos());
            }
            return now.get();
        };
        return order(members);
    }

    private MoveTally order(int members) {
        Deque<Runnable> steps = new ArrayDeque<>();
        List<Party> room = Party.of(Stream.generate(() -> moves.member("room", Role.SENDRECV)).limit(members).toList());
        CompletableFuture<MoveTally> tally = new MoveOrders(() -> moves, moves, () -> nanos,
                (delay, step) -> steps.add(step)).hand(room.get(0), "b").toCompletableFuture();
        for (; !steps.isEmpty() && nanos <= MoveOrders.LIMIT.toNanos(); nanos += MoveRound.TICK.toNanos()) {
            unanswered.entrySet().stream().filter(each -> each.getValue() <= nanos)
                    .forEach(each -> each.getKey().outcome().complete(SILENCE));
            steps.remove().run();
        }
        assertTrue(tally.isDone());
        return tally.join();
    }
}
