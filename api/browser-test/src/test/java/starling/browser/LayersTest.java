package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A viewer on another node gets fewer layers of a sender without simulcast, and all of them again. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class LayersTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String CHOOSER = "{\"allowed\":true,\"data_channel_signaling\":true,\"starling_rights\":{}}";

    @Test
    void shouldShowTheSizeAndFrameRateThatAViewerAsksFor(Stage stage) {
        String channel = stage.channel();
        Participant viewer = stage.participant()
                .join(Participant.options("recvonly", channel, stage.spread().signalingUrl(1)).authMetadata(CHOOSER));
        Participant sender = stage.participant()
                .join(Participant.options("sendonly", channel, stage.spread().signalingUrl(2)).codec("VP9").audio(false)
                        .bitRate(1_000)
                        .board(480, 272, 15).authMetadata("{\"allowed\":true,\"starling_scalability_mode\":\"L2T3\"}"));
        viewer.untilShows(sender, 480, 272, LIMIT);
        viewer.untilSees(sender, 20, LIMIT); // by then the node has measured the frame rates

        ObjectNode choice = Driver.parameters();
        choice.putObject("others").put("rid", "r0").put("max_frame_rate", 1);
        assertEquals(1, viewer.call("starling/Choose", choice).at("/result/others/max_frame_rate").intValue());
        int decoded = Participant.inbound(viewer.untilShows(sender, 240, 136, LIMIT), sender, "video")
                .get("framesDecoded").intValue();
        int sent = framesMade(sender);
        viewer.untilSees(sender, decoded + 8, LIMIT);
        int made = framesMade(sender) - sent;
        assertTrue(made >= 16, "8 frames shown of " + made);

        viewer.call("starling/Choose", Driver.parameters());
        viewer.untilShows(sender, 480, 272, LIMIT);
    }

    private static int framesMade(Participant sender) {
        return sender.report().get("made").intValue();
    }
}
