package starling.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What happens in real calls and seldom in tests. */
@Tag("trial")
@Tag("media")
@ExtendWith(Stage.Extension.class)
class UnusualMomentsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int TWELVE = 12;
    /** Of sound. */
    private static final int PACKET_MILLIS = 20;
    /** Others can hear somebody once they have answered the offer of his sound; a busy machine takes its time for that. */
    private static final int FIRST_WORDS_MILLIS = 3_000;

    /** A browser that stops answers nothing and hears nothing, as a laptop does whose lid is closed. */
    @Test
    void shouldBeBackByItselfOnceALaptopHasSlept(Stage stage) throws Exception {
        Browser laptop = stage.launch("laptop", "--allow-loopback-in-peer-connection");
        NodeProcess node = stage.cluster().node(1);
        String channel = stage.channel();
        laptop.open(node.address().devtoolsUrl() + "?connect=1&size=320x180&fps=10&channel=" + channel);
        awaitMember(node, channel, "");
        String before = member(node, channel);

        laptop.signal(Browser.Signal.SIGSTOP);
        node.await("miss the laptop", () -> member(node, channel).isEmpty());
        laptop.signal(Browser.Signal.SIGCONT);

        awaitMember(node, channel, before);
    }

    private static void awaitMember(NodeProcess node, String channel, String before)
            throws IOException, InterruptedException {
        node.await("have the laptop", () -> !List.of("", before).contains(member(node, channel)));
    }

    /** The id of the only connection in the channel; empty: there is none. */
    private static String member(NodeProcess node, String channel) throws IOException, InterruptedException {
        return node.operation("Sora_20201013.ListChannelConnections",
                Driver.parameters().put("channel_id", channel).toString()).path(0).path("connection_id").asText();
    }

    @Test
    void shouldShowAnotherEncodingWhileThePageSwitchesOneOff(Stage stage) {
        String channel = stage.channel();
        Participant sender = stage.participant().join(Participant
                .options("sendonly", channel, stage.spread().signalingUrl(1)).codec("VP8").bitRate(1_500).audio(false)
                .board(960, 540).simulcast());
        Participant viewer = stage.participant()
                .join(Participant.options("recvonly", channel, stage.spread().signalingUrl(2)).rid("r1"));
        viewer.untilShows(sender, 480, 270, LIMIT);

        sender.activate("r0", "r2");
        viewer.untilShows(sender, 240, 135, LIMIT);

        sender.activate("r0", "r1", "r2");
        viewer.untilShows(sender, 480, 270, LIMIT);
    }

    @Test
    void shouldHearWhoSpeaksAtOnce(Stage stage) {
        String channel = stage.channel();
        Participant listener = stage.participant()
                .join(Participant.options("recvonly", channel, stage.spread().signalingUrl(1)));
        Participant speaker = stage.participant()
                .join(Participant.options("sendonly", channel, stage.spread().signalingUrl(2)));
        listener.untilHears(speaker, LIMIT);

        JsonNode heard = Participant.inbound(listener.report(), speaker, "audio");
        JsonNode said = Participant.outbound(speaker.report(), "audio");

        double since = said.get("timestamp").doubleValue() - heard.get("timestamp").doubleValue();
        double missed = (said.get("packetsSent").intValue() - heard.get("packetsReceived").intValue()) * PACKET_MILLIS
                - since;
        assertTrue(missed < FIRST_WORDS_MILLIS, missed + " ms");
    }

    @Test
    void shouldShowEverybodyToTwelveWhoComeAtOnce(Stage stage) {
        stage.participant().meet(Participant.options("sendrecv", stage.channel(), stage.spread().signalingUrls())
                .codec("VP8").bitRate(50).board(160, 90), TWELVE, LIMIT);
    }
}
