package starling.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In each test "a" is moved from node 1 to node 2 at second 10; "b", whom he talks to, is on node 3. Node 4 has nobody. */
class CallJudgeTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long STEP = SECOND / 5;
    private static final List<Violation.Promise> NONE = List.of();

    private final Truth truth = new Truth(4);
    private final CallLog log = new CallLog(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

    @BeforeEach
    void begin() {
        listed("a", 1, 0, 10);
        listed("b", 3, 0, 100);
        asked(2, 10);
    }

    @Test
    void shouldAllowBothNodesToListACallWhileItIsHandedOverAndAllowItToComeBack() {
        listed("a", 2, 9, 20);
        listed("a", 1, 20, 30);

        assertEquals(NONE, promises());
    }

    @Test
    void shouldAccuseTwoNodesThatBothHaveACall() {
        listed("a", 1, 10, 14);
        listed("a", 2, 10, 30);

        assertEquals(List.of(Violation.Promise.ONE_PLACE), promises());
    }

    @Test
    void shouldGiveANodeThatIsCutOffTimeToGiveACallUp() {
        truth.performed(10 * SECOND, new Action.Cut(2, 1));
        listed("a", 1, 10, 20);
        listed("a", 2, 10, 40);
        assertEquals(NONE, promises());

        listed("a", 1, 20, 30);
        assertEquals(List.of(Violation.Promise.ONE_PLACE), promises());
    }

    @Test
    void shouldNotTakeTheSilenceOfAPausedNodeForItsWord() {
        log.listings().add(new CallLog.Listing(10 * SECOND, 35 * SECOND, 1, Set.of("a")));
        listed("a", 1, 35, 36);
        listed("a", 2, 10, 40);

        assertEquals(NONE, promises());
    }

    @Test
    void shouldAccuseAnEndForWhichNoNodeOfTheCallHasFailed() {
        truth.performed(10 * SECOND, new Action.Kill(4));
        ended(28);

        assertEquals(List.of(Violation.Promise.CALLS_GO_ON), promises());
    }

    @Test
    void shouldAllowAnEndIfTheTargetDiesWhileItTakesTheCall() {
        truth.performed(10 * SECOND + STEP, new Action.Kill(2));
        ended(28);

        assertEquals(NONE, promises());
    }

    @Test
    void shouldAllowAnEndIfTheTwoAreCutOffDuringTheMove() {
        truth.performed(10 * SECOND + STEP, new Action.Cut(1, 2));
        ended(28);

        assertEquals(NONE, promises());
    }

    @Test
    void shouldAccuseAnEndIfTheTargetWasDeadBefore() {
        truth.performed(5 * SECOND, new Action.Kill(2));
        listed("a", 1, 10, 28);
        ended(28);

        assertEquals(List.of(Violation.Promise.CALLS_GO_ON), promises());
    }

    @Test
    void shouldAccuseAnEndWithTheNodeThatTheCallHasLeftButNotWithItsNewOne() {
        listed("a", 2, 10, 15);
        truth.performed(14 * SECOND, new Action.Kill(1));
        ended(33);
        assertEquals(List.of(Violation.Promise.CALLS_GO_ON), promises());

        truth.performed(15 * SECOND, new Action.Kill(2));
        assertEquals(NONE, promises());
    }

    @Test
    void shouldAccuseAnEndByACutAloneThoughNotTheSilence() {
        listed("a", 2, 10, 40);
        truth.performed(20 * SECOND, new Action.Cut(3, 2));
        silent(21, 40, true);
        ended(40);

        assertEquals(List.of(Violation.Promise.CALLS_GO_ON), promises());
    }

    @Test
    void shouldAccuseSilenceWhereBothNodesWereLeftAlone() {
        listed("a", 2, 10, 40);
        truth.performed(14 * SECOND, new Action.Kill(1));
        silent(14, 18, true);
        assertEquals(NONE, promises());

        silent(18, 20, true);
        assertEquals(List.of(Violation.Promise.NEVER_NOWHERE), promises());
    }

    @Test
    void shouldAllowSilenceWhileTheOtherOneIsAwayAndForSomeTimeAfterHisNodeStoodStill() {
        listed("a", 2, 10, 100);
        silent(11, 20, false);
        truth.performed(20 * SECOND, new Action.Pause(3));
        truth.performed(25 * SECOND, new Action.Resume(3));
        silent(20, 55, true);
        assertEquals(NONE, promises());

        silent(55, 65, true);
        assertEquals(List.of(Violation.Promise.NEVER_NOWHERE), promises());
    }

    private List<Violation.Promise> promises() {
        return new CallJudge(truth, log).judge().stream().map(Violation::promise).toList();
    }

    private void listed(String connection, int node, int fromSecond, int toSecond) {
        for (long at = fromSecond * SECOND; at < toSecond * SECOND; at += STEP) {
            log.listings().add(new CallLog.Listing(at, at + STEP / 10, node, Set.of(connection)));
        }
    }

    private void asked(int to, int second) {
        log.moves().add(new CallLog.Asked(second * SECOND, (second + 1) * SECOND, new Action.Move("call", to, 1)));
    }

    private void ended(int second) {
        log.looks().add(new CallLog.Seen(second * SECOND,
                new CallsUnderTest.Look(List.of(), List.of(new CallsUnderTest.Ended("call", "a", "ICE")), 0)));
    }

    private void silent(int fromSecond, int toSecond, boolean otherIsThere) {
        CallsUnderTest.Client a = new CallsUnderTest.Client("call", "a", false);
        List<CallsUnderTest.Client> clients = otherIsThere
                ? List.of(a, new CallsUnderTest.Client("call", "b", true))
                : List.of(a);
        for (long at = fromSecond * SECOND; at < toSecond * SECOND; at += STEP) {
            log.looks().add(new CallLog.Seen(at, new CallsUnderTest.Look(clients, List.of(), 0)));
        }
    }
}
