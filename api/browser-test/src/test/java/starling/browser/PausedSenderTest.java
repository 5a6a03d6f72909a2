package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A browser sends nothing of what its only viewer, on another node, leaves out. */
@Tag("trial")
@Tag("media")
@ExtendWith(Stage.Extension.class)
class PausedSenderTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String CHOOSER = "{\"allowed\":true,\"data_channel_signaling\":true,\"starling_rights\":{}}";
    /** What a pause could be taken for. */
    private static final List<String> FAULTS = List.of("microphone_ended", "microphone_muted",
            "one_way");
    /** For figures: {@code -Dpause.rounds=8}. */
    private static final int ROUNDS = Integer.getInteger("pause.rounds", 1);

    private static void take(Participant viewer, boolean sound, boolean picture) {
        ObjectNode choice = Driver.parameters();
        choice.putObject("others").put("audio", sound).put("video", picture);
        viewer.call("starling/Choose", choice);
    }

    private static long sent(JsonNode report) {
        return report.get("outbound").findValues("packetsSent").stream().mapToLong(JsonNode::longValue).sum();
    }

    private static Participant.Join sending(Stage stage, String channel) {
        return Participant.options("sendonly", channel, stage.spread().signalingUrl(2));
    }

    private static Participant viewer(Stage stage, String channel) {
        return stage.participant().join(Participant.options("recvonly", channel, stage.spread().signalingUrl(1))
                .authMetadata(CHOOSER).simulcast().rid("r2"));
    }

    @ParameterizedTest
    @CsvSource({"CHROMIUM, false", "CHROMIUM, true", "FIREFOX, false"})
    void shouldSendNothingUntilItIsTakenAgain(Browser.Kind kind, boolean simulcast, Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        String channel = stage.channel();
        Participant.Join sends = sending(stage, channel).codec("VP8").camera(640, 360, 30).bitRate(1_000);
        Participant anna = stage.participant(stage.launch(kind, "paused", "--allow-loopback-in-peer-connection"))
                .join(simulcast ? sends.simulcast() : sends);
        Participant viewer = viewer(stage, channel);
        JsonNode before = viewer.untilSees(anna, 10, LIMIT);

        for (int round = 0; round < ROUNDS; round++) {
            take(viewer, true, false);
            anna.until("String(r.sending) === 'audio'", LIMIT);
            take(viewer, false, false);
            anna.until("r.sending.length === 0", LIMIT);
            List<JsonNode> paused = anna.watch(4).get();
            assertEquals(sent(paused.get(1)), sent(paused.get(3)));
            Diagnosis diagnosis = Diagnosis.ask(stage.spread().node(2), channel);
            assertEquals(List.of(),
                    FAULTS.stream().filter(fault -> diagnosis.finds(fault, anna.connectionId())).toList());

            JsonNode left = viewer.report();
            System.out.println(kind + (simulcast ? " with simulcast" : "") + ", ms until it comes again: "
                    + viewer.takeAgain(anna));
            viewer.untilSees(anna, Participant.inbound(left, anna, "video").get("framesDecoded").intValue() + 10,
                    LIMIT);
            viewer.until("r.inbound.some((s) => s.totalAudioEnergy > "
                    + Participant.inbound(left, anna, "audio").get("totalAudioEnergy") + ")", LIMIT);
        }

        assertEquals(before.get("reOffers"), viewer.report().get("reOffers"));
    }

    @Test
    void shouldGoOnForARecordingAfterItHasMoved(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant anna = stage.participant().join(sending(stage, channel).dataChannels(true));
        Participant viewer = viewer(stage, channel);
        viewer.untilSees(anna, 10, LIMIT);
        take(viewer, false, false);
        anna.until("r.sending.length === 0", LIMIT);
        NodeProcess next = stage.spread().node(3);

        next.takeOver(Driver.parameters().put("channel_id", channel).put("connection_id", anna.connectionId()));
        long sent = sent(anna
                .until("r.transport?.address === '" + next.address().host() + "' && r.sending.length === 0", LIMIT));
        next.operation("Sora_20231220.StartRecording", Driver.parameters().put("channel_id", channel).toString());

        anna.until("r.sending.length === 2 && r.outbound.reduce((sum, s) => sum + s.packetsSent, 0) > " + (sent + 100),
                LIMIT);
    }
}
