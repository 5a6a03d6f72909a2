package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Receivers choose whom they get, while each of three nodes has somebody. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class ChoiceTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String CHOOSER = "{\"allowed\":true,\"data_channel_signaling\":true,\"starling_rights\":{}}";

    private static Participant.Join options(Stage stage, String role, String channel, int node) {
        return Participant.options(role, channel, stage.spread().signalingUrl(node));
    }

    private static ObjectNode nobodyBut(Participant sender) {
        ObjectNode choice = Driver.parameters();
        choice.putObject("others").put("audio", false).put("video", false);
        choice.putArray("senders").addObject().put("connection_id", sender.connectionId());
        return choice;
    }

    @Test
    void shouldGetWhatIsChosenAndSpareTheSenderOfWhatIsNot(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant viewer = stage.participant().join(options(stage, "recvonly", channel, 1).authMetadata(CHOOSER));
        Participant anna = stage.participant().join(options(stage, "sendonly", channel, 2));
        viewer.untilSees(anna, 5, LIMIT);
        assertTrue(viewer.call("starling/Choose", nobodyBut(anna)).has("result"));

        Participant ben = stage.participant().join(options(stage, "sendonly", channel, 3).noise(320, 240, 10));
        viewer.until("r.streams.length === 2", LIMIT);
        ben.until("r.sending.length === 0", LIMIT);
        JsonNode before = viewer.report();
        assertEquals(0, packets(before, ben, "audio") + packets(before, ben, "video"), "of who has come later");

        NodeProcess node = stage.spread().node(1);
        node.operation("Starling_20261226.Choose", "{\"channel_id\":\"" + channel + "\",\"connection_id\":\""
                + viewer.connectionId() + "\",\"senders\":[{\"connection_id\":\"" + anna.connectionId()
                + "\",\"video\":false}]}");
        viewer.untilSees(ben, 10, LIMIT);
        viewer.untilHears(ben, LIMIT);
        ben.until("target(r) > 100", LIMIT);
        JsonNode chosen = viewer.report();
        String said = Diagnosis.ask(node, channel).answer().findValuesAsText("text").toString();
        JsonNode after = viewer.untilSees(ben, viewer.frames(ben) + 5, LIMIT);

        assertEquals(packets(chosen, anna, "video"), packets(after, anna, "video"), "her picture");
        assertTrue(packets(after, anna, "audio") > packets(chosen, anna, "audio"), "her sound goes on");
        assertEquals(before.get("reOffers"), after.get("reOffers"));
        assertTrue(said.contains("gets no picture of " + anna.connectionId() + ": it was not chosen"), said);

        ben.leave();
        viewer.untilNotified("connection.destroyed", ben, LIMIT);
        assertEquals("[]", viewer.call("starling/Choose", nobodyBut(ben)).at("/result/senders").toString(),
                "he may be named");
        viewer.call("starling/Choose", Driver.parameters());
        viewer.untilSees(anna, viewer.frames(anna) + 5, LIMIT);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldChooseByTheSwitchesOfTheDevtoolsPage(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant anna = stage.participant().join(options(stage, "sendonly", channel, 2));
        NodeProcess node = stage.spread().node(1);
        Page page = stage.page(node.address().devtoolsUrl() + "?connect=1&role=recvonly&channel=" + channel
                + "&metadata=" + CHOOSER);
        String only = "figure[data-connection-id='" + anna.connectionId() + "'] [name=only]";

        page.click(only);
        JsonNode viewer = page.call(
                """
                        async (only) => {
                          while (!document.querySelector(only).defaultChecked && !document.getElementById('message').textContent) {
                            await new Promise((resolve) => setTimeout(resolve, 50));
                          }
                          return document.getElementById('connection-id').textContent;
                        }""",
                new TextNode(only));

        JsonNode choice = node.operation("Starling_20261226.GetChoice",
                "{\"channel_id\":\"" + channel + "\",\"connection_id\":" + viewer + "}");
        assertEquals("false " + anna.connectionId() + " true", choice.at("/others/video") + " "
                + choice.at("/senders/0/connection_id").asText() + " " + choice.at("/senders/0/video"));
    }

    /** Browsers list no stream of which nothing has come. */
    private static long packets(JsonNode report, Participant sender, String kind) {
        return StreamSupport.stream(report.get("inbound").spliterator(), false)
                .filter(stream -> stream.path("participant").asText().equals(sender.connectionId())
                        && stream.path("kind").asText().equals(kind))
                .mapToLong(stream -> stream.path("packetsReceived").longValue()).sum();
    }
}
