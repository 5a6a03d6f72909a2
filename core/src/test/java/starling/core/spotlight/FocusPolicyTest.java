package starling.core.spotlight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.core.bwe.VirtualTime.MILLIS;
import static starling.core.bwe.VirtualTime.SECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.ConnectionId;

class FocusPolicyTest {
    private static final long DELAY = 3 * SECONDS;

    private final Random random = new Random(1);
    private final ConnectionId alice = ConnectionId.random(random, 1);
    private final ConnectionId bob = ConnectionId.random(random, 1);
    private final ConnectionId carol = ConnectionId.random(random, 2);
    private final ConnectionId dave = ConnectionId.random(random, 3);
    /** What has happened, as {@code "FOCUSED alice"}. */
    private final List<String> log = new ArrayList<>();
    private FocusPolicy policy = policy(2, DELAY);
    private long now = SECONDS;
    private ConnectionId last;

    @Test
    void shouldFocusASpeakerAfterTheDelayAndAskForAKeyFrameBefore() {
        speak(alice, 1_500);
        assertLog();

        speak(alice, 900);
        assertLog("SOON alice");

        speak(alice, 900);
        assertLog("SOON alice", "FOCUSED alice");
    }

    @Test
    void shouldAskForAKeyFrameAtTheFirstSignWithoutDelay() {
        policy = policy(2, 0);

        speak(alice, 300);
        assertLog("SOON alice");

        speak(alice, 300);
        assertLog("SOON alice", "FOCUSED alice");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3_000})
    void shouldNotFocusACough(long delayMillis) {
        policy = policy(2, delayMillis * MILLIS);

        speak(alice, 300);
        wait(5_000);

        assertEquals(List.of(), policy.state().places());
    }

    @Test
    void shouldNotFocusSomebodyWhoOnlyInterrupts() {
        speak(alice, 4_000);
        speak(bob, 900);
        speak(alice, 5_000);

        assertEquals(List.of(alice), focused());
    }

    @Test
    void shouldReplaceTheOneWhoSpokeLongestAgo() {
        speak(alice, 4_000);
        speak(bob, 4_000);
        speak(alice, 2_000);
        log.clear();

        speak(carol, 5_000);

        assertLog("SOON carol", "UNFOCUSED bob", "FOCUSED carol");
        assertEquals(List.of(alice, carol), focused());
    }

    @Test
    void shouldKeepAFocusForThreeSeconds() {
        policy = policy(1, 0);
        speak(alice, 600);
        speak(bob, 2_700);
        assertEquals(List.of(alice), focused());

        speak(bob, 600);

        assertEquals(List.of(bob), focused());
    }

    @Test
    void shouldLetWhoLostThePlaceWaitAnew() {
        policy = policy(1, DELAY);
        speak(alice, 4_000);
        policy.focus(bob, false, now);

        speak(alice, 3_000);
        assertEquals(List.of(bob), focused());

        speak(alice, 600);
        assertEquals(List.of(alice), focused());
    }

    @Test
    void shouldNeverDisplaceAFixedFocusBySpeech() {
        policy.focus(alice, true, now);
        speak(bob, 4_000);

        speak(carol, 5_000);
        assertEquals(List.of(alice, carol), focused());

        policy.focus(dave, true, now);
        speak(bob, 10_000);
        assertEquals(List.of(alice, dave), focused());
        assertEquals(Long.MAX_VALUE, policy.nextDeadlineNanos(), "nothing to wait for");
    }

    @Test
    void shouldHandFixedPlacesOnlyToFixedOnes() {
        policy.focus(alice, true, now);
        policy.focus(bob, true, now);

        assertEquals(List.of(), policy.focus(carol, false, now));
        note(policy.focus(carol, true, now));

        assertLog("UNFOCUSED alice", "FOCUSED carol");
    }

    @Test
    void shouldFocusOnceUntilOthersSpeak() {
        speak(alice, 4_000);
        speak(bob, 4_000);
        log.clear();

        note(policy.focus(carol, false, now));
        assertLog("UNFOCUSED alice", "FOCUSED carol");

        speak(bob, 3_000);
        speak(alice, 5_000);
        assertEquals(List.of(bob, alice), focused());
    }

    @Test
    void shouldUnfocusAlsoWhoIsFixed() {
        policy.focus(alice, true, now);

        note(policy.unfocus(alice, now));
        assertLog("UNFOCUSED alice");

        speak(alice, 4_000);
        assertEquals(List.of(alice), focused());
    }

    @Test
    void shouldFollowTheNumber() {
        policy = policy(8, DELAY);
        policy.focus(alice, true, now);
        for (ConnectionId speaker : List.of(bob, carol, dave)) {
            speak(speaker, 4_000);
        }
        log.clear();

        note(policy.setNumber(2, now));
        assertLog("UNFOCUSED bob", "UNFOCUSED carol");
        speak(carol, 2_000);
        speak(dave, 1_500);
        speak(carol, 2_000);

        policy.setNumber(1, now);
        assertEquals(List.of(alice), focused());
    }

    @Test
    void shouldGiveAFreePlaceToWhoHasWaitedForIt() {
        policy = policy(1, DELAY);
        policy.focus(alice, true, now);
        speak(bob, 5_000);

        note(policy.retain(id -> !id.equals(alice), now));

        assertLog("UNFOCUSED alice", "FOCUSED bob");
    }

    @Test
    void shouldForgetWhoLeavesBeforeTheFocus() {
        speak(alice, 1_500);
        policy.retain(id -> !id.equals(alice), now);

        wait(5_000);

        assertLog();
    }

    @Test
    void shouldForgetTheSpeakerOfANodeThatDied() {
        speak(alice, 4_000);
        last = null;

        speak(carol, 5_000);

        assertEquals(List.of(alice, carol), focused());
    }

    @Test
    void shouldChangeNothingWhenTheBookkeepingMoves() {
        policy.focus(dave, true, now);
        speak(alice, 4_000);
        log.clear();

        policy = new FocusPolicy(policy.state(), DELAY, now);
        speak(alice, 5_000);
        wait(5_000);

        assertLog();
        assertEquals(List.of(dave, alice), focused());
        speak(bob, 4_000);
        assertLog("SOON bob", "UNFOCUSED alice", "FOCUSED bob");
    }

    private static FocusPolicy policy(int number, long delayNanos) {
        return new FocusPolicy(new FocusState(number, List.of()), delayNanos, 0);
    }

    private void speak(ConnectionId speaker, int millis) {
        if (last != null && !last.equals(speaker)) {
            note(policy.onCandidates(List.of(new FocusCandidate(last, 0, 0, 1)), now));
        }
        last = speaker;
        for (int spoken = 0; spoken < millis; spoken += 300) {
            wait(300);
            note(policy.onCandidates(List.of(new FocusCandidate(speaker, 9, 5, 6)), now));
        }
    }

    private void wait(int millis) {
        long end = now + millis * MILLIS;
        while (policy.nextDeadlineNanos() <= end) {
            now = Math.max(now, policy.nextDeadlineNanos());
            note(policy.onTimer(now));
        }
        now = end;
    }

    private void note(List<FocusChange> changes) {
        changes.forEach(change -> log.add(change.step() + " " + name(change.connection())));
    }

    private String name(ConnectionId connection) {
        return List.of("alice", "bob", "carol", "dave").get(List.of(alice, bob, carol, dave).indexOf(connection));
    }

    private List<ConnectionId> focused() {
        return policy.state().places().stream().map(FocusState.Place::connection).toList();
    }

    private void assertLog(String... expected) {
        assertEquals(List.of(expected), log);
    }
}
