package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** End-to-end encryption in real browsers. Senders and receivers are on different nodes, so their media crosses the relay. */
@ExtendWith(Stage.Extension.class)
class EncryptionTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SECRET = "0123456789abcdef0123456789abcdef";
    private static final String OTHER_SECRET = "fedcba9876543210fedcba9876543210";
    private static final String MARKER = "MARKER-IN-EVERY-FRAME";

    private static Participant.Join plain(Stage stage, String role, String channel, int node) {
        return Participant.options(role, channel, stage.spread().signalingUrl(node)).dataChannels(true);
    }

    /** The page has another origin than the module. */
    private static Participant.Join encrypted(Stage stage, String role, String channel, int node) {
        Participant.Join join = plain(stage, role, channel, node);
        join.options().putObject("e2ee").put("secret", SECRET).put("module",
                stage.spread().node(node).address().callUrl() + "../e2ee.js");
        return join;
    }

    private static Participant.Join withMarker(Participant.Join join) {
        join.options().withObjectProperty("e2ee").put("marked", true);
        return join;
    }

    private static Participant.Join inverted(Participant.Join join) {
        join.options().put("inverted", true);
        return join;
    }

    /** The auth webhook sets the layers, because the SDK refuses to request simulcast in Firefox. */
    private static Participant.Join layered(Participant.Join join, String codec, String items) {
        return join.codec(codec).bitRate(1_500).board(960, 540, 10).authMetadata("{\"allowed\":true," + items + "}");
    }

    private static ObjectNode ids(String channel, Participant participant) {
        return Driver.parameters().put("channel_id", channel).put("connection_id", participant.connectionId());
    }

    private static void seesMore(Participant receiver, Participant sender) {
        receiver.untilSees(sender, receiver.frames(sender) + 10, LIMIT);
    }

    private static void setSecrets(Participant participant, String... secrets) {
        participant.until("!encryption.setSecrets('" + String.join("','", secrets) + "')", LIMIT);
    }

    private static void switchTo(Stage stage, String channel, Participant receiver, Participant sender, int encoding)
            throws Exception {
        stage.spread().nodeOf(receiver.served()).operation("Sora_20251217.RequestSimulcastRid",
                Driver.parameters().put("channel_id", channel).put("receiver_connection_id", receiver.connectionId())
                        .put("rid", "r" + encoding).toString());
        seesSize(receiver, sender, encoding);
    }

    private static void seesSize(Participant receiver, Participant sender, int encoding) {
        receiver.until("r.inbound.some((s) => s.frameWidth === " + (240 << encoding) + ")", LIMIT);
        seesMore(receiver, sender);
    }

    /** The sender's packets as the node sees them without SRTP, while the receiver decodes ten frames. */
    private static String capture(Stage stage, Participant receiver, Participant sender) throws Exception {
        NodeProcess node = stage.spread().nodeOf(sender.served());
        ObjectNode id = Driver.parameters().put("connection_id", sender.connectionId());
        id.set("capture_id", node.operation("Starling_20261222.StartCapture",
                id.deepCopy().put("decrypted", true).toString()).get("capture_id"));
        seesMore(receiver, sender);
        JsonNode part = node.operation("Starling_20261222.StopCapture", id.toString());
        assertTrue(part.get("packets").intValue() >= 10, part::toString);
        return new String(part.get("pcapng").binaryValue(), StandardCharsets.ISO_8859_1);
    }

    private static void moveToThirdNode(Stage stage, String channel) throws Exception {
        NodeProcess node = stage.spread().node(3);
        JsonNode moved = node.operation("Starling_20261225.MoveChannel",
                Driver.parameters().put("channel_id", channel).put("node_name", node.address().name()).toString());
        assertEquals(2, moved.get("moved").intValue(), moved::toString);
    }

    @Test
    @Tag("slow")
    void shouldChangeTheSecretAndLockOutAReceiverThatLacksIt(Stage stage) {
        String channel = stage.channel();
        Participant receiver = stage.participant().join(encrypted(stage, "recvonly", channel, 2));
        Participant sender = stage.participant().join(encrypted(stage, "sendonly", channel, 1));
        receiver.untilSees(sender, 5, LIMIT);

        setSecrets(receiver, SECRET, OTHER_SECRET);
        setSecrets(sender, OTHER_SECRET);
        seesMore(receiver, sender);
        receiver.untilHears(sender, LIMIT);
        receiver.until("statuses.length === 2 && statuses.every((s) => !s.error)", LIMIT);

        setSecrets(receiver, SECRET);
        receiver.until("statuses.filter((s) => s.error).length === 2", LIMIT);
        setSecrets(receiver, OTHER_SECRET);
        seesMore(receiver, sender);
    }

    @ParameterizedTest
    @CsvSource({"VP8, CHROMIUM", "VP9, CHROMIUM", "H264, CHROMIUM", "AV1, CHROMIUM", "VP8, FIREFOX"})
    @Tag("trial")
    @Tag("media")
    void shouldStopRequestingKeyFramesWithAWrongSecret(String codec, Browser.Kind kind, Stage stage) {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        String channel = stage.channel();
        Participant sender = stage.participant().join(encrypted(stage, "sendonly", channel, 1).codec(codec));
        setSecrets(sender, OTHER_SECRET);
        Participant receiver = kind == Browser.Kind.FIREFOX
                ? stage.participant(stage.launch(kind, "firefox", "--allow-loopback-in-peer-connection"))
                : stage.participant();
        receiver.join(encrypted(stage, "recvonly", channel, 2)).until("statuses.length === 2", LIMIT);

        List<Integer> requests = receiver.watch(12).join().stream()
                .map(report -> Participant.inbound(report, sender, "video").get("pliCount").intValue()).toList();
        assertEquals(requests.get(7), requests.get(11), "key frame requests by second: " + requests);

        setSecrets(receiver, OTHER_SECRET);
        receiver.until("r.inbound.some((s) => s.frameWidth > 64)", LIMIT);
        seesMore(receiver, sender);
    }

    @Test
    @Tag("trial")
    @Tag("media")
    void shouldApplyATransformFromTheTrackEventToTheFirstSender(Stage stage) {
        String channel = stage.channel();
        Participant receiver = stage.participant().join(inverted(plain(stage, "recvonly", channel, 2)).audio(false));
        for (int round = 0; round < 2; round++) {
            Participant sender = stage.participant().join(inverted(plain(stage, "sendonly", channel, 1)).codec("VP9"));
            receiver.untilSees(sender, 10, LIMIT);
            sender.leave();
            receiver.until("r.streams.length === 0", LIMIT);
        }
    }

    @Test
    @Tag("trial")
    @Tag("media")
    void shouldSwitchVp8WithoutAnyClearByte(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant sender = stage.participant()
                .join(layered(inverted(plain(stage, "sendonly", channel, 1)), "VP8",
                        "\"simulcast\":true,\"starling_e2ee\":true"));
        Participant receiver = stage.participant()
                .join(inverted(plain(stage, "recvonly", channel, 2)).rid("r0")
                        .authMetadata("{\"allowed\":true,\"starling_e2ee\":true}"));
        for (int encoding : List.of(0, 1, 0)) {
            switchTo(stage, channel, receiver, sender, encoding);
        }

        JsonNode keyFrames = Participant.inbound(receiver.report(), sender, "video").get("keyFramesDecoded");
        assertTrue(capture(stage, receiver, sender).contains(MARKER), "a capture shows a marker that is clear");
        assertEquals(keyFrames, Participant.inbound(receiver.report(), sender, "video").get("keyFramesDecoded"));
        moveToThirdNode(stage, channel);
        seesMore(receiver, sender);
    }

    @ParameterizedTest
    @CsvSource({"VP9, L3T3_KEY, 0", "AV1, L3T3_KEY, 0", "VP8, L1T3, 2"})
    @Tag("trial")
    @Tag("media")
    void shouldSelectLayers(String codec, String mode, int smallest, Stage stage) throws Exception {
        String channel = stage.channel();
        Participant sender = stage.participant().join(layered(encrypted(stage, "sendonly", channel, 1), codec,
                "\"starling_scalability_mode\":\"" + mode + "\""));
        Participant receiver = stage.participant().join(encrypted(stage, "recvonly", channel, 2).rid("r0"));

        seesSize(receiver, sender, smallest);
        switchTo(stage, channel, receiver, sender, 2);
        receiver.until("statuses.every((s) => !s.error)", LIMIT);
    }

    @Test
    @Tag("trial")
    @Tag("media")
    void shouldRepairEncryptedAudioOnBothLegs(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant sender = stage.participant().join(encrypted(stage, "sendonly", channel, 1)
                .authMetadata("{\"allowed\":true,\"video\":false,\"rtp_packet_loss_simulator_incoming\":20}"));
        Participant receiver = stage.participant().join(encrypted(stage, "recvonly", channel, 2)
                .authMetadata("{\"allowed\":true,\"rtp_packet_loss_simulator_outgoing\":20}"));

        awaitCounter(stage, channel, sender, "total_uplink_recovered_by_nack", 1);
        awaitCounter(stage, channel, sender, "total_uplink_recovered_by_red", 10);
        awaitCounter(stage, channel, receiver, "total_downlink_red_packets", 100);

        receiver.untilHears(sender, LIMIT);
        receiver.until("statuses.length === 1 && !statuses[0].error", LIMIT);
    }

    private static void awaitCounter(Stage stage, String channel, Participant of, String name, int least)
            throws Exception {
        NodeProcess node = stage.spread().nodeOf(of.served());
        node.await(name, () -> node.operation("Sora_20170529.GetStatsConnection", ids(channel, of).toString())
                .findPath(name).intValue() >= least);
    }

    @Test
    @Tag("trial")
    @Tag("media")
    void shouldCarryEachCodecBetweenChromiumAndFirefox(Stage stage) {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        Browser firefox = stage.launch(Browser.Kind.FIREFOX, "firefox", "--allow-loopback-in-peer-connection");
        assertAll(Stream.of(System.getProperty("e2ee.calls", "chromium-VP8-firefox,firefox-VP8-chromium,"
                + "chromium-VP9-firefox,firefox-VP9-chromium,chromium-AV1-firefox,firefox-AV1-chromium,"
                + "chromium-H264-chromium").split(",", -1)).map(call -> () -> {
                    try (Participant sender = call.startsWith("firefox")
                            ? stage.participant(firefox)
                            : stage.participant();
                            Participant receiver = call.endsWith("firefox")
                                    ? stage.participant(firefox)
                                    : stage.participant()) {
                        assertAll(call, () -> joinLateSwitchAndMove(stage, call, sender, receiver));
                    }
                }));
    }

    private static void joinLateSwitchAndMove(Stage stage, String call, Participant sender, Participant receiver)
            throws Exception {
        String codec = call.split("-", -1)[1];
        boolean simulcast = !call.startsWith("firefox-VP9"); // Firefox gives r0 and r1 of VP9 the same size
        String channel = stage.channel();
        sender.join(layered(withMarker(encrypted(stage, "sendonly", channel, 1)), codec, "\"simulcast\":" + simulcast));
        sender.until("r.outbound.some((s) => s.framesSent > 5)", LIMIT);
        receiver.join(withMarker(encrypted(stage, "recvonly", channel, 2)).rid("r0"));
        receiver.untilSees(sender, 5, LIMIT);
        assertFalse(capture(stage, receiver, sender).contains(MARKER));
        receiver.untilHears(sender, LIMIT);
        if (simulcast) {
            switchTo(stage, channel, receiver, sender, 1);
            switchTo(stage, channel, receiver, sender, 0);
        }

        moveToThirdNode(stage, channel);

        seesMore(receiver, sender);
        receiver.until("statuses.length === 2 && statuses.every((s) => !s.error)", LIMIT);
        String refusal = stage.spread().node(3).post("Sora_20170814.StartForwardingRtp", ids(channel, sender)
                .put("ip_address", "127.0.0.1").put("audio_port", 5004).put("video_port", 5006).toString()).body();
        assertTrue(refusal.contains("is end-to-end encrypted"), refusal);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldHoldAnEncryptedMeetingAndReportWrongKeys(Stage stage, @TempDir Path dir) throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        Browser browser = Guest.browser(stage, dir);
        Guest ada = Guest.at(browser, stage.spread().node(1).address().callUrl());
        ada.reader().sees("#encrypt").page().click("#encrypt");
        String link = ada.reader().sees("#encrypted").page().call("""
                () => {
                  window.sent = '';
                  for (const { prototype } of [WebSocket, RTCDataChannel]) {
                    const { send } = prototype;
                    prototype.send = function (data) {
                      sent += typeof data === 'string' ? data : new TextDecoder().decode(data);
                      send.call(this, data);
                    };
                  }
                  return location.href;
                }""").textValue();
        String secret = link.replaceFirst(".*#key=", "");
        ada.join("Ada");
        Guest fox = Guest.at(stage.launch(Browser.Kind.FIREFOX, "firefox"), link).join("Fox").sees("Ada");
        ada.sees("Fox").reader().use("#chat-button").write("#say-text", "confidential").use("#screen");
        fox.sees("Screen of Ada").reader().use("#chat-button").reads("#said p", "confidential");
        assertTrue(ada.reader().is("sent.includes('starling_e2ee') && !/confidential|" + secret + "/.test(sent)"));
        ada.reader().use("#leave");
        fox.reader().until("document.querySelectorAll('.tile').length === 1");
        ada.reader().use("#again");
        fox.sees("Ada").reader().use("#leave");

        Guest eve = Guest.at(browser, link.replace(secret, OTHER_SECRET)).join("Eve");
        ada.reader().reads(".problem", "Eve does not have the same encryption key").assertUsable();
        eve.reader().reads(".problem", "Ada does not have the same encryption key").use("#leave");
        Guest.at(browser, link.replaceFirst("#.*", "")).reader().write("#name", "Cut").reads("#notice",
                "The encryption key is missing");
        Guest.at(browser, link.replaceAll("encrypted/|#.*", "")).join("Plain").reader().reads(".problem",
                "Ada is in an encrypted call");
        ada.reader().reads(".problem", "Plain does not have the same encryption key").assertNoErrors();
    }
}
