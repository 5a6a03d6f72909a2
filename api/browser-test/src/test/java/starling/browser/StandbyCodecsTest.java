package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import starling.browser.MatrixClient.Video;

/**
 * Real receivers follow a standby that keeps their SSRCs. One channel has a sender for each codec and kind of layers, and Chromium
 * and the Python SDK receive all of them. The SDK decodes H.264 only if the environment variable {@code OPENH264} names that library.
 * {@code -Dstandby.browser=OLD_CHROMIUM} runs the older browser.
 */
@Tag("trial")
@Tag("migration")
@Isolated("changes the addresses of this machine")
@ExtendWith(Stage.Extension.class)
class StandbyCodecsTest {
    private static final Engine BROWSER = Engine.valueOf(System.getProperty("standby.browser", "CHROMIUM"));
    private static final int NODES = 3;
    private static final Video SMALL = new Video(96, 10, 32);
    /** The smallest video of which libwebrtc sends two encodings or spatial layers. */
    private static final Video LARGE = new Video(480, 6, 32);
    private static final long CRASH_PAUSE_MILLIS = 5_000;
    /** Shorter than the pause of a crash, and than waiting for a key frame after a PLI. */
    private static final long PROMOTION_PAUSE_MILLIS = 500;
    private static final Duration QUIET = Duration.ofSeconds(8);

    private final List<MatrixClient> clients = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private Cluster cluster;
    private MatrixClient simulcast;
    private MatrixClient muted;
    private boolean isMuted;
    private boolean lossy;

    /**
     * The loss brings NACK, RTX and RED. Each crash skips 16,000 sequence numbers from a random start below 2^15, so the third takes half of the tracks across the rollover.
     */
    @Test
    void shouldDecodeAllCodecsAfterThreeCrashes(Stage stage) throws Exception {
        start(stage, 8, "");
        setMuted(true);

        checkpoint();
        muted.reportAfter(Duration.ofSeconds(1));
        NodeProcess dead = crash("a crash with a fresh checkpoint");

        checkpoint();
        NodeProcess restarted = cluster.launch(dead.address().number(), Directories.root());
        muted.reportAfter(Duration.ofSeconds(15));
        simulcast.process().call("sendOnly", Driver.parameters().put("id", simulcast.id()).put("rid", "r0"));
        for (MatrixClient receiver : receivers()) {
            receiver.await("the switch to r0",
                    report -> report.at("/received/" + simulcast.id() + "/width").asInt() == LARGE.width() / 2);
        }
        restarted.awaitReady();
        dead = crash("a crash with an old checkpoint");

        cluster.restart(dead.address().number());
        crash("the third crash");
        watch("the unmute", CRASH_PAUSE_MILLIS, () -> setMuted(false));

        assertEquals("", String.join("\n", problems));
    }

    /** Has no loss, and so no RED, and no audio NACK. */
    @Test
    void shouldPromoteTheStandbysWithoutAnOfferOrAPause(Stage stage) throws Exception {
        start(stage, 0, "audio_nack = false\n");

        NodeProcess drained = owner();
        // The command `drain` would start a JVM, which takes CPU time from the calls.
        promote("the drain", () -> drained.operation("Starling_20261123.StartDrain", "{\"move\":true}"));
        drained.operation("Starling_20261123.CancelDrain", "");
        awaitStandbys();
        NodeProcess standby = nodes().stream().filter(node -> standbys(node) > 0).findFirst().orElseThrow();
        promote("MoveChannel", () -> api("Starling_20261225.MoveChannel", "node_name", standby.name()));
        crash("a crash after the promotions");

        assertEquals("", String.join("\n", problems));
    }

    private void start(Stage stage, int lossPercent, String settings) throws Exception {
        assumeTrue(Engine.NATIVE.isInstalled(), "needs Sora's Python SDK");
        lossy = lossPercent > 0;
        ClientMatrixTest.addNetwork(stage);
        PageServer pages = stage.closeAfterTest(PageServer.start(ClientMatrixTest.HOST));
        cluster = ClientMatrixTest.startCluster(stage, List.of(),
                settings + "data_channel_messaging = true\ndefault_simulcast_request_rid = r1\n");
        Engine.Running chromium = BROWSER.start(stage, "starling-phone", pages);
        Engine.Running sdk = Engine.NATIVE.start(stage, "starling-phone", pages);
        Consumer<ObjectNode> receives = connect -> {
            Scenario.authResponse(connect).put("rtp_packet_loss_simulator_outgoing", lossPercent);
            connect.putArray("data_channels").addObject().put("label", "#numbers").put("direction", "sendrecv");
        };
        Consumer<ObjectNode> sendOnly = connect -> connect.put("role", "sendonly");
        Consumer<ObjectNode> videoOnly = sendOnly.andThen(connect -> connect.put("audio", false));

        join("chromium", chromium, "VP8", "L1T3", SMALL, receives);
        // A native SDK gets a scalability mode only this way.
        join("sdk", sdk, "VP9", "L1T1", SMALL, receives.andThen(Scenario.encodings("simulcast", 1))
                .andThen(connect -> connect.withObject("/metadata/simulcast_encodings/0").put("scalabilityMode",
                        "L1T3")));
        join("vp9", chromium, "VP9", "L1T3", SMALL, videoOnly);
        join("vp9-svc", chromium, "VP9", "L2T3_KEY", LARGE, videoOnly);
        join("av1-svc", chromium, "AV1", "L2T3", LARGE, videoOnly);
        join("h264", chromium, "H264", "L1T1", SMALL, videoOnly);
        simulcast = join("simulcast", chromium, "VP8", "L1T3", LARGE,
                videoOnly.andThen(Scenario.encodings("simulcast", 2, 1)));
        muted = join("muted", chromium, "VP8", "L1T1", SMALL, sendOnly);
        awaitMedia();
    }

    private MatrixClient join(String name, Engine.Running process, String codec, String mode, Video video,
            Consumer<ObjectNode> options) {
        ObjectNode connect = Driver.parameters().put("role", "sendrecv").put("channel_id", "codecs")
                .put("client_id", name).put("data_channel_signaling", true).put("ignore_disconnect_websocket", true);
        connect.putObject("video").put("codec_type", codec);
        Scenario.authResponse(connect).put("starling_scalability_mode", mode);
        options.accept(connect);
        MatrixClient client = MatrixClient.join(process, cluster.signalingUrl(1), connect, video);
        clients.add(client);
        return client;
    }

    /** A request for an encoding makes the owner send a checkpoint. */
    private void checkpoint() throws Exception {
        awaitStandbys();
        for (MatrixClient receiver : receivers()) {
            api("Sora_20251217.RequestSimulcastRid", "receiver_connection_id", receiver.id(), "rid", "r1");
        }
    }

    /** Returns the dead node. */
    private NodeProcess crash(String event) throws Exception {
        awaitStandbys();
        NodeProcess dead = owner();
        watch(event, CRASH_PAUSE_MILLIS, () -> leave(dead.address().host(), () -> {
            dead.kill();
            return null;
        }));
        return dead;
    }

    private Void leave(String host, Callable<?> cause) throws Exception {
        cause.call();
        clients.forEach(client -> client.awaitOtherNodeThan(host));
        return null;
    }

    private void promote(String event, Callable<?> move) throws Exception {
        awaitStandbys();
        String former = owner().address().host();
        for (Reception each : watch(event, PROMOTION_PAUSE_MILLIS, () -> leave(former, move))) {
            String where = event + " at " + each.receiver().name() + ": ";
            int offers = each.after().path("offers").asInt() - each.before().path("offers").asInt();
            expect(each.before().get("ufrag").equals(each.after().get("ufrag")), where + "ICE restart");
            expect(offers <= 1, where + offers + " offers, but only the next standby needs one");
            expect(each.after().path("messageBreaks").asInt() == 0, where + "messages are lost or out of order");
        }
    }

    /** Causes the event, and notes the problems of each receiver until some quiet seconds after it. */
    private List<Reception> watch(String event, long maxPauseMillis, Callable<?> cause) throws Exception {
        boolean wasMuted = isMuted;
        Map<MatrixClient, JsonNode> before = reports();
        Map<MatrixClient, JsonNode> nodeBefore = nodeStatistics();
        cause.call();
        muted.reportAfter(Duration.ofSeconds(3));
        Map<MatrixClient, JsonNode> resumed = reports();
        muted.reportAfter(QUIET);
        Map<MatrixClient, JsonNode> after = reports();
        Map<MatrixClient, JsonNode> nodeAfter = nodeStatistics();

        System.out.println("after " + event + ":");
        List<Reception> receptions = receivers().stream().map(receiver -> new Reception(receiver,
                lossy, before.get(receiver), resumed.get(receiver), after.get(receiver)))
                .toList();
        for (Reception each : receptions) {
            MatrixClient receiver = each.receiver();
            String where = event + " at " + receiver.name() + ": ";
            expect(each.before().get("ssrcs").equals(each.after().get("ssrcs")), where + "new SSRCs");
            expect(each.after().path("messages").asInt() > each.resumed().path("messages").asInt(),
                    where + "no messages");
            for (MatrixClient sender : sendersOf(receiver)) {
                for (String kind : sender.kinds()) {
                    if (sender.equals(muted) && isMuted) {
                        expect(!each.decodes(sender, kind), where + "gets muted " + kind);
                    } else {
                        each.problems(sender, kind, sender.equals(muted) && wasMuted ? Long.MAX_VALUE : maxPauseMillis)
                                .forEach(problem -> problems.add(event + ": " + problem));
                    }
                }
            }
            expect(!lossy || sendersOf(receiver).stream().anyMatch(each::getsRtx), where + "no RTX");
            judgeAtNode(where, each, nodeBefore.get(receiver), nodeAfter.get(receiver));
        }
        // A receiver with audio NACK gets RED only while it has bandwidth to spare.
        expect(!lossy || nodeAfter.values().stream()
                .anyMatch(node -> node.at("/audio_repair/downlink_red_depth").asInt() > 0),
                event + ": no RED");
        return receptions;
    }

    /** The node must not take the jump for loss or congestion. */
    private void judgeAtNode(String where, Reception reception, JsonNode before, JsonNode after) {
        long estimate = after.at("/downlink/estimate_kbps").asLong();
        long lost = after.at("/audio_repair/total_downlink_lost").asLong()
                - before.at("/audio_repair/total_downlink_lost").asLong();
        int level = reception.after().path("worstNetwork").asInt();
        String figures = where + "estimate from " + before.at("/downlink/estimate_kbps") + " to " + estimate
                + " kbps, wanted " + after.at("/downlink/wanted_kbps") + ", " + lost + " audio packets lost, RED depth "
                + after.at("/audio_repair/downlink_red_depth") + ", unstable_level "
                + after.at("/network_status/unstable_level") + ", at worst " + level;
        System.out.println(figures);
        expect(2 * estimate > Math.min(before.at("/downlink/estimate_kbps").asLong(),
                after.at("/downlink/wanted_kbps").asLong()), "the estimate collapses: " + figures);
        expect(lost < Reception.MAX_LOST_PACKETS, "the node counts the jump as loss: " + figures);
        expect(level <= (lossy ? 2 : 0), "network.status blames the client: " + figures);
        if (lossy) {
            expect(after.at("/network_status/unstable_level").asInt() > 0, "the node misses the loss: " + figures);
        }
    }

    private void expect(boolean holds, String problem) {
        if (!holds) {
            problems.add(problem);
        }
    }

    private Void setMuted(boolean on) throws Exception {
        for (String kind : muted.kinds()) {
            api(on ? "Starling_20261226.Mute" : "Starling_20261226.Unmute", "client_id", muted.name(), "kind", kind);
        }
        isMuted = on;
        // The receivers play what they have buffered.
        muted.reportAfter(Duration.ofSeconds(1));
        return null;
    }

    private void awaitMedia() {
        for (MatrixClient receiver : receivers()) {
            for (MatrixClient sender : sendersOf(receiver)) {
                receiver.await("the video of " + sender,
                        report -> report.at("/received/" + sender.id() + "/frames").asInt() > 0);
            }
        }
    }

    private void awaitStandbys() throws Exception {
        owner().await("get standbys for its clients",
                () -> nodes().stream().mapToDouble(StandbyCodecsTest::standbys).sum() == clients.size());
    }

    private static double standbys(NodeProcess node) {
        return MovingCall.standbys(node.address().apiUrl());
    }

    private List<NodeProcess> nodes() {
        return IntStream.rangeClosed(1, NODES).mapToObj(cluster::node).filter(NodeProcess::isRunning).toList();
    }

    private NodeProcess owner() {
        return nodeOf(clients.get(0));
    }

    private NodeProcess nodeOf(MatrixClient client) {
        return cluster.node(Integer.parseInt(client.node().substring(ClientMatrixTest.HOST.length())));
    }

    private List<MatrixClient> receivers() {
        return clients.stream().filter(client -> !client.role().equals("sendonly")).toList();
    }

    private List<MatrixClient> sendersOf(MatrixClient receiver) {
        boolean lacksH264 = receiver.process().engine() == Engine.NATIVE && System.getenv("OPENH264") == null;
        return clients.stream().filter(receiver::receivesFrom)
                .filter(sender -> !(lacksH264 && sender.name().equals("h264"))).toList();
    }

    private Map<MatrixClient, JsonNode> reports() {
        Map<MatrixClient, JsonNode> reports = new LinkedHashMap<>();
        receivers().forEach(receiver -> reports.put(receiver, receiver.detailedReport()));
        return reports;
    }

    private Map<MatrixClient, JsonNode> nodeStatistics() throws Exception {
        Map<MatrixClient, JsonNode> statistics = new LinkedHashMap<>();
        for (MatrixClient receiver : receivers()) {
            statistics.put(receiver, nodeOf(receiver).operation("Sora_20170529.GetStatsConnection",
                    Driver.parameters().put("channel_id", "codecs").put("connection_id", receiver.id()).toString()));
        }
        return statistics;
    }

    /** @param parameters pairs of name and value */
    private JsonNode api(String target, String... parameters) throws Exception {
        ObjectNode body = Driver.parameters().put("channel_id", "codecs");
        for (int i = 0; i < parameters.length; i += 2) {
            body.put(parameters[i], parameters[i + 1]);
        }
        return owner().operation(target, body.toString());
    }
}
