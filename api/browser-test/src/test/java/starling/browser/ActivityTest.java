package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The open RPC methods with the Sora SDK, for clients without permissions on two nodes. */
@Tag("trial")
@Tag("signaling")
@ExtendWith(Stage.Extension.class)
class ActivityTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void shouldReportMuteSizesAndUnsubscribedSpeech(Stage stage) {
        String channel = stage.channel();
        Participant.Join speaker = Participant.options("sendonly", channel, stage.spread().signalingUrl(1)).codec("VP8")
                .bitRate(2500).camera(960, 540, 10).simulcast().dataChannels(true);
        speaker.options().put("speaks", true);
        Participant anna = stage.participant().join(speaker);
        Participant ben = stage.participant()
                .join(Participant.options("recvonly", channel, stage.spread().signalingUrl(2)).dataChannels(true));
        ben.untilSees(anna, 5, LIMIT);

        call(anna, "SetMuted", Driver.parameters().put("video", true));
        call(ben, "Observe", Driver.parameters());
        ben.until(
                "r.notifications.some(n => n.connections?.some(c => c.video_muted && c.encodings?.[0].width === 240))",
                LIMIT);
        ben.untilShows(anna, 960, 540, LIMIT);

        ObjectNode limit = Driver.parameters();
        limit.putObject("others").put("audio", false).put("rid", "r0");
        call(ben, "LimitSubscription", limit);
        ben.untilShows(anna, 240, 135, LIMIT);

        anna.speak(Duration.ofSeconds(3)).join();
        ben.until("r.notifications.some(n => n.speakers?.[0] === '" + anna.connectionId() + "')", LIMIT);
        ben.until("r.notifications.findLast(n => n.speakers).speakers.length === 0", LIMIT);
    }

    private static void call(Participant client, String method, ObjectNode params) {
        assertEquals("{}", client.call("starling/" + method, params).path("result").toString());
    }
}
