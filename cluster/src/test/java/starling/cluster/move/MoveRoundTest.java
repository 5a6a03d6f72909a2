package starling.cluster.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.cluster.move.FakeMoves.ends;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import starling.cluster.node.NodeMode;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.Role;
import starling.media.members.ListedConnection;
import starling.media.move.MoveOutcome;

/** Who goes where and when, in virtual time. */
class MoveRoundTest implements MoveRound.Results {
    private final FakeMoves moves = new FakeMoves();
    private final List<ListedConnection> members = new ArrayList<>();
    private final Map<String, Integer> told = new TreeMap<>();
    private long nanos;

    @Test
    void shouldSpreadWholeChannelsByWhatIsOnItsWay() {
        moves.node("b", 0, 100).node("c", 3, 100);
        Stream.of("1", "2", "3", "4").forEach(channel -> enter(channel, 2));

        begin().step(0);

        assertEquals("bbbbccbb", moves.targets());
    }

    @Test
    void shouldPreferTheNodeThatHasOthersOfTheChannelIfAllFit() {
        moves.node("b", 0, 100).node("c", 90, 100, NodeMode.BLOCK_NEW_SESSION).node("d", 99, 100);
        moves.company.put(enter("joins", 2), Map.of("c", 1, "d", 5));
        enter("alone", 3);

        finish(begin());

        assertEquals("ccbbb", moves.targets());
    }

    @Test
    void shouldLeaveTheRegionOnlyWhenItIsFull() {
        moves.regions.put("c", "us");
        moves.node("b", 98, 100).node("c", 0, 100);
        moves.company.put(enter("room", 3), Map.of("c", 5));

        finish(begin());

        assertEquals("bbc", moves.targets());
    }

    @Test
    void shouldTryEachForbiddenRegionOnceAndMoveTheRestOfTheChannel() {
        moves.regions.putAll(Map.of("b", "us", "c", "us", "d", "asia"));
        moves.node("b", 0, 1000).node("c", 1, 1000).node("d", 500, 1000);
        enter("room", MoveRound.PORTION + 1);
        moves.outcome = (connection, node) -> connection.equals(members.get(0).connection())
                ? ends(MoveOutcome.Kind.REGION_FORBIDDEN, "only eu")
                : Optional.of(MoveOutcome.MOVED);

        finish(begin());

        assertEquals("b".repeat(MoveRound.PORTION + 1) + "d", moves.targets());
        assertEquals(Map.of("moved", MoveRound.PORTION, "unplaced only eu, where " + MoveRound.NO_ROOM, 1), told);
    }

    @Test
    void shouldSendNoMoreThanThereIsRoomFor() {
        moves.node("b", 8, 10).node("c", 9, 10).node("d", 0, 10, NodeMode.BLOCK_NEW_CONNECTION)
                .node("e", 0, 10, NodeMode.BLOCK_NEW_SESSION);
        enter("room", 4);

        finish(begin());

        assertEquals("bbc", moves.targets());
        assertEquals(Map.of("moved", 3, "unplaced " + MoveRound.NO_ROOM, 1), told);
    }

    @Test
    void shouldTryAnotherNodeAfterARefusalAndTellAllRefusalsAtLast() {
        moves.node("b", 0, 100).node("c", 50, 100);
        enter("room", 2);
        ConnectionId unwanted = members.get(1).connection();
        moves.outcome = (connection, node) -> node.equals("b") || connection.equals(unwanted)
                ? ends(MoveOutcome.Kind.REFUSED, "no")
                : Optional.of(MoveOutcome.MOVED);

        finish(begin());

        assertEquals("bbcc", moves.targets());
        assertEquals(Map.of("moved", 1, "unplaced b: no; c: no", 1), told);
    }

    @Test
    void shouldNotAskASilentNodeAgainWhileThereIsAnotherOne() {
        moves.node("b", 0, 100).node("c", 50, 100);
        enter("room", 2);
        moves.outcome = (connection, node) -> node.equals("b")
                ? ends(MoveOutcome.Kind.UNANSWERED, "b does not answer")
                : Optional.of(MoveOutcome.MOVED);

        finish(begin());

        assertEquals("bbcc", moves.targets());
    }

    @Test
    void shouldTryWhoIsBusyAgainAtTheNodeOfTheOthersButNotForEver() {
        moves.node("b", 0, 100).node("c", 0, 100);
        enter("room", 3);
        moves.outcome = (connection, node) -> connection.equals(members.get(0).connection())
                || (connection.equals(members.get(1).connection()) && nanos < MoveRound.AGAIN_NANOS)
                        ? ends(MoveOutcome.Kind.BUSY, "being set up")
                        : Optional.of(MoveOutcome.MOVED);

        finish(begin());

        assertEquals(Map.of("moved", 2, "stays being set up", 1), told);
        assertTrue(moves.targets().matches("b{20,25}"), moves.targets());
    }

    @Test
    void shouldBoundWhatIsUnderWayAndNotWaitForClientsThatDoNotAnswer() {
        moves.node("b", 0, 1000);
        IntStream.range(0, 200).forEach(channel -> enter("call " + channel, 2));
        moves.outcome = (connection, node) -> Optional.empty();
        MoveRound round = begin();

        round.step(0);
        round.step(MoveRound.OVERDUE_NANOS - 1);
        assertEquals(MovePace.FEWEST, moves.begun.size());

        round.step(MoveRound.OVERDUE_NANOS);
        assertEquals(2 * MovePace.FEWEST, moves.begun.size());
    }

    @Test
    void shouldSendMoreAtATimeWhileMovesAreQuickAndFewerWhenTheyAreNot() {
        moves.node("b", 0, 1000);
        IntStream.range(0, 400).forEach(channel -> enter("call " + channel, 1));
        MoveRound round = begin();
        List<Integer> sent = new ArrayList<>();

        for (long nowNanos : List.of(0L, 1L, 2L, 3L, 4L, 4 + MovePace.QUICK_NANOS)) {
            round.step(nowNanos);
            sent.add(round.underWay());
        }

        assertEquals(List.of(8, 16, 32, 48, 48, 8), sent);
    }

    @Test
    void shouldMoveACrowdInPortionsToOneNodeItsSenderFirst() {
        moves.node("b", 0, 20_000).node("c", 0, 20_000);
        IntStream.range(0, 10_000).forEach(viewer -> members.add(moves.member("stage", Role.RECVONLY)));
        enter("stage", 1);
        MoveRound round = begin();

        round.step(0);
        assertEquals(MoveRound.PORTION, moves.begun.size());
        finish(round);

        assertEquals(members.get(10_000).connection(), moves.begun.get(0).connection());
        assertEquals("b".repeat(10_001), moves.targets());
    }

    @Test
    void shouldBeginNoMoreOnceAnOlderNodeHasCome() {
        moves.node("b", 0, 1000);
        enter("room", MoveRound.PORTION + 1);
        MoveRound round = begin();
        round.step(0);

        moves.obstacle = Optional.of("older");
        finish(round);

        assertEquals(Map.of("moved", MoveRound.PORTION, "unplaced older", 1), told);
    }

    @Test
    void shouldKeepATallyShort() {
        MoveTally tally = MoveTally.NONE;
        for (int i = 0; i < 1000; i++) {
            tally = tally.with("reason " + i, 1);
        }

        assertEquals(MoveTally.MAX_REASONS + 1, tally.unmoved().size());
        assertEquals(1000, tally.countUnmoved());
    }

    private ChannelId enter(String channel, int count) {
        IntStream.range(0, count).forEach(each -> members.add(moves.member(channel, Role.SENDRECV)));
        return new ChannelId(channel);
    }

    private MoveRound begin() {
        return new MoveRound(moves, moves, Optional.empty(), Party.of(members), this, nanos);
    }

    private void finish(MoveRound round) {
        while (round.step(nanos)) {
            nanos += MoveRound.TICK.toNanos();
            assertTrue(nanos < TimeUnit.SECONDS.toNanos(20), "it comes to no end");
        }
    }

    @Override
    public void moved(ConnectionId connection) {
        told.merge("moved", 1, Integer::sum);
    }

    @Override
    public void gone(ConnectionId connection) {
        told.merge("gone", 1, Integer::sum);
    }

    @Override
    public void stays(ConnectionId connection, String why) {
        told.merge("stays " + why, 1, Integer::sum);
    }

    @Override
    public void unplaced(ConnectionId connection, String why) {
        told.merge("unplaced " + why, 1, Integer::sum);
    }
}
