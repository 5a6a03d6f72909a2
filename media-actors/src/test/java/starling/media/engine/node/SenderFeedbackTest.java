package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import starling.media.engine.MediaCloseReason;

class SenderFeedbackTest {
    private int messages;

    @Test
    void shouldSendTransportFeedbackRegularlyUntilTheSessionEnds() throws IOException {
        try (SimulatedNode node = new SimulatedNode()) {
            SimulatedEncoder sender = new SimulatedEncoder(node, 32, false, 2_000);
            sender.pace();
            // The first RTCP header is not encrypted: FMT 15, type 205.
            sender.client.wire = packet -> messages += (packet[0] & 0x1F) == 15 && packet[1] == (byte) 205 ? 1 : 0;

            for (int millis = 0; millis < 1_030; millis++) {
                sender.onTime(millis);
                node.run(1);
            }
            assertEquals(18, messages, 2, "each follows its first packet by 50 ms");

            messages = 0;
            node.loop().sessions().close(sender.client.session(), MediaCloseReason.CLOSED);
            node.run(200);
            assertEquals(0, messages);
        }
    }
}
