package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.signaling.Label;

class AudioRepairConnectionTest extends TwoNodesAndACall {

    @Test
    void shouldOfferRedFirstToALossyUplink() throws InterruptedException {
        call("");

        a.media.events(id).lossyUplink(true);
        pass(20);

        List<String> offers = a.sent(Label.SIGNALING, "re-offer");
        assertEquals(1, offers.size());
        assertTrue(offers.get(0).contains("SAVPF 63 109"), offers.get(0));
    }
}
