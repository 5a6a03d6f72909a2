package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(Stage.Extension.class)
class CodecTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** {@link JoinLeaveTest} forwards VP8, VP9 and H.264. */
    @Test
    void shouldForwardAv1FromSendonlyToRecvonly(Stage stage) {
        String codec = "AV1";
        Participant sender = stage.participant();
        Participant receiver = stage.participant();
        String channel = stage.channel();
        receiver.join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1)));

        sender.join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(2)).codec(codec));

        JsonNode report = receiver.untilSees(sender, 30, LIMIT);
        receiver.untilHears(sender, LIMIT);
        assertEquals(codec, Participant.inbound(report, sender, "video").get("codec").textValue());
        JsonNode atSender = sender.report();
        assertEquals(codec, Participant.outbound(atSender, "video").get("codec").textValue());
        assertEquals(0, atSender.get("inbound").size(), "a sendonly connection receives nothing");
    }
}
