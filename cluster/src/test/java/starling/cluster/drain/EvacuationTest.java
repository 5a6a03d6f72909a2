package starling.cluster.drain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.cluster.move.FakeMoves.ends;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.cluster.move.FakeMoves;
import starling.cluster.move.MoveRound;
import starling.cluster.move.MoveTally;
import starling.core.id.ConnectionId;
import starling.core.member.Role;
import starling.media.members.ListedConnection;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;

/** Who is moved, who is cut and who is left alone, in virtual time. Those that have left stay listed, as they do for a moment. */
class EvacuationTest implements Occupants {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long HEARD = SECOND / 2;

    private final FakeMoves moves = new FakeMoves().node("b", 0, 1000);
    private final List<ListedConnection> members = new ArrayList<>();
    private final List<ConnectionId> dismissed = new ArrayList<>();
    private final Evacuation evacuation = new Evacuation(this, () -> Optional.of(moves), 0, HEARD);
    private long nanos;

    @Test
    void shouldMoveWhoCanAndTellTheOthersToComeBackOnceNobodySendsThemHere() {
        enter(3);
        List<Optional<MoveOutcome>> outcomes = List.of(Optional.of(MoveOutcome.MOVED),
                ends(MoveOutcome.Kind.IMMOVABLE, "WebSocket"), ends(MoveOutcome.Kind.NOT_FOLLOWED, "no answer"));
        List<ConnectionId> connections = all();
        moves.outcome = (connection, node) -> outcomes.get(connections.indexOf(connection));

        until(HEARD - 1);
        assertEquals(List.of(), dismissed);
        until(5 * SECOND);

        assertEquals(all().subList(1, 3), dismissed);
        assertEquals(new MoveTally(1, Map.of("WebSocket", 1, "no answer", 1)), evacuation.tally());
    }

    /** Nodes or clients that are busy for some seconds miss the time limits of a move. */
    @Test
    void shouldCutNobodyWhoFollowsAtTheThirdAttempt() {
        enter(1);
        Optional<MoveOutcome> late = ends(MoveOutcome.Kind.NOT_FOLLOWED, "no answer");
        Iterator<Optional<MoveOutcome>> outcomes = List.of(late, late, Optional.of(MoveOutcome.MOVED)).iterator();
        moves.outcome = (connection, node) -> outcomes.next();

        until(5 * SECOND);

        assertEquals(List.of(), dismissed);
        assertEquals(new MoveTally(1, Map.of()), evacuation.tally());
    }

    @Test
    void shouldWaitForTheReleaseOfAStandby() {
        enter(2);
        evacuation.closeBy(OptionalLong.of(130 * SECOND));
        moves.outcome = (connection, node) -> ends(MoveOutcome.Kind.AWAITS_RELEASE, "silent standby");
        until(120 * SECOND);
        moves.outcome = (connection, node) -> Optional.of(MoveOutcome.MOVED);
        until(122 * SECOND);

        assertEquals(new MoveTally(2, Map.of()), evacuation.tally());
    }

    @Test
    void shouldSpreadACrowdThatHasToComeBack() {
        enter(400);
        moves.outcome = (connection, node) -> ends(MoveOutcome.Kind.IMMOVABLE, "WebSocket");

        until(HEARD);
        assertEquals(Evacuation.DISMISSED_PER_STEP, dismissed.size());
        until(3 * SECOND);

        assertEquals(400, dismissed.size());
    }

    @Test
    void shouldMoveWhoseMediaComesUpLater() {
        enter(1);
        until(SECOND);
        enter(1);
        until(3 * SECOND);

        assertEquals(new MoveTally(2, Map.of()), evacuation.tally());
        assertEquals(2, moves.begun.size());
    }

    @Test
    void shouldCutNobodyWhileNoNodeTakesCallsAndGoOnWhenOneDoes() {
        enter(2);
        moves.obstacle = Optional.of("b is older");
        until(100 * SECOND);
        assertEquals("b is older", evacuation.obstacle());

        moves.obstacle = Optional.empty();
        moves.node("b", 1000, 1000);
        until(200 * SECOND);
        assertEquals(MoveRound.NO_ROOM, evacuation.obstacle());

        moves.node("b", 0, 1000).outcome = (connection, node) -> ends(MoveOutcome.Kind.REFUSED, "it has no majority");
        until(300 * SECOND);
        assertEquals("b: it has no majority", evacuation.obstacle());

        moves.outcome = (connection, node) -> Optional.of(MoveOutcome.MOVED);
        until(302 * SECOND);
        assertEquals("", evacuation.obstacle());
        assertEquals(new MoveTally(2, Map.of()), evacuation.tally());
        assertEquals(List.of(), dismissed);
    }

    @Test
    void shouldKeepWhoCannotMoveWhileHeHasNowhereToGo() {
        enter(1);
        moves.outcome = (connection, node) -> ends(MoveOutcome.Kind.IMMOVABLE, "WebSocket");
        until(HEARD - 1);

        moves.node("b", 1000, 1000);
        until(10 * SECOND);

        assertEquals(List.of(), dismissed);
    }

    @Test
    void shouldCloseEvenlyWhatNoNodeTakesIfAskedToAndMoveTheRestWhenOneDoes() {
        enter(11);
        moves.obstacle = Optional.of("b is older");
        evacuation.closeBy(OptionalLong.of(Evacuation.OBSTACLE_PATIENCE_NANOS + 100 * SECOND));

        until(Evacuation.OBSTACLE_PATIENCE_NANOS - 1);
        assertEquals(0, dismissed.size());
        until(Evacuation.OBSTACLE_PATIENCE_NANOS + 45 * SECOND);
        assertTrue(evacuation.closes());
        moves.obstacle = Optional.empty();
        until(200 * SECOND);

        assertEquals(new MoveTally(6, Map.of("b is older", 5)), evacuation.tally());
    }

    @Test
    void shouldCloseWhatIsLeftWhenTheTimeIsOver() {
        enter(1);
        moves.outcome = (connection, node) -> Optional.empty();
        evacuation.closeBy(OptionalLong.of(10 * SECOND));

        until(10 * SECOND - 1);
        assertEquals(List.of(), dismissed);
        until(11 * SECOND);

        assertEquals(new MoveTally(0, Map.of("the time was over", 1)), evacuation.tally());
    }

    private void enter(int count) {
        IntStream.range(0, count).forEach(each -> members.add(moves.member("room", Role.SENDRECV)));
    }

    private void until(long endNanos) {
        for (; nanos <= endNanos; nanos += MoveRound.TICK.toNanos()) {
            evacuation.step(nanos);
        }
    }

    @Override
    public List<ConnectionId> all() {
        return members.stream().map(ListedConnection::connection).toList();
    }

    @Override
    public List<ListedConnection> established() {
        return members;
    }

    @Override
    public MovePort moves() {
        return moves;
    }

    @Override
    public boolean dismiss(ConnectionId connection) {
        return dismissed.add(connection);
    }
}
