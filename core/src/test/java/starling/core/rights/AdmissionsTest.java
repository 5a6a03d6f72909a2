package starling.core.rights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.core.id.ClientId;
import starling.core.json.Json;

class AdmissionsTest {

    private static final ClientId GUEST = new ClientId("0000000000000000000000002G");
    private static final Moderation ON = Moderation.NONE.with(Admissions.NONE.turn(true, List.of(GUEST)));

    /** Such a node reads only {@code locked} and {@code clients}, and writes nothing else. */
    @Test
    void shouldBeALockToANodeOfTheLastRelease() {
        String rewritten = Json.writeText(Json.readObject(ON.text()).orElseThrow().retain("locked", "clients"));

        assertTrue(Moderation.parse(rewritten).orElseThrow().locksOut(GUEST, Rights.USUAL));
        assertEquals(Optional.of(ON), Moderation.parse(ON.text()));
        assertFalse(ON.locked());
    }

    @Test
    void shouldHoldAnAdmittedGuestWhoseTicketIsInvalidUntilItIsChosenAgain() {
        assertFalse(ON.holds(GUEST, Rights.USUAL, ticket(true), false));
        assertTrue(ON.holds(GUEST, Rights.USUAL, ticket(false), false));
        assertFalse(ON.holds(GUEST, Rights.USUAL, ticket(false), true));
    }

    @Test
    void shouldOutlastALockAndAMerge() {
        Moderation state = ON;
        for (ModerationChange.Kind kind : List.of(ModerationChange.Kind.LOCK, ModerationChange.Kind.UNLOCK)) {
            state = new ModerationChange(kind, Optional.empty(), Ruling.NONE, Optional.empty())
                    .applyTo(state, List.of()).moderation();
        }

        assertEquals(ON, state);
        assertEquals(ON, ON.combine(Moderation.NONE));
        assertTrue(Moderation.NONE.combine(ON).holds(GUEST, Rights.USUAL, ticket(true), false));
    }

    @Test
    void shouldForgetTheOldestAdmissions() {
        List<ClientId> many = IntStream.range(0, 500).mapToObj(n -> new ClientId(n + "x".repeat(200))).toList();

        List<ClientId> kept = ON.admissions().admit(many).admitted();

        assertEquals(many.subList(500 - 159, 500), kept);
    }

    @Test
    void shouldHoldAClientForAMomentEvenIfItsTimeIsUp() {
        WaitTerms terms = new WaitTerms(Optional.empty(), Duration.ofSeconds(7), 0, false, "");

        assertEquals(Duration.ofSeconds(1), terms.left(Duration.ofSeconds(9).toNanos()));
    }

    private static Identity ticket(boolean valid) {
        return new Identity(true, Optional.empty(), Optional.of(new Identity.Ticket(GUEST, () -> valid)), false, 0);
    }
}
