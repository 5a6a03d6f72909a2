package starling.media.engine.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;
import starling.core.id.ConnectionId;

class WhereaboutsTest {
    private static final int SELF = 1;

    private final Whereabouts whereabouts = new Whereabouts(SELF);
    private final ConnectionId id = ConnectionId.random(new Random(1), 2);

    @Test
    void shouldBelieveTheChannelUntilThatForgets() {
        assertFalse(whereabouts.tell(id, OptionalInt.of(2)));
        assertTrue(whereabouts.tell(id, OptionalInt.of(3)));
        assertEquals(3, whereabouts.nodeOf(id));

        assertTrue(whereabouts.tell(id, OptionalInt.empty()));
        assertEquals(2, whereabouts.nodeOf(id));
    }

    @Test
    void shouldPutOffWhatIsToldOfASessionThatIsHere() {
        assertTrue(whereabouts.hold(id));
        assertFalse(whereabouts.tell(id, OptionalInt.of(3)));
        assertEquals(SELF, whereabouts.nodeOf(id));

        assertTrue(whereabouts.ended(id));
        assertEquals(3, whereabouts.nodeOf(id));
    }

    @Test
    void shouldFollowASessionUntilTheChannelKnowsBetter() {
        whereabouts.hold(id);
        whereabouts.tell(id, OptionalInt.of(SELF));
        whereabouts.goes(id, 3);
        assertTrue(whereabouts.ended(id));
        assertEquals(3, whereabouts.nodeOf(id));

        assertTrue(whereabouts.tell(id, OptionalInt.of(4)));
        assertFalse(whereabouts.stale(id));
        assertEquals(4, whereabouts.nodeOf(id));
    }
}
