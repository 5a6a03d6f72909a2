package starling.media.actor.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.MemberFacts;
import starling.core.member.Role;
import starling.media.actor.command.MemberMove;
import starling.media.channel.NodeLife;

public class RosterTest {

    private static final NodeLife A = new NodeLife("a@127.0.0.1", 1);
    private static final NodeLife B = new NodeLife("b@127.0.0.2", 2);
    private static final ChannelId ROOM = new ChannelId("room");

    private final SplittableRandom random = new SplittableRandom(1);
    private final ConnectionId id = ConnectionId.random(random, 1);
    private final List<String> effects = new ArrayList<>();
    private long now = -5_000_000_000L;
    private long wakeNanos;
    private boolean sending;
    private Roster roster = roster();

    private Roster roster() {
        return new Roster(() -> now, any -> sending, effect -> {
            if (effect instanceof Effect.Wake wake) {
                wakeNanos = now + wake.delay().toNanos();
            } else {
                effects.add(effect.getClass().getSimpleName());
            }
        });
    }

    /** Each leads to a state with epoch 1, on this node or on A. */
    private Map<String, Runnable> states() {
        Map<String, Runnable> states = new LinkedHashMap<>();
        states.put("WAITING", () -> roster.hold(id));
        states.put("JOINING", () -> roster.join(id));
        states.put("LOCAL", () -> arrive(1));
        states.put("FROZEN", () -> {
            arrive(1);
            roster.freeze(id);
        });
        states.put("LEAVING", () -> {
            roster.join(id);
            roster.connect(id);
            roster.depart(id, new Roster.Location(A, 1), Deadline.HANDOVER);
        });
        states.put("REMOTE", () -> list(A, 1));
        states.put("UNCONFIRMED", listedThen(() -> roster.named(Set.of())));
        states.put("MISSING", listedThen(() -> roster.listedAll(A, Set.of(), false)));
        states.put("ORPHANED", listedThen(() -> roster.nodeRemoved(A, true)));
        states.put("SENDING", listedThen(() -> {
            sending = true;
            roster.listedAll(A, Set.of(), false);
            roster.allNodesKnown();
            sending = false;
        }));
        states.put("ENDED", listedThen(() -> roster.unlisted(A, id)));
        return states;
    }

    private Map<String, Runnable> inputs() {
        Map<String, Runnable> inputs = new LinkedHashMap<>();
        inputs.put("connect", () -> roster.connect(id));
        inputs.put("freeze", () -> roster.freeze(id));
        inputs.put("stay", () -> roster.stay(id));
        inputs.put("leave", () -> roster.leave(id));
        inputs.put("depart", () -> roster.depart(id, new Roster.Location(B, 2), Deadline.HANDOVER));
        inputs.put("arrive unexpected", () -> roster.arrive(id, 2));
        inputs.put("arrive", () -> arrive(2));
        inputs.put("listed, old epoch", () -> list(B, 0));
        inputs.put("listed again", () -> list(A, 1));
        inputs.put("listed, new epoch", () -> list(B, 2));
        inputs.put("unlisted by its node", () -> roster.unlisted(A, id));
        inputs.put("unlisted by another", () -> roster.unlisted(B, id));
        inputs.put("left out, all known", () -> roster.listedAll(A, Set.of(), true));
        inputs.put("left out", () -> roster.listedAll(A, Set.of(), false));
        inputs.put("counted elsewhere", () -> roster.counted(B, id, 2));
        inputs.put("node named", () -> roster.named(Set.of(A.node())));
        inputs.put("node not named", () -> roster.named(Set.of()));
        inputs.put("all nodes known", () -> roster.allNodesKnown());
        inputs.put("takeover pending", () -> roster.pendingTakeovers(Set.of(id)));
        inputs.put("no takeover pending", () -> roster.pendingTakeovers(Set.of()));
        inputs.put("restored", () -> roster.restore(A, facts(id, 1)));
        inputs.put("node removed", () -> roster.nodeRemoved(A, true));
        inputs.put("node removed, no standbys", () -> roster.nodeRemoved(A, false));
        inputs.put("earlier process removed", () -> roster.nodeRemoved(new NodeLife(A.node(), 9), true));
        inputs.put("ordered", () -> roster.ordered(id, roster.state(id) == Roster.State.ORPHANED));
        inputs.put("deadline", () -> pass(Duration.ofMinutes(1)));
        inputs.put("deadline while sending", () -> {
            sending = true;
            pass(Duration.ofMinutes(1));
        });
        return inputs;
    }

    /** A pair that is not in the table changes nothing, and has no effect. */
    @Test
    void shouldAnswerEachInputInEachState() {
        StringBuilder table = new StringBuilder();
        inputs().forEach((input, apply) -> states().forEach((state, reach) -> {
            roster = roster();
            sending = false;
            reach.run();
            assertEquals(state, roster.state(id).name());
            effects.clear();
            apply.run();
            if (!effects.isEmpty() || !state.equals(roster.state(id).name())) {
                table.append(String.format(Locale.ROOT, "%-26s %-11s > %-11s %s", input, state, roster.state(id),
                        String.join(" ", effects)).strip()).append('\n');
            }
        }));
        assertEquals("""
                connect                    JOINING     > LOCAL
                freeze                     LOCAL       > FROZEN
                stay                       FROZEN      > LOCAL
                leave                      WAITING     > ENDED
                leave                      JOINING     > ENDED
                leave                      LOCAL       > ENDED
                leave                      FROZEN      > ENDED
                depart                     LOCAL       > LEAVING
                depart                     FROZEN      > LEAVING
                arrive                     LEAVING     > LOCAL       Released
                arrive                     REMOTE      > LOCAL
                arrive                     UNCONFIRMED > LOCAL
                arrive                     MISSING     > LOCAL
                arrive                     ORPHANED    > LOCAL
                arrive                     SENDING     > LOCAL
                arrive                     ENDED       > LOCAL
                listed, old epoch          ORPHANED    > REMOTE      Located
                listed again               LEAVING     > REMOTE      Located Released
                listed again               UNCONFIRMED > REMOTE
                listed again               MISSING     > REMOTE      Located
                listed again               ORPHANED    > REMOTE      Located
                listed again               SENDING     > REMOTE      Located
                listed again               ENDED       > REMOTE      Located
                listed, new epoch          LOCAL       > REMOTE
                listed, new epoch          FROZEN      > REMOTE
                listed, new epoch          LEAVING     > REMOTE      Located Released
                listed, new epoch          REMOTE      > REMOTE      Located
                listed, new epoch          UNCONFIRMED > REMOTE      Located
                listed, new epoch          MISSING     > REMOTE      Located
                listed, new epoch          ORPHANED    > REMOTE      Located
                listed, new epoch          SENDING     > REMOTE      Located
                listed, new epoch          ENDED       > REMOTE      Located
                unlisted by its node       REMOTE      > ENDED       Left
                unlisted by its node       UNCONFIRMED > ENDED       Left
                left out, all known        REMOTE      > ENDED       Left
                left out, all known        UNCONFIRMED > ENDED       Left
                left out                   REMOTE      > MISSING
                left out                   UNCONFIRMED > MISSING
                counted elsewhere          LOCAL       > ENDED
                counted elsewhere          FROZEN      > ENDED
                counted elsewhere          LEAVING     > ENDED       Released
                node named                 UNCONFIRMED > REMOTE
                node not named             REMOTE      > UNCONFIRMED
                node not named             UNCONFIRMED > ENDED       Left
                all nodes known            MISSING     > ENDED       Left
                no takeover pending        ORPHANED    > ENDED       Lost Left
                restored                   ENDED       > REMOTE      Located
                node removed               LEAVING     > ENDED       Lost Left Released
                node removed               REMOTE      > ORPHANED
                node removed               UNCONFIRMED > ORPHANED
                node removed, no standbys  LEAVING     > ENDED       Lost Left Released
                node removed, no standbys  REMOTE      > MISSING
                node removed, no standbys  UNCONFIRMED > MISSING
                ordered                    ORPHANED    > ENDED       Lost Left
                ordered                    SENDING     > ENDED       Left
                deadline                   FROZEN      > LOCAL       Stayed
                deadline                   LEAVING     > ENDED       Left Released
                deadline                   UNCONFIRMED > UNCONFIRMED Attach
                deadline                   MISSING     > ENDED       Left
                deadline                   ORPHANED    > ENDED       Lost Left
                deadline                   SENDING     > ENDED       Left
                deadline while sending     FROZEN      > LOCAL       Stayed
                deadline while sending     LEAVING     > ENDED       Left Released
                deadline while sending     UNCONFIRMED > UNCONFIRMED Attach
                deadline while sending     MISSING     > SENDING
                deadline while sending     ORPHANED    > SENDING     Lost
                """, table.toString());
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, FREEZE", "LEAVING, HANDOVER", "UNCONFIRMED, CONFIRMATION", "MISSING, LISTING",
            "ORPHANED, TAKEOVER", "SENDING, MEDIA"})
    void shouldWakeAtTheDeadlineAndActNoEarlier(String state, Deadline deadline) {
        states().get(state).run();
        effects.clear();
        pass(deadline.duration().minusNanos(1));
        assertEquals(List.of(), effects);
        assertEquals(now + 1, wakeNanos);
        pass(Duration.ofNanos(1));
        assertFalse(effects.isEmpty());
    }

    /** The node has hung, and a standby has taken its connection over. */
    @ParameterizedTest
    @CsvSource({"false, REMOTE, Released", "true, ENDED, Left Released"})
    void shouldHideASuccessorUntilTheOldConnectionEnds(boolean endsThere, Roster.State state, String expected) {
        arrive(1);
        list(B, 2);
        if (endsThere) {
            roster.unlisted(B, id);
        }
        roster.leave(id);
        assertEquals(List.of(), effects);
        assertEquals(Optional.of(new Roster.Location(B, 2)), roster.successor(id));

        roster.depart(id, new Roster.Location(A, 2), Deadline.HANDOVER);
        assertEquals(expected, String.join(" ", effects));
        assertEquals(state, roster.state(id));
        assertEquals(Optional.empty(), roster.successor(id));
    }

    @Test
    void shouldKeepOrphansWhileTakeoversGoOnOrOneIsPendingHere() {
        ConnectionId other = ConnectionId.random(random, 1);
        list(A, 0);
        roster.listed(A, facts(other, 0));
        roster.nodeRemoved(A, true);
        pass(Duration.ofSeconds(7));
        roster.listed(B, facts(other, 1));
        pass(Duration.ofSeconds(7));
        now += Duration.ofSeconds(1).toNanos();
        roster.expire(Set.of(id));
        assertEquals(Roster.State.ORPHANED, roster.state(id));
        pass(Deadline.TAKEOVER.duration());
        assertEquals(Roster.State.ENDED, roster.state(id));
    }

    @Test
    void shouldAskForListingsOnlyIfAFormerNodeStillListsAnOrphan() {
        list(A, 0);
        list(B, 1);
        roster.unlisted(A, id);
        assertFalse(roster.nodeRemoved(B, true));

        list(A, 2);
        list(new NodeLife(B.node(), 3), 1);
        assertTrue(roster.nodeRemoved(A, true));
    }

    @Test
    void shouldNotKeepASenderThatAnOrderHasEnded() {
        list(A, 0);
        roster.ordered(id, false);
        roster.nodeRemoved(A, true);
        sending = true;
        roster.pendingTakeovers(Set.of());
        assertEquals(List.of("Located", "Lost", "Left"), effects);
    }

    @Test
    void shouldRefuseOnlyAMigrationThatWasNotAcceptedInTime() {
        ConnectionId accepted = ConnectionId.random(random, 1);
        ConnectionId takenOver = ConnectionId.random(random, 1);
        roster.expectArrival(expectation(id, false));
        roster.expectArrival(expectation(id, false));
        roster.expectArrival(expectation(accepted, false));
        roster.acceptArrival(accepted);
        roster.expectArrival(expectation(takenOver, true));
        assertFalse(roster.mayArrive(id));

        pass(Deadline.ARRIVAL.duration());
        assertEquals(List.of("Refused"), effects);
        assertFalse(roster.cancelArrival(id));
        assertTrue(roster.mayArrive(accepted));
        assertEquals(List.of(takenOver), roster.unaccepted().stream().map(MemberMove.Expect::id).toList());
    }

    @Test
    void shouldRememberTheEpochsOfOnlyTheLatestEnds() {
        states().get("ENDED").run();
        for (int i = 1; i <= Roster.MAX_ENDED; i++) {
            list(B, 0);
            assertEquals(Roster.State.ENDED, roster.state(id));
            ConnectionId other = ConnectionId.random(random, 1);
            roster.listed(A, facts(other, 1));
            roster.unlisted(A, other);
        }
        list(B, 0);
        assertEquals(Roster.State.REMOTE, roster.state(id));
    }

    private Runnable listedThen(Runnable input) {
        return () -> {
            list(A, 1);
            input.run();
        };
    }

    private void list(NodeLife node, int epoch) {
        roster.listed(node, facts(id, epoch));
    }

    private void arrive(int epoch) {
        roster.expectArrival(expectation(id, false));
        roster.acceptArrival(id);
        roster.arrive(id, epoch);
    }

    private void pass(Duration time) {
        now += time.toNanos();
        roster.expire(Set.of());
    }

    private MemberMove.Expect expectation(ConnectionId connection, boolean takeover) {
        return new MemberMove.Expect(ROOM, connection, SessionId.random(random), null,
                Optional.of(new MemberMove.Takeover(A, null, List.of())).filter(any -> takeover));
    }

    public static MemberFacts facts(ConnectionId id, int epoch) {
        return new MemberFacts(id, new ClientId(id.value()), new BundleId(id.value()), Role.RECVONLY, true, true,
                List.of(), "", "", "", TransportKind.TURN_UDP, 0).moved(epoch);
    }
}
