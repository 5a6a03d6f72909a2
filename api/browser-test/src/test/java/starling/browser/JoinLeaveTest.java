package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(Stage.Extension.class)
class JoinLeaveTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldShowTwoToAThirdWhoJoinsLate(Stage stage) {
        Participant first = stage.participant();
        Participant second = stage.participant();
        Participant third = stage.participant();
        String channel = stage.channel();
        first.join(Participant.options("sendrecv", channel, stage.cluster().signalingUrl(1)).codec("VP8"));
        second.join(Participant.options("sendrecv", channel, stage.cluster().signalingUrl(2)).codec("VP9"));
        first.untilSees(second, 20, LIMIT);
        second.untilSees(first, 20, LIMIT);

        third.join(Participant.options("sendrecv", channel, stage.cluster().signalingUrl(3)).codec("H264"));

        for (Participant other : new Participant[]{first, second}) {
            third.untilSees(other, 10, LIMIT);
            third.untilHears(other, LIMIT);
            other.untilSees(third, 10, LIMIT);
            other.untilHears(third, LIMIT);
        }
        assertCodec("VP8", first, second);
        assertCodec("VP9", second, first);
        assertCodec("H264", third, first);
        JsonNode own = third.untilNotified("connection.created", third, LIMIT);
        assertEquals(3, own.get("channel_connections").intValue());
        assertEquals(3, own.get("channel_sendrecv_connections").intValue());
        assertEquals(2, own.get("data").size(), "those who were there before");
        assertTrue(own.get("data").toString().contains(first.connectionId()));
    }

    private static void assertCodec(String codec, Participant sender, Participant receiver) {
        JsonNode report = receiver.untilSees(sender, 30, LIMIT);
        assertEquals(codec, Participant.inbound(report, sender, "video").get("codec").textValue());
        assertEquals(codec, Participant.outbound(sender.report(), "video").get("codec").textValue());
    }

    /** Chromium makes no key frame of a picture that does not change. */
    @Test
    @Tag("trial")
    @Tag("media")
    void shouldShowAWhiteboardToWhoComesAfterTheLastStroke(Stage stage) {
        Participant teacher = stage.participant();
        Participant first = stage.participant();
        String channel = stage.channel();
        teacher.join(Participant.options("sendonly", channel, stage.spread().signalingUrl(1)).codec("VP8").audio(false)
                .board(640, 360));
        first.join(Participant.options("recvonly", channel, stage.spread().signalingUrl(1)));
        first.untilSees(teacher, 5, LIMIT);
        teacher.stopDrawing();
        int seen = 0;
        for (int now = -1; now != seen;) {
            seen = now;
            List<JsonNode> reports = first.watch(3).join();
            now = Participant.inbound(reports.get(reports.size() - 1), teacher, "video").get("framesDecoded")
                    .intValue();
        }

        for (int node = 1; node <= 3; node++) {
            Participant late = stage.participant();
            late.join(Participant.options("recvonly", channel, stage.spread().signalingUrl(node)));
            late.untilShows(teacher, 640, 360, LIMIT);
        }
    }
}
