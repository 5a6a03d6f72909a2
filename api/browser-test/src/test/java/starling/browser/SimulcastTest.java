package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chromium with simulcast, and those who watch it, each on another node: whichever is asked serves. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class SimulcastTest {
    /** Chromium opens the larger pictures one after the other, as it learns what the line carries. */
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final long STILL_MILLIS = 2_000;
    private static final double LOSS = 0.02;
    private static final long SEED = 20_261_219;
    private static final String RPC = "2025.2.0/RequestSimulcastRid";
    private static final String CALLER = "{\"allowed\":true,\"data_channel_signaling\":true,\"rpc_methods\":[\"" + RPC
            + "\"]%s}";

    private static Participant.Join send(Stage stage, String channel, int node) {
        return Participant.options("sendonly", channel, stage.spread().signalingUrl(node)).codec("VP8").bitRate(1_500)
                .camera(960, 540, 15).simulcast();
    }

    private static Participant.Join receive(Stage stage, String channel, int node) {
        return Participant.options("recvonly", channel, stage.spread().signalingUrl(node));
    }

    /** And the largest to who asks for none. */
    @Test
    @Tag("trial")
    @Tag("media")
    void shouldShowEachReceiverTheSizeItAsksFor(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant small = stage.participant().join(receive(stage, channel, 1).rid("r0"));
        Participant medium = stage.participant().join(receive(stage, channel, 2).rid("r1"));
        Participant large = stage.participant()
                .join(receive(stage, channel, 3).authMetadata(String.format(CALLER, "")));
        Participant sender = stage.participant().join(send(stage, channel, 1));

        large.untilShows(sender, 960, 540, LIMIT);
        medium.untilShows(sender, 480, 270, LIMIT);
        small.untilShows(sender, 240, 135, LIMIT);

        JsonNode answer = large.call(RPC, Driver.parameters().put("rid", "r0"));
        assertEquals("r0", answer.at("/result/rid").textValue(), answer.toString());
        large.untilShows(sender, 240, 135, LIMIT);
        untilTold(large, sender, "r0");
        request(stage, large, channel, "auto");
        large.untilShows(sender, 960, 540, LIMIT); // perhaps in steps, and the line is not asked again at once
        untilTold(large, sender, "r2");

        request(stage, medium, channel, "none");
        large.untilSees(sender, large.frames(sender) + 15, LIMIT);
        long before = medium.frames(sender);
        large.untilSees(sender, large.frames(sender) + 15, LIMIT);
        assertEquals(before, medium.frames(sender), "frames of no video");
        request(stage, medium, channel, "r1");
        medium.untilSees(sender, (int) before + 15, LIMIT);
        small.untilShows(sender, 240, 135, LIMIT);
    }

    private static void request(Stage stage, Participant receiver, String channel, String rid) throws Exception {
        stage.spread().nodeOf(receiver.served()).operation("Sora_20251217.RequestSimulcastRid", Driver.parameters()
                .put("channel_id", channel).put("receiver_connection_id", receiver.connectionId()).put("rid", rid)
                .toString());
    }

    /** Waits until the receiver was told that it gets what it asked for, and of every step on the way there. */
    private static void untilTold(Participant receiver, Participant sender, String rid) {
        String condition = """
                ((steps) => steps.at(-1)?.request_rid === '%2$s' && steps.at(-1).current_rid === '%2$s'
                  && steps.every((step, i) => i === 0 || step.previous_rid === steps[i - 1].current_rid))(
                  r.notifications.filter((n) => n.event_type === 'simulcast.switched' && n.sender_connection_id === '%1$s'))
                """;
        receiver.untilHeard(condition.formatted(sender.connectionId(), rid), LIMIT);
    }

    /** Whether and how a client sends with simulcast, and what it may see, is the application's to say. */
    @Test
    void shouldSendAndShowWhatTheBackendSays(Stage stage) {
        String channel = stage.channel();
        String encodings = "[{\"rid\":\"r0\",\"scaleResolutionDownBy\":6,\"scalabilityMode\":\"L1T1\"},"
                + "{\"rid\":\"r1\",\"scaleResolutionDownBy\":3,\"maxFramerate\":10,\"scalabilityMode\":\"L1T1\"},"
                + "{\"rid\":\"r2\",\"active\":false}]";
        Participant sender = stage.participant()
                .join(Participant.options("sendonly", channel, stage.spread().signalingUrl(1)).codec("VP8")
                        .camera(960, 540, 15).authMetadata(
                                "{\"allowed\":true,\"simulcast\":true,\"simulcast_encodings\":" + encodings + "}"));
        Participant receiver = stage.participant().join(receive(stage, channel, 2).rid("r0").authMetadata(
                String.format(CALLER, ",\"simulcast_request_rid\":\"r1\",\"simulcast_rpc_rids\":[\"r0\",\"r1\"]")));

        assertEquals(encodings, sender.untilHeard("r.offers.length === 1", LIMIT).at("/offers/0/encodings").toString());
        receiver.untilShows(sender, 320, 180, LIMIT);
        assertTrue(receiver.call(RPC, Driver.parameters().put("rid", "r2")).has("error"));
        assertEquals("r0", receiver.call(RPC, Driver.parameters().put("rid", "r0")).at("/result/rid").textValue());
        receiver.untilShows(sender, 160, 90, LIMIT);
        assertTrue(sender.until("!sends(r, 'r2')", LIMIT).path("outbound").size() > 1);
    }

    @Test
    @Tag("trial")
    @Tag("media")
    void shouldTakeOlderSdksAsSenders(Stage stage) {
        String channel = stage.channel();
        List<Participant> senders = List.of(
                stage.participant().join(send(stage, channel, 1).sdk(PageServer.OLD_SDK)),
                stage.participant().join(send(stage, channel, 2).sdk(PageServer.SDK_OF_2024)));

        Participant receiver = stage.participant().join(receive(stage, channel, 3).rid("r1"));

        for (Participant sender : senders) {
            receiver.untilShows(sender, 480, 270, LIMIT);
            sender.until("sends(r, 'r0') && sends(r, 'r1')", LIMIT);
        }
    }

    /** {@code bit_rate} is what all who send in a channel may use together. */
    @Test
    @Tag("trial")
    @Tag("media")
    void shouldShareTheBitRateAmongThoseWhoAreThere(Stage stage) {
        int kbps = 800;
        Participant.Join join = Participant.options("sendonly", stage.channel(), stage.spread().signalingUrl(1))
                .codec("VP8")
                .bitRate(kbps).noise(480, 272, 20);
        Participant stays = stage.participant().join(join);
        stays.until("target(r) > " + kbps / 2, LIMIT);

        Participant goes = stage.participant().join(join);
        stays.until("target(r) <= " + kbps / 2, LIMIT);
        goes.until("target(r) <= " + kbps / 2, LIMIT);
        CompletableFuture<List<JsonNode>> one = stays.watch(11);
        CompletableFuture<List<JsonNode>> other = goes.watch(11);
        double sum = BitRateTest.mean(one.join()) + BitRateTest.mean(other.join());
        System.out.printf("two who share %d kbit/s send %.0f%n", kbps, sum);
        assertTrue(sum <= kbps, () -> "sent by both: " + sum);

        goes.leave();
        stays.until("target(r) > " + kbps / 2, LIMIT);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldChooseOnTheDevtoolsPage(Stage stage) {
        String query = "?connect=1&audio=false&size=960x540&fps=15&codec=VP8&bitrate=1500&channel=" + stage.channel();
        Page sender = stage
                .page(stage.spread().node(1).address().devtoolsUrl() + query + "&role=sendonly&simulcast=true");
        NodeAddress node = stage.spread().node(2).address();
        Page viewer = stage.page(node.devtoolsUrl() + query + "&role=recvonly&simulcastRequestRid=r2&api="
                + node.apiUrl());

        until(sender, "/r0 240.135.*r1 480.270.*r2 960.540/s.test(document.querySelector('#own .facts')?.textContent)");
        until(viewer, "/^r2 .* 960.540/.test(document.querySelector('[data-connection-id] .facts')?.textContent)");
        viewer.call("""
                () => {
                  const choice = document.querySelector('[data-connection-id] select');
                  choice.value = 'r0';
                  choice.dispatchEvent(new Event('change', { bubbles: true }));
                }""");
        until(viewer,
                "/^r0 .* 240.135.*as requested$/.test(document.querySelector('[data-connection-id] .facts')?.textContent)");
        until(viewer, "document.querySelector('#line-estimate').textContent > 0");
    }

    private static void until(Page page, String condition) {
        TwoPeopleTest.until(page, condition, LIMIT);
    }

    /** A change every second on a bad line, for minutes: {@code -Dsimulcast.minutes=2}. */
    @ParameterizedTest
    @ValueSource(strings = {"VP8", "VP9", "H264", "AV1"})
    @EnabledIfSystemProperty(named = "simulcast.minutes", matches = "\\d+")
    void shouldNeverStandStillHoweverOftenTheSizeChanges(String codec, Stage stage) throws Exception {
        LossyRelay relay = stage.closeAfterTest(new LossyRelay(stage.spread().mediaAddresses(),
                new LossyRelay.Impairment(LossyRelay.Direction.DOWN, LOSS, 0), SEED));
        String channel = stage.channel();
        Participant sender = stage.participant().join(send(stage, channel, 1).codec(codec));
        Participant receiver = stage.participant().join(
                receive(stage, channel, 2).rid("r2").authMetadata(String.format(CALLER, "")).turn(relay.addresses()));
        receiver.untilShows(sender, 960, 540, LIMIT);

        Duration length = Duration.ofMinutes(Integer.getInteger("simulcast.minutes"));
        JsonNode seen = receiver.change(sender, RPC, length).join();

        System.out.println(codec + ", seed " + SEED + ": " + seen);
        assertTrue(seen.path("stillMilliseconds").doubleValue() < STILL_MILLIS, seen.toString());
        assertTrue(seen.path("sizes").size() >= 3, seen.toString());
        assertTrue(seen.path("frames").intValue() > 10 * length.toSeconds(), seen.toString());
    }
}
