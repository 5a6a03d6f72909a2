package starling.media.actor.connection.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.signaling.Label;

class ToldOnceTest {
    private static final long SECOND = 1_000_000_000L;
    private static final boolean HERE = true;
    private static final boolean THERE = false;

    private final ToldOnce told = new ToldOnce(List.of(), 0);

    private static String event(String type, String who, int count) {
        return "{\"event_type\":\"" + type + "\",\"connection_id\":\"" + who + "\",\"channel_connections\":" + count
                + "}";
    }

    @ParameterizedTest
    @ValueSource(booleans = {HERE, THERE})
    void shouldTellOnceWhatBothNodesTellInTheirOwnWords(boolean first) {
        assertTrue(told.isNew(Label.NOTIFY, event("connection.created", "A", 2), first, 0));

        assertTrue(told.isNew(Label.NOTIFY, event("connection.created", "B", 2), !first, 0));
        assertTrue(told.isNew(Label.NOTIFY, event("connection.destroyed", "A", 2), !first, 0));
        assertFalse(told.isNew(Label.NOTIFY, event("connection.created", "A", 3), !first, 20 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"muted\":%b", "\"rights\":{\"moderate\":%b}"})
    void shouldNotTakeTheEndOfSomethingForItsBeginning(String state) {
        String event = "{\"event_type\":\"changed\",\"connection_id\":\"A\"," + state + "}";
        assertTrue(told.isNew(Label.NOTIFY, event.formatted(true), THERE, 0));

        assertTrue(told.isNew(Label.NOTIFY, event.formatted(false), HERE, 0));
        assertFalse(told.isNew(Label.NOTIFY, event.formatted(true), HERE, 0));
    }

    @Test
    void shouldPassEachVersionOfAStateOnce() {
        String event = "{\"event_type\":\"channel_state.changed\",\"version\":";

        assertTrue(told.isNew(Label.NOTIFY, event + "6}", THERE, 0));
        assertTrue(told.isNew(Label.NOTIFY, event + "7}", HERE, 0));
        assertFalse(told.isNew(Label.NOTIFY, event + "6}", HERE, 0));
    }

    @Test
    void shouldTellAsOftenAsItHappened() {
        assertTrue(told.isNew(Label.PUSH, "1", THERE, 0));
        assertTrue(told.isNew(Label.PUSH, "1", THERE, 0));

        assertTrue(told.isNew(Label.PUSH, "2", HERE, 0));
        assertFalse(told.isNew(Label.PUSH, "1", HERE, 0));
        assertFalse(told.isNew(Label.PUSH, "1", HERE, 0));
        assertTrue(told.isNew(Label.PUSH, "1", HERE, 0));
    }

    @Test
    void shouldTakeForNewWhatHappensHereASecondAfterTheOtherNodeHasToldIt() {
        told.isNew(Label.PUSH, "1", THERE, 0);

        assertTrue(told.isNew(Label.PUSH, "1", HERE, SECOND));
    }

    /** It passes nothing on before it has heard that the connection is here, for which it may have to ask again. */
    @Test
    void shouldKnowSecondsLaterWhatTheOtherNodePassesOn() {
        told.isNew(Label.PUSH, "1", HERE, 0);

        assertFalse(told.isNew(Label.PUSH, "1", THERE, 6 * SECOND));
    }

    @Test
    void shouldNotTellOfWhomTheClientHasHeardBefore() {
        String created = event("connection.created", "A", 2);
        ToldOnce after = new ToldOnce(List.of(ToldOnce.passage(created).orElseThrow()), 0);

        assertFalse(after.isNew(Label.NOTIFY, created, HERE, 20 * SECOND));
        assertEquals(Optional.empty(), ToldOnce.passage(event("connection.updated", "A", 2)));
    }

    @Test
    void shouldTellTwiceRatherThanRememberWithoutEnd() {
        for (int i = 0; i <= ToldOnce.MAX_REMEMBERED; i++) {
            told.isNew(Label.PUSH, String.valueOf(i), HERE, 0);
        }

        assertTrue(told.isNew(Label.PUSH, String.valueOf(ToldOnce.MAX_REMEMBERED), THERE, 0));
    }

    @Test
    void shouldPassActivityOnlyFromThisNode() {
        String event = event("activity.changed", "", 0);

        assertFalse(told.isNew(Label.NOTIFY, event, THERE, 0));
        assertTrue(told.isNew(Label.NOTIFY, event, HERE, 0));
    }
}
