package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import starling.core.media.WantedEncodings;

/** A sender whose picture nobody takes, on whichever node. */
class UntakenPictureTest extends SimulcastRoom {
    private static final int SECOND = 30;
    /** With the room that is left for sound. */
    private static final long RESTING_BPS = 80_000;

    @Test
    void shouldRestWhileNobodyTakesItAndGoOnAtOnce() {
        SimulatedClient receiver = receiver(other, 0);
        sender.client.session().orders().spareUntaken(true);
        send(8 * SECOND);
        assertTrue(sender.allowedBps > RESTING_BPS, "it is taken");

        want(receiver, WantedEncodings.NONE);
        send(4 * SECOND);
        assertTrue(sender.allowedBps > RESTING_BPS, "it may be taken again in a moment");
        send(4 * SECOND);
        assertEquals(RESTING_BPS, sender.allowedBps);

        want(receiver, 0);
        send(2);
        assertTrue(sender.allowedBps > RESTING_BPS, "it is taken again");
    }

    @Test
    void shouldRestNoLongerWhenNobodyChoosesAnyMore() {
        sender.client.session().orders().spareUntaken(true);
        send(8 * SECOND);
        assertEquals(RESTING_BPS, sender.allowedBps);

        sender.client.session().orders().spareUntaken(false);
        send(2 * SECOND);

        assertTrue(sender.allowedBps > RESTING_BPS);
    }

    @Test
    void shouldNotRestWhereNobodyHasChosen() {
        send(8 * SECOND);

        assertTrue(sender.allowedBps > RESTING_BPS);
    }
}
