package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.settings.ClusterFailureSettings;
import starling.core.settings.MinorityConnections;

class NodeDutyTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final FormationTimes TIMES = FormationTimes.of(new ClusterFailureSettings(Duration.ofSeconds(4),
            Duration.ofSeconds(3), MinorityConnections.KEEP, false));
    private static final String SELF = Pings.name(2);
    private static final String LEADER = Pings.name(1);
    private static final List<ViewedMember> VIEW = List.of(new ViewedMember(LEADER, 101, true, true),
            new ViewedMember(SELF, 102, true, true));
    private static final HalfState MEMBER = new HalfState(HalfState.Phase.MEMBER, 7, 102, VIEW);
    private static final HalfState OUTSIDE = new HalfState(HalfState.Phase.OUTSIDE, 7, 102, List.of());

    private final FakeLedger ledger = new FakeLedger();
    private final NodeDuty duty = new NodeDuty(SELF, 5, false, ledger, TIMES);

    @BeforeEach
    void register() {
        ledger.state = FormationPlanTest.state(7, 3);
    }

    @Test
    void shouldServeOnlyWhenItIsListed() {
        answer(MEMBER, 0, 101L);
        assertTrue(duty.majority().held(SECOND));
        assertFalse(duty.serving().held(SECOND));

        answer(MEMBER, SECOND, 101L, 102L);
        assertTrue(duty.serving().held(SECOND));
        assertFalse(duty.serving().held(SECOND + TIMES.contact().leaseNanos()));
    }

    @Test
    void shouldRemoveDeadMemberOnlyUnderLease() {
        HalfState half = memberWith(new ViewedMember(Pings.name(3), 103, true, true));
        answer(half, 0, 101L, 102L, 103L);

        assertEquals(List.of(101L), duty.removable(half, all -> List.of(101L), SECOND));
        assertEquals(List.of(), duty.removable(half, all -> List.of(101L), TIMES.contact().leaseNanos()));
        assertTrue(duty.removalObstacle().startsWith("this node has no lease"));
    }

    @Test
    void shouldNotRemoveDeadMemberUnlessMajorityRemains() {
        ViewedMember unreachable = new ViewedMember(Pings.name(3), 103, true, false);
        ViewedMember joining = new ViewedMember(Pings.name(3), 103, false, true);
        ViewedMember temporary = new ViewedMember(Pings.name(4), 104, true, true);
        answer(MEMBER, 0, 101L, 102L);

        for (ViewedMember third : List.of(unreachable, joining, temporary)) {
            assertEquals(List.of(), duty.removable(memberWith(third), all -> List.of(101L), SECOND), third::toString);
            assertTrue(duty.removalObstacle().startsWith("1 registered nodes are reachable (expected: at least 2"));
        }
    }

    private static HalfState memberWith(ViewedMember third) {
        return new HalfState(HalfState.Phase.MEMBER, 7, 102, List.of(VIEW.get(0), VIEW.get(1), third));
    }

    @Test
    void shouldPingAgainAtOnceWhenElectedLeaderWasNotReady() {
        ledger.leader = Optional.of(LEADER);
        assertTrue(duty.hasNews(MEMBER));
        duty.onAnswer(LEADER, PingAnswer.refusal(PingAnswer.Verdict.NOT_LEADER, ""), MEMBER, 0, 0);
        assertFalse(duty.hasNews(MEMBER));

        duty.onAnswer(LEADER, PingAnswer.refusal(PingAnswer.Verdict.NOT_LEADER, LEADER), MEMBER, 0, 0);

        assertTrue(duty.hasNews(MEMBER));
        assertEquals(Optional.of(LEADER), duty.target());
        assertFalse(duty.hasNews(MEMBER));
    }

    /** It is a member again while what was granted to it before has not ended. */
    @Test
    void shouldNotServeByWhatAnEarlierIncarnationWasGranted() {
        answer(MEMBER, 0, 102L);
        HalfState next = new HalfState(HalfState.Phase.MEMBER, 7, 103, VIEW);
        assertTrue(duty.serves(MEMBER, SECOND));
        assertFalse(duty.serves(OUTSIDE, SECOND));
        assertFalse(duty.serves(next, SECOND));

        answer(next, SECOND, 103L);
        assertTrue(duty.serves(next, SECOND));
    }

    @Test
    void shouldNotServeAsAMemberOfAnEarlierFormation() {
        ledger.state = FormationPlanTest.state(8, 3);
        duty.onAnswer(LEADER, ok(8, List.of(), 102L), MEMBER, 0, 0);

        assertFalse(duty.serving().held(0));
        assertInstanceOf(Step.Leave.class, duty.next(MEMBER, true, 0));
    }

    @Test
    void shouldLaunchWhenThereIsAWayIn() {
        assertInstanceOf(Step.Nothing.class, duty.next(HalfState.NONE, true, 0));

        duty.onAnswer(LEADER, ok(7, List.of(LEADER)), HalfState.NONE, 0, 0);

        assertEquals(new Step.Launch(7), duty.next(HalfState.NONE, true, SECOND));
        assertInstanceOf(Step.Nothing.class, duty.next(HalfState.NONE, false, SECOND), "not yet again");
        assertInstanceOf(Step.Nothing.class, duty.next(HalfState.NONE, true, TIMES.contact().leaseNanos()),
                "what the leader said is too old");
    }

    @Test
    void shouldJoinOnceAndAgainWhenTheWaysHaveChanged() {
        duty.onAnswer(LEADER, ok(7, List.of(LEADER)), OUTSIDE, 0, 0);

        assertEquals(new Step.Join(List.of(LEADER)), duty.next(OUTSIDE, true, 1));
        assertInstanceOf(Step.Nothing.class, duty.next(OUTSIDE, true, 2));
        duty.onAnswer(LEADER, ok(7, List.of(LEADER, Pings.name(3))), OUTSIDE, 3, 3);
        assertEquals(new Step.Join(List.of(LEADER, Pings.name(3))), duty.next(OUTSIDE, true, 4));
    }

    @Test
    void shouldFoundOnceWhatItHasAgreedOn() {
        duty.onAnswer(LEADER, ok(7, List.of()), HalfState.NONE, 0, 0);
        duty.found(7);

        assertEquals(new Step.Launch(7), duty.next(HalfState.NONE, true, 1));
        assertInstanceOf(Step.Found.class, duty.next(OUTSIDE, true, 2));
        assertInstanceOf(Step.Nothing.class, duty.next(OUTSIDE, true, 3));
        assertEquals(7, duty.ping(OUTSIDE, 0).half().founding());
        duty.next(MEMBER, true, 4);
        assertEquals(0, duty.ping(MEMBER, 0).half().founding());
    }

    /** The process that agreed on it is gone: somebody may be a member already. */
    @Test
    void shouldNotFoundAfterItsAttemptFailed() {
        duty.onAnswer(LEADER, ok(7, List.of()), HalfState.NONE, 0, 0);
        duty.found(7);
        duty.next(HalfState.NONE, true, 1);
        duty.next(OUTSIDE, true, 2);

        assertInstanceOf(Step.Nothing.class, duty.next(HalfState.NONE, true, 3));
        assertEquals(0, duty.ping(HalfState.NONE, 0).half().founding());
    }

    @Test
    void shouldGiveUpAMembershipThatIsNotListedForThreeSeconds() {
        answer(MEMBER, 0, 101L);
        answer(MEMBER, 2 * SECOND, 101L);
        assertInstanceOf(Step.Nothing.class, duty.next(MEMBER, true, 2 * SECOND));

        answer(MEMBER, 3 * SECOND, 101L);
        assertInstanceOf(Step.Leave.class, duty.next(MEMBER, true, 3 * SECOND));
    }

    /** The leader has died before it could see who had just joined: that one is not removed. */
    @Test
    void shouldStayWhenNobodySaysAnyMoreThatItIsNotListed() {
        answer(MEMBER, 0, 101L);

        assertInstanceOf(Step.Nothing.class, duty.next(MEMBER, true, 3 * SECOND));
    }

    @Test
    void shouldStayWhenItIsListedAgain() {
        answer(MEMBER, 0, 101L);
        answer(MEMBER, 2 * SECOND, 101L, 102L);
        answer(MEMBER, 3 * SECOND, 101L);

        assertInstanceOf(Step.Nothing.class, duty.next(MEMBER, true, 5 * SECOND));
    }

    @Test
    void shouldStayAMemberWithoutTheMajority() {
        answer(MEMBER, 0, 101L, 102L);

        assertInstanceOf(Step.Nothing.class, duty.next(MEMBER, true, 3600 * SECOND));
        assertFalse(duty.majority().held(3600 * SECOND));
    }

    @Test
    void shouldBeginAnewWhenJoiningTakesTooLong() {
        duty.onAnswer(LEADER, ok(7, List.of(LEADER)), OUTSIDE, 0, 0);
        duty.next(OUTSIDE, true, 0);

        assertInstanceOf(Step.Nothing.class, duty.next(OUTSIDE, true, TIMES.doubt().joinNanos() - 1));
        assertInstanceOf(Step.Leave.class, duty.next(OUTSIDE, true, TIMES.doubt().joinNanos()));
    }

    @Test
    void shouldRefuseAndWithdrawAtOnceWhenItIsPurgedAndForgetWhenThatLasts() {
        answer(MEMBER, 0, 101L, 102L);

        duty.onAnswer(LEADER, PingAnswer.refusal(PingAnswer.Verdict.NOT_REGISTERED, ""), MEMBER, SECOND, SECOND);

        assertFalse(duty.majority().held(SECOND));
        assertFalse(duty.serving().held(SECOND));
        assertInstanceOf(Step.Withdraw.class, duty.next(MEMBER, true, SECOND));
        assertInstanceOf(Step.Nothing.class, duty.next(HalfState.NONE, true, 5 * SECOND));
        assertInstanceOf(Step.Forget.class, duty.next(HalfState.NONE, true, 6 * SECOND));
    }

    @Test
    void shouldSendItsViewUntilTheLeaderKnowsIt() {
        assertEquals(VIEW, duty.ping(MEMBER, 0).sight().view());
        answer(MEMBER, 0, 101L, 102L);
        assertNull(duty.ping(MEMBER, 0).sight().view());

        duty.onSilence(LEADER);
        assertEquals(VIEW, duty.ping(MEMBER, 0).sight().view(), "another leader knows nothing");
    }

    @Test
    void shouldAskItselfWhenItLeads() {
        ledger.leads = true;

        assertEquals(Optional.of(SELF), duty.target());
    }

    /** Who does not know yet that the leader has died still names it. */
    @Test
    void shouldAskTheNewLeaderWhoeverIsNamed() {
        ledger.leader = Optional.of(LEADER);
        duty.hasNews(MEMBER);
        duty.onSilence(LEADER);
        duty.onAnswer(Pings.name(3), PingAnswer.refusal(PingAnswer.Verdict.NOT_LEADER, LEADER), MEMBER, 0, 0);

        ledger.leader = Optional.of(Pings.name(3));
        assertTrue(duty.hasNews(MEMBER));

        assertEquals(Optional.of(Pings.name(3)), duty.target());
        assertEquals(VIEW, duty.ping(MEMBER, 0).sight().view(), "which it does not know yet");
    }

    /** It knows of nobody yet, and the channels of a dead node wait for it. */
    @Test
    void shouldNoticeThatAnotherOneLeads() {
        assertTrue(duty.hasNews(MEMBER), "its membership");
        assertFalse(duty.hasNews(MEMBER));
        ledger.leader = Optional.of(LEADER);
        assertTrue(duty.hasNews(MEMBER));
        assertFalse(duty.hasNews(MEMBER));

        ledger.leader = Optional.of(SELF);
        assertFalse(duty.hasNews(MEMBER), "elected, but not ready");
        ledger.leads = true;
        assertTrue(duty.hasNews(MEMBER));
    }

    private void answer(HalfState half, long now, Long... listed) {
        duty.onAnswer(LEADER, ok(7, List.of(LEADER), listed), half, now, now);
    }

    private static PingAnswer ok(long formation, List<String> members, Long... listed) {
        return new PingAnswer(PingAnswer.Verdict.OK, "", 1, 0, null,
                new PingAnswer.Picture(formation, false, members, List.of(listed), List.of()), 1,
                new PingAnswer.Life(1, 101));
    }
}
