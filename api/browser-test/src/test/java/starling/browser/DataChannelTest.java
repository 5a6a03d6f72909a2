package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signaling over data channels with the official SDK: rooms in which some use them and some do not, on several nodes. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class DataChannelTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String SWITCHED = "r.ways.includes('switched websocket')";

    private static Participant.Join join(Stage stage, String channel, int node) {
        return join(stage.cluster(), channel, node);
    }

    private static Participant.Join join(Cluster cluster, String channel, int node) {
        return Participant.options("sendrecv", channel, cluster.signalingUrl(node));
    }

    /** The way to the node, which serves whoever comes to it, is closed for good once signaling has moved: nobody notices. */
    @Test
    void shouldCallOnWithoutAWebSocket(Stage stage) throws Exception {
        String channel = stage.channel();
        SignalingRelay line = stage.closeAfterTest(SignalingRelay.before(stage.spread().signalingUrl(1)));
        Participant moved = stage.participant()
                .join(Participant.options("sendrecv", channel, line.url()).dataChannels(true));
        moved.untilHeard(SWITCHED, LIMIT);
        line.cut();

        Participant other = stage.participant().join(join(stage.spread(), channel, 2));
        moved.untilNotified("connection.created", other, LIMIT);
        moved.untilSees(other, 30, LIMIT);
        other.untilSees(moved, 30, LIMIT);
        stage.spread().nodeOf(other.served()).operation("Sora_20160711.PushChannel",
                "{\"channel_id\":\"" + channel + "\",\"data\":{\"n\":1}}");
        moved.untilHeard("r.pushes.length === 1", LIMIT);
        other.leave();
        JsonNode heard = moved.untilHeard("r.ways.includes('connection.destroyed datachannel')", LIMIT);

        for (String way : new String[]{"connection.created", "push", "re-offer"}) {
            assertTrue(heard.path("ways").toString().contains("\"" + way + " datachannel\""), heard.toString());
        }
        assertEquals("connected", moved.report().path("state").textValue());
    }

    /** Minutes after the way to the node was closed, everything still goes on: {@code -Dcall.minutes=2}. */
    @Test
    @EnabledIfSystemProperty(named = "call.minutes", matches = "\\d+")
    void shouldCallOnForMinutesWithoutAWebSocket(Stage stage) throws Exception {
        String channel = stage.channel();
        SignalingRelay line = stage.closeAfterTest(SignalingRelay.before(stage.spread().signalingUrl(1)));
        Participant moved = stage.participant()
                .join(Participant.options("sendrecv", channel, line.url()).dataChannels(true));
        moved.untilHeard(SWITCHED, LIMIT);
        line.cut();
        Participant other = stage.participant().join(join(stage.spread(), channel, 2));

        List<JsonNode> reports = moved.watch(60 * Integer.getInteger("call.minutes")).join();

        int frames = Participant.inbound(reports.get(reports.size() - 1), other, "video").path("framesDecoded").asInt();
        assertTrue(frames > 10 * reports.size(), frames + " frames in " + reports.size() + " s");
        Participant third = stage.participant().join(join(stage.spread(), channel, 3));
        moved.untilSees(third, 30, LIMIT);
        third.leave();
        moved.untilNotified("connection.destroyed", third, LIMIT);
    }

    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldCallOnWithoutAWebSocketInFirefox(Stage stage) {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        String channel = stage.channel();
        Participant other = stage.participant().join(join(stage, channel, 1));
        Participant moved = stage.participant(stage.launch(Browser.Kind.FIREFOX, "firefox-channels"))
                .join(join(stage, channel, 2).codec("VP8").dataChannels(true));
        moved.untilHeard(SWITCHED, LIMIT);

        Participant third = stage.participant().join(join(stage, channel, 3));
        moved.untilSees(third, 30, LIMIT);
        third.untilSees(moved, 30, LIMIT);
        moved.leave();

        assertEquals("normal", moved.untilHeard("r.closed !== null", LIMIT).at("/closed/type").textValue());
        other.untilNotified("connection.destroyed", moved, LIMIT);
    }

    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldEndWithAWebSocketThatIsNeeded(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant other = stage.participant().join(join(stage, channel, 2));
        SignalingRelay line = stage.closeAfterTest(SignalingRelay.before(other.served()));
        Participant moved = stage.participant()
                .join(Participant.options("sendrecv", channel, line.url()).dataChannels(false));
        moved.untilHeard(SWITCHED, LIMIT);

        line.cut();

        other.untilNotified("connection.destroyed", moved, LIMIT);
        // "abend" if the browser notices the end of the WebSocket first, "normal" if that of the data channels
        moved.untilHeard("['abend', 'normal'].includes(r.closed?.type)", LIMIT);
    }

    /** Whoever loses the line at a moment of the switch either goes on or is gone for everybody; nobody stays behind as a ghost. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("trial")
    @Tag("signaling")
    void shouldLeaveNoGhostWhenTheLineIsCut(boolean delivered, Stage stage) throws Exception {
        String channel = stage.channel();
        Participant other = stage.participant().join(join(stage, channel, 1));
        SignalingRelay line = stage.closeAfterTest(
                SignalingRelay.cuttingAt("switched", delivered, other.served()));
        Participant cut = stage.participant();
        Participant.Join join = Participant.options("sendrecv", channel, line.url()).dataChannels(true);

        if (delivered) {
            cut.join(join);
            other.untilSees(cut, 60, LIMIT);
            assertEquals("connected", cut.report().path("state").textValue());
            cut.leave();
            return;
        }
        try {
            cut.join(join);
        } catch (AssertionError e) {
            // the SDK gives up at once if it has not yet heard that it is connected
        }
        other.untilHeard("r.notifications.some((n) => n.event_type === 'connection.destroyed')", LIMIT);
    }

    /** At each message before the switch, heard and not heard, all at the same time. */
    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldLeaveNoGhostWhenTheLineIsCutBeforeTheSwitch(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant other = stage.participant().join(join(stage, channel, 1));
        List<SignalingRelay> lines = new ArrayList<>();
        for (String message : List.of("offer", "answer", "re-offer", "notify")) {
            for (boolean delivered : List.of(true, false)) {
                SignalingRelay line = stage
                        .closeAfterTest(SignalingRelay.cuttingAt(message, delivered, other.served()));
                lines.add(line);
                other.bring(Participant.options("recvonly", channel, line.url()).dataChannels(true));
            }
        }

        int present = 1;
        for (SignalingRelay line : lines) {
            present += line.untilCut(LIMIT) ? 1 : 0;
        }

        untilPresent(stage.cluster().nodeOf(other.served()), channel, present);
        other.untilHeard("r.notifications.filter((n) => n.event_type === 'connection.created').length - " + present
                + " === r.notifications.filter((n) => n.event_type === 'connection.destroyed').length", LIMIT);
        other.leave();
    }

    /** Those whose media is not up yet included. */
    private static void untilPresent(NodeProcess node, String channel, int count) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            JsonNode channels = node.operation("Starling_20261123.GetDrain", "").path("largest_channels");
            for (JsonNode each : channels) {
                if (each.path("channel_id").asText().equals(channel) && each.path("connections").asInt() == count) {
                    return;
                }
            }
            assertTrue(System.nanoTime() < end, () -> "not " + count + " in " + channel + ": " + channels);
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** SDKs send an answer by data channel as soon as there is one, and lose it if that is not yet open. */
    @ParameterizedTest
    @ValueSource(strings = {PageServer.SDK, PageServer.SDK_OF_2024, PageServer.OLD_SDK})
    @Tag("trial")
    @Tag("signaling")
    void shouldSeeOthersThoughItsAnswerWasLostOnTheMove(String sdk, Stage stage) {
        String channel = stage.channel();
        Participant other = stage.participant().join(join(stage, channel, 1));

        Participant moved = stage.participant()
                .join(join(stage, channel, 2).dataChannels(true).sdk(sdk).losingAnAnswer());

        moved.untilSees(other, 30, LIMIT);
        // If the first one came after the move, nothing was lost.
        moved.untilHeard("!r.ways.includes('re-offer websocket') || r.ways.includes('re-offer datachannel')", LIMIT);
        Participant third = stage.participant().join(join(stage, channel, 1));
        moved.untilSees(third, 30, LIMIT);
        moved.leave(); // nobody would notice the end of its page before ICE fails
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("trial")
    @Tag("signaling")
    void shouldEndNormallyByTheClient(boolean ignoring, Stage stage) {
        String channel = stage.channel();
        Participant other = stage.participant().join(join(stage, channel, 2));
        Participant moved = stage.participant().join(join(stage, channel, 1).dataChannels(ignoring));
        moved.untilHeard(SWITCHED, LIMIT);

        moved.leave();

        JsonNode closed = moved.untilHeard("r.closed !== null", LIMIT).path("closed");
        assertEquals("normal", closed.path("type").textValue(), closed.toString());
        other.untilNotified("connection.destroyed", moved, LIMIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEndNormallyByTheApi(boolean ignoring, Stage stage) throws Exception {
        String channel = stage.channel();
        Participant moved = stage.participant().join(join(stage, channel, 1).dataChannels(ignoring));
        moved.untilHeard(SWITCHED, LIMIT);

        stage.cluster().nodeOf(moved.served()).operation("Sora_20151104.DisconnectConnection",
                "{\"channel_id\":\"" + channel + "\",\"connection_id\":\"" + moved.connectionId() + "\"}");

        JsonNode closed = moved.untilHeard("r.closed !== null", LIMIT).path("closed");
        assertEquals("normal 1000 DISCONNECTED-API", closed.path("type").textValue() + " "
                + closed.path("code").asInt() + " " + closed.path("reason").textValue(), closed.toString());
    }
}
