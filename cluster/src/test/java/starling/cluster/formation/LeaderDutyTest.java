package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.cluster.ledger.LedgerState;
import starling.cluster.node.NodeName;
import starling.core.settings.ClusterFailureSettings;
import starling.core.settings.MinorityConnections;

class LeaderDutyTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final FormationTimes TIMES = FormationTimes.of(new ClusterFailureSettings(Duration.ofSeconds(4),
            Duration.ofSeconds(3), MinorityConnections.KEEP, false));

    private final FakeLedger ledger = new FakeLedger();
    private final LeaderDuty duty = new LeaderDuty(ledger, new NodeName(Pings.name(1)), TIMES);

    @BeforeEach
    void lead() {
        ledger.leads = true;
        ledger.contactNanos = 0;
        ledger.state = FormationPlanTest.state(7, 3);
    }

    @Test
    void shouldTellWhoCountsAndHowOldItsOwnContactIs() {
        ask(Pings.member(1, 7, 1, 2), 0);
        PingAnswer answer = ask(Pings.member(2, 7, 1, 2), SECOND);

        assertEquals(PingAnswer.Verdict.OK, answer.verdict());
        assertEquals(SECOND, answer.contactAgeNanos());
        assertEquals(7, answer.picture().formation());
        assertEquals(List.of(101L, 102L), answer.picture().listed().stream().sorted().toList());
        assertEquals(List.of(Pings.name(1), Pings.name(2)), answer.picture().members());
        assertEquals(1, answer.viewNumber());
    }

    @Test
    void shouldListNobodyWithoutTheMajority() {
        ask(Pings.member(1, 7, 1, 2), 0);

        PingAnswer answer = ask(Pings.member(2, 7, 1, 2), TIMES.contact().leaseNanos());

        assertEquals(List.of(), answer.picture().listed());
        assertEquals(List.of(), answer.picture().down());
        assertTrue(answer.contactAgeNanos() >= TIMES.contact().leaseNanos());
    }

    @Test
    void shouldNameTheLeaderWhenItDoesNotLead() {
        ledger.leads = false;
        ledger.leader = Optional.of(Pings.name(3));

        PingAnswer answer = ask(Pings.outside(2), 0);

        assertEquals(PingAnswer.Verdict.NOT_LEADER, answer.verdict());
        assertEquals(Pings.name(3), answer.leader());
    }

    /** Only the majority may say so: a deposed leader does not know better. */
    @Test
    void shouldDenyARegistrationOnlyWithTheMajority() {
        assertEquals(PingAnswer.Verdict.NOT_REGISTERED, ask(Pings.outside(9), 0).verdict());
        assertEquals(PingAnswer.Verdict.NOT_LEADER, ask(Pings.outside(9), TIMES.contact().leaseNanos()).verdict());
    }

    @Test
    void shouldLetANodeWaitThatIsBeingRegistered() {
        assertEquals(PingAnswer.Verdict.WAIT, duty.answer(Pings.outside(9), name -> true, 0).verdict());
        ledger.state = LedgerState.EMPTY;
        assertEquals(PingAnswer.Verdict.WAIT, ask(Pings.outside(2), 0).verdict(), "the first entry is not written yet");
    }

    @Test
    void shouldRefuseANodeOfAnotherCluster() {
        ledger.clusterId = Optional.of("other");

        assertEquals(PingAnswer.Verdict.FOREIGN_CLUSTER, ask(Pings.outside(2), 0).verdict());
    }

    @Test
    void shouldRefuseASecondNodeOfTheSameName() {
        Ping first = Pings.outside(2);
        Ping second = new Ping(first.clusterId(), first.name(), 77, false, 1, first.half(), first.sight(),
                Ping.Followed.UNKNOWN);

        assertEquals(PingAnswer.Verdict.OK, ask(first, 0).verdict());
        assertEquals(PingAnswer.Verdict.DUPLICATE_NAME, ask(second, SECOND).verdict());
        assertEquals(PingAnswer.Verdict.OK, ask(second, 4 * SECOND).verdict(), "the first has gone");
    }

    @Test
    void shouldKnowTemporaryNodesForFiveSeconds() {
        Ping temporary = new Ping(Pings.CLUSTER, Pings.name(9), 9, true, 0, Ping.Half.NONE,
                new Ping.Sight(1, List.of()), Ping.Followed.UNKNOWN);

        PingAnswer answer = ask(temporary, 0);

        assertEquals(PingAnswer.Verdict.OK, answer.verdict());
        assertEquals(ledger.state, answer.state(), "it has no ledger of its own");
        assertEquals(List.of(Pings.name(9)), duty.temporaries(5 * SECOND));
        assertEquals(List.of(), duty.temporaries(5 * SECOND + 1));
    }

    @Test
    void shouldNotDecideWhetherANodeIsAliveBeforeItCouldBeHeard() {
        duty.leads(0);

        assertEquals(Optional.empty(), duty.alive(Pings.name(2), SECOND));
        assertEquals(Optional.of(false), duty.alive(Pings.name(2), 2 * SECOND));
        ask(Pings.outside(2), 3 * SECOND);
        assertEquals(Optional.of(true), duty.alive(Pings.name(2), 4 * SECOND));
    }

    @Test
    void shouldBeginFormationsOnlyWithTheMajority() {
        ledger.state = FormationPlanTest.state(0, 3);
        ask(Pings.outside(1), 0);
        ask(Pings.outside(2), 0);

        assertEquals(OptionalLong.of(1), duty.nextFormation(SECOND));
        ask(Pings.outside(1), TIMES.contact().leaseNanos());
        ask(Pings.outside(2), TIMES.contact().leaseNanos());
        assertEquals(OptionalLong.empty(), duty.nextFormation(TIMES.contact().leaseNanos()));
    }

    /** Whatever it heard in an earlier term is of no worth. */
    @Test
    void shouldBeginAnewInAnotherTerm() {
        ask(Pings.member(1, 7, 1, 2), 0);
        ask(Pings.member(2, 7, 1, 2), 0);

        ledger.term = 2;

        assertTrue(duty.leads(SECOND));
        assertEquals(Optional.empty(), duty.alive(Pings.name(2), SECOND));
        ledger.leads = false;
        assertFalse(duty.leads(SECOND));
    }

    @Test
    void shouldRemoveAMemberWhoseProcessHasEnded() {
        ask(Pings.member(1, 7, 1, 2, 3), 0);
        ask(Pings.member(2, 7, 1, 2, 3), 0);
        ask(Pings.member(3, 7, 1, 2, 3), 0);

        duty.died(3);
        PingAnswer answer = ask(Pings.member(1, 7, 1, 2, 3), SECOND / 10);

        assertEquals(List.of(103L), answer.picture().down());
        assertEquals(List.of(103L), duty.dead(answer.picture().down()));
        assertEquals(List.of(103L), answer.picture().dead());
        assertEquals(List.of(101L, 102L), answer.picture().listed().stream().sorted().toList());
        assertEquals(List.of(Pings.name(1), Pings.name(2)), answer.picture().members(), "nobody joins through it");
        assertEquals(Optional.of(false), duty.alive(Pings.name(3), 2 * SECOND));
    }

    /** Its followers have heard of it, but it has told none of them how it is. */
    @Test
    void shouldRemoveTheLeaderBeforeItWhoHasDied() {
        ledger.leads = false;
        duty.follow(new PingAnswer.Life(3, 103));
        duty.died(3);

        ledger.leads = true;
        duty.look(0);
        PingAnswer answer = ask(Pings.member(1, 7, 1, 2, 3), 0);

        assertEquals(List.of(103L), answer.picture().down());
        assertEquals(new PingAnswer.Life(1, 101), answer.by());
    }

    @Test
    void shouldLeaveTheRemovalOfTheLivingToOthers() {
        for (long second = 0; second < 12; second++) {
            ledger.contactNanos = second * SECOND;
            ask(Pings.member(2, 7, 1, 2, -3), second * SECOND);
            ask(Pings.member(1, 7, 1, 2, -3), second * SECOND);
        }

        assertEquals(List.of(), ask(Pings.member(1, 7, 1, 2, -3), 12 * SECOND).picture().down());
        assertEquals(List.of(103L), ask(Pings.member(2, 7, 1, 2, -3), 12 * SECOND).picture().down());
    }

    /** It was removed while it was cut off, and hears of itself first: it must not grant itself anything. */
    @Test
    void shouldListNobodyBeforeItHasHeardOfTheMembers() {
        assertEquals(List.of(), ask(Pings.member(1, 7, 1, 2, 3), 0).picture().listed());
        assertEquals(List.of(), ask(Pings.outside(2), 0).picture().listed(), "it may have just started");

        ask(Pings.member(3, 7, 2, 3), 0);
        assertEquals(List.of(103L), ask(Pings.member(1, 7, 1, 2, 3), SECOND).picture().listed().stream()
                .filter(each -> each != 102).toList());
    }

    /** One that is a member and has not said whom it sees may know that the other one was removed. */
    @Test
    void shouldListNobodyBeforeAllMembersHaveSaidWhomTheySee() {
        ask(Pings.member(1, 7, 1).withView(null), 0);
        ask(Pings.outside(3), 0);

        assertEquals(List.of(), ask(Pings.member(2, 7, 1, 2, 3), 0).picture().listed());
    }

    /** What is told late of an earlier process must not cost the next one its membership. */
    @Test
    void shouldKeepTheNextProcessOfTheSameName() {
        ask(Pings.member(1, 7, 1, 2), 0);
        ask(Pings.member(2, 7, 1, 2), 0);

        duty.died(99);

        assertEquals(List.of(), ask(Pings.member(1, 7, 1, 2), SECOND).picture().down());
    }

    /** What closed its connections was something between the nodes: it must not be shut out until it starts again. */
    @Test
    void shouldTakeBackAProcessThatGoesOn() {
        ask(Pings.member(1, 7, 1, 2), 0);
        ask(Pings.member(2, 7, 1, 2), 0);
        duty.died(2);
        assertEquals(List.of(102L), ask(Pings.member(1, 7, 1, 2), 0).picture().down());

        List<ViewedMember> anew = List.of(new ViewedMember(Pings.name(1), 101, true, true),
                new ViewedMember(Pings.name(2), 202, true, true));
        ask(new Ping(Pings.CLUSTER, Pings.name(1), 1, false, 1, new Ping.Half(7, 101, true, 0),
                new Ping.Sight(2, anew), Ping.Followed.UNKNOWN), SECOND);
        PingAnswer answer = ask(new Ping(Pings.CLUSTER, Pings.name(2), 2, false, 1, new Ping.Half(7, 202, true, 0),
                new Ping.Sight(2, anew), Ping.Followed.UNKNOWN), SECOND);

        assertEquals(List.of(), answer.picture().down());
        assertEquals(List.of(101L, 202L), answer.picture().listed().stream().sorted().toList());
    }

    /** Nor does it before it lists anybody: here two have gone, and a third one has only just started again. */
    @Test
    void shouldLeaveTheRemovalOfTheLivingToOthersFromTheBeginning() {
        ledger.state = FormationPlanTest.state(7, 5);
        for (long half = 0; half <= 10; half++) {
            long now = half * SECOND / 2;
            ledger.contactNanos = now;
            duty.look(now);
            duty.missing(now).forEach(name -> duty.machineAnswered(name, false));
            ask(following(Pings.outside(3), SECOND), now);
            ask(following(Pings.member(2, 7, 1, 2, -4), 10 * SECOND + now), now);
            ask(following(Pings.member(1, 7, 1, 2, -4), 10 * SECOND + now), now);
        }

        assertEquals(List.of(104L), ask(Pings.member(2, 7, 1, 2, -4), 5 * SECOND).picture().down());
        assertEquals(List.of(), ask(Pings.member(1, 7, 1, 2, -4), 5 * SECOND).picture().down());
    }

    private static Ping following(Ping ping, long earlierAgeNanos) {
        return new Ping(ping.clusterId(), ping.name(), ping.process(), false, 1, ping.half(), ping.sight(),
                new Ping.Followed(1, earlierAgeNanos));
    }

    private PingAnswer ask(Ping ping, long now) {
        return duty.answer(ping, name -> false, now);
    }
}
