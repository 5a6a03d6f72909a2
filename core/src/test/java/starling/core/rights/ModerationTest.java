package starling.core.rights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.id.ClientId;
import starling.core.media.MediaKind;
import starling.core.rights.ModerationChange.Kind;
import starling.core.rights.ModerationChange.Problem;

class ModerationTest {
    private static final ClientId HOST = new ClientId("host");
    private static final ClientId BOB = new ClientId("b\"ö\\b");
    private static final Rights MODERATOR = new Rights(true, true, true, true, false);
    private static final Optional<ModerationChange.Caller> BY_HOST = Optional
            .of(new ModerationChange.Caller(HOST, MODERATOR));
    private static final Optional<ModerationChange.Caller> BY_BOB = Optional
            .of(new ModerationChange.Caller(BOB, Rights.USUAL));
    private static final Optional<ModerationChange.Caller> BY_API = Optional.empty();
    private static final Ruling SOUND = Ruling.mute(MediaKind.AUDIO, true);

    private Moderation now = Moderation.NONE;
    private List<ClientId> present = List.of(HOST, BOB);

    /** Each state goes through its text, as between nodes. */
    private Optional<Problem> change(Kind kind, ClientId client, Ruling ruling, Optional<ModerationChange.Caller> by) {
        ModerationChange.Outcome outcome = new ModerationChange(kind, Optional.of(client), ruling, by).applyTo(now,
                present);
        assertTrue(outcome.problem().isEmpty() || outcome.moderation().equals(now), "what is refused changes nothing");
        now = Moderation.parse(outcome.moderation().text()).orElseThrow();
        assertEquals(outcome.moderation(), now);
        return outcome.problem();
    }

    private Sending bob() {
        return now.standing(BOB, Rights.USUAL).sending();
    }

    @Test
    void shouldLetOneUndoHisMuteOnlyIfHeWasAllowedTo() {
        change(Kind.RULE, BOB, Ruling.mute(MediaKind.AUDIO, false), BY_HOST);
        assertEquals(Optional.of(Problem.MAY_NOT_UNMUTE), change(Kind.UNMUTE, BOB, SOUND, BY_BOB));

        change(Kind.RULE, BOB, SOUND, BY_HOST);
        assertEquals(new Sending(false, true, true), bob());
        change(Kind.UNMUTE, BOB, SOUND, BY_BOB);

        assertEquals(Moderation.NONE, now);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNMUTE", "RESET"})
    void shouldLetNoClientButTheApplicationTurnOnTheMicrophoneOfAnother(Kind kind) {
        change(Kind.RULE, BOB, SOUND, BY_HOST);

        assertEquals(Optional.of(Problem.NOT_HIMSELF), change(kind, BOB, SOUND, BY_HOST));
        change(kind, BOB, SOUND, BY_API);

        assertEquals(Sending.ALL, bob());
    }

    @Test
    void shouldNotGiveARightBackByAnUnmute() {
        change(Kind.RULE, BOB, Ruling.of(Map.of("send_audio", false, "send_messages", false)), BY_HOST);

        change(Kind.UNMUTE, BOB, SOUND, BY_BOB);

        assertEquals(new Sending(false, true, false), bob());
    }

    @ParameterizedTest
    @EnumSource
    void shouldGoByWhoIsAModeratorNow(Kind kind) {
        ClientId third = new ClientId("third");
        assertEquals(Optional.of(Problem.NO_MODERATOR), change(kind, third, SOUND, BY_BOB));

        change(Kind.RULE, BOB, Ruling.of(Map.of("moderate", true)), BY_HOST);
        change(Kind.RULE, HOST, Ruling.of(Map.of("moderate", false)), BY_BOB);
        assertEquals(Optional.of(Problem.NO_MODERATOR), change(kind, third, SOUND, BY_HOST));

        change(Kind.RULE, BOB, Ruling.bar("gone"), BY_API);
        assertEquals(Optional.of(Problem.NO_MODERATOR), change(kind, third, SOUND, BY_BOB));
    }

    @Test
    void shouldLockOutOnlyNewcomersAndForgetWhoWasThereWhenItOpens() {
        ClientId newcomer = new ClientId("newcomer");
        change(Kind.RULE, HOST, Ruling.bar("why"), BY_API);
        Moderation before = now;

        change(Kind.LOCK, BOB, Ruling.NONE, BY_API);

        assertFalse(now.locksOut(BOB, Rights.USUAL));
        assertTrue(now.of(HOST).bars());
        assertTrue(now.locksOut(newcomer, Rights.USUAL));
        assertFalse(now.locksOut(newcomer, MODERATOR));
        assertFalse(now.locksOut(newcomer, new Rights(false, false, false, false, true)));
        change(Kind.UNLOCK, BOB, Ruling.NONE, BY_API);
        assertEquals(before, now);
    }

    @Test
    void shouldStayWithinItsLimitAndMakeRoomAgain() {
        present = IntStream.range(0, 5_000).mapToObj(i -> new ClientId("present " + i)).toList();
        change(Kind.LOCK, BOB, Ruling.NONE, BY_API);
        assertFalse(now.locksOut(present.get(800), Rights.USUAL));
        assertTrue(now.bytes() <= Moderation.MAX_BYTES / 2, now.bytes() + " bytes");

        IntFunction<ClientId> named = i -> new ClientId("x".repeat(250) + i);
        int full = IntStream.range(0, 1_000).filter(i -> change(Kind.RULE, named.apply(i), SOUND, BY_API).isPresent())
                .findFirst().orElseThrow();
        assertEquals(Optional.of(Problem.TOO_LARGE), change(Kind.RULE, named.apply(full), SOUND, BY_API));
        change(Kind.RESET, named.apply(0), Ruling.NONE, BY_API);
        change(Kind.RESET, named.apply(1), Ruling.NONE, BY_API);

        assertEquals(Optional.empty(), change(Kind.RULE, named.apply(full), SOUND, BY_API));
    }

    @Test
    void shouldCombineTwoSessionsByTheStricterDecision() {
        ClientId client = new ClientId("a");
        Moderation mild = new Moderation(false,
                Map.of(client, new Ruling(Map.of(Ruling.ENTER, true), Map.of(MediaKind.AUDIO, true), "")));
        Moderation strict = new Moderation(false,
                Map.of(client, Ruling.bar("spam").then(Ruling.mute(MediaKind.AUDIO, false))));
        assertEquals(strict, mild.combine(strict));
        assertEquals(strict, strict.combine(mild));
    }

    @Test
    void shouldPreferBansWhenTwoSessionsExceedTheLimit() {
        List<ClientId> clients = IntStream.range(0, 2400).mapToObj(i -> new ClientId("c" + i)).toList();
        Ruling mute = Ruling.mute(MediaKind.AUDIO, false);
        ClientId banned = new ClientId("z");
        Moderation both = Moderation.NONE.with(clients.subList(0, 1200), was -> mute).combine(Moderation.NONE
                .with(clients.subList(1200, 2400), was -> mute).with(List.of(banned), was -> Ruling.bar("")));
        assertTrue(both.of(banned).bars());
        assertTrue(both.bytes() <= Moderation.MAX_BYTES);
    }
}
