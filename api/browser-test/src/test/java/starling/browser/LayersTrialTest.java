package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what {@code docs/choice.md} says about layers. {@code -Dlayers.only=REGEX} picks senders. */
@Tag("trial")
@Tag("media")
@Isolated("judges how well pictures move")
@ExtendWith(Stage.Extension.class)
class LayersTrialTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int WEAK_KBPS = 400;
    private static final int SECONDS = Integer.getInteger("layers.seconds", 15);
    /** Six seconds of the full rate: by then the sender has found its bandwidth. */
    private static final int WARM_UP_BYTES = 430_000;
    private static final int MAX_FROZEN_SECONDS = 3;
    private static final int SWITCHES = 100;
    private static final int[] FRAME_RATES = {8, 15, 30, 15, 8, 30};

    /** The counters of one stream at one viewer, from a moment on. */
    private record Watch(Participant viewer, Participant sender, JsonNode before) {
        Watch(Participant viewer, Participant sender) {
            this(viewer, sender, viewer.report());
        }

        double growth(JsonNode after, String counter) {
            return Participant.inbound(after, sender, "video").path(counter).doubleValue()
                    - Participant.inbound(before, sender, "video").path(counter).doubleValue();
        }

        double framesPerSecond(JsonNode after) {
            return 1_000 * growth(after, "framesDecoded")
                    / (after.get("now").doubleValue() - before.get("now").doubleValue());
        }
    }

    private static Participant.Join sending(Stage stage, String channel, String codecAndMode) {
        String[] words = codecAndMode.split(" ", -1);
        String mode = words[0].equals("H264") // the node offers it no mode on Linux
                ? "\"simulcast\":true,\"simulcast_encodings\":[{\"rid\":\"r0\",\"active\":true,\"scaleResolutionDownBy\":1,"
                        + "\"scalabilityMode\":\"" + words[1]
                        + "\"},{\"rid\":\"r1\",\"active\":false,\"scaleResolutionDownBy\":1}]"
                : "\"starling_scalability_mode\":\"" + words[1] + "\"";
        return Participant.options("sendonly", channel, stage.spread().signalingUrl(1)).codec(words[0])
                .authMetadata("{\"allowed\":true," + mode + "}");
    }

    private static Participant.Join receiving(Stage stage, String channel) {
        return Participant.options("recvonly", channel, stage.spread().signalingUrl(1));
    }

    private static boolean isPicked(String sender) {
        return sender.matches(System.getProperty("layers.only", ".*"));
    }

    private static String row(String format, Object... values) {
        String row = String.format(Locale.ROOT, format, values);
        System.out.println(row);
        return row;
    }

    /** The bandwidth of one of two viewers falls in the middle of the call. */
    @ParameterizedTest
    @ValueSource(strings = {"VP9 L1T1", "VP8 L1T3", "VP9 L1T3", "VP9 L3T3_KEY", "AV1 L1T3", "AV1 L3T3_KEY"})
    void shouldKeepAWeakViewerMoving(String video, Stage stage) throws Exception {
        assumeTrue(isPicked(video));
        LossyRelay relay = stage.closeAfterTest(new LossyRelay(stage.spread().mediaAddresses(),
                new LossyRelay.Impairment(LossyRelay.Direction.DOWN, 0, 0), 1));
        String channel = stage.channel();
        Participant good = stage.participant().join(receiving(stage, channel));
        Participant weak = stage.participant().join(receiving(stage, channel).turn(relay.addresses()));
        Participant sender = stage.participant().join(sending(stage, channel, video).bitRate(600).grain(640, 360, 30));
        weak.until("r.inbound.some((s) => s.kind === 'video' && s.bytesReceived > " + WARM_UP_BYTES + ")", LIMIT);
        weak.watchPauses();
        Watch atGood = new Watch(good, sender);
        Watch atWeak = new Watch(weak, sender);

        relay.carry(LossyRelay.Direction.DOWN, WEAK_KBPS);
        List<Integer> pauses = new ArrayList<>();
        for (int second = 0; second < SECONDS; second++) {
            weak.watch(2).join();
            pauses.add(weak.takePauses().get("video").intValue());
        }

        JsonNode weakReport = weak.report();
        JsonNode goodReport = good.report();
        int longest = pauses.stream().max(Integer::compare).orElseThrow();
        double keyFrames = atGood.growth(goodReport, "keyFramesDecoded");
        String row = row("| %s | %.0f kbit/s, %.1f fps, %d wide | %.1f fps, %d wide | %d ms | %.1f s | %.0f |", video,
                atGood.growth(goodReport, "bytesReceived") / 125 / SECONDS, atGood.framesPerSecond(goodReport),
                Participant.inbound(goodReport, sender, "video").path("frameWidth").intValue(),
                atWeak.framesPerSecond(weakReport),
                Participant.inbound(weakReport, sender, "video").path("frameWidth").intValue(), longest,
                atWeak.growth(weakReport, "totalFreezesDuration"), keyFrames) + " longest pause of each second: "
                + pauses;
        if (!video.endsWith("L1T1")) {
            // docs/choice.md states this limit: the base layer alone fills the downlink, and has a quarter of the frames.
            boolean knownLimit = video.equals("VP9 L1T3") || video.equals("AV1 L1T3");
            double leastRate = knownLimit ? Math.min(7, atGood.framesPerSecond(goodReport) / 4.2) : 7;
            assertAll(() -> assertTrue(longest <= (knownLimit ? 900 : 500), row),
                    () -> assertTrue(atWeak.framesPerSecond(weakReport) >= leastRate, row),
                    () -> assertEquals(0, keyFrames, row));
        }
    }

    private static void choose(Stage stage, String channel, Participant viewer, String others) throws Exception {
        stage.spread().node(1).operation("Starling_20261226.Choose",
                "{\"channel_id\":\"" + channel + "\",\"connection_id\":\"" + viewer.connectionId() + "\",\"others\":{"
                        + others + "}}");
    }

    @Test
    void shouldSwitchTemporalLayersUnnoticed(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant viewer = stage.participant().join(receiving(stage, channel));
        List<String> videos = List.of("VP8 L1T3", "VP9 L1T3", "AV1 L1T3", "H264 L1T3").stream()
                .filter(LayersTrialTest::isPicked).toList();
        List<Participant> senders = videos.stream().map(video -> stage.participant()
                .join(sending(stage, channel, video).audio(false).bitRate(800).board(160, 96, 30))).toList();
        senders.forEach(sender -> viewer.untilSees(sender, 90, LIMIT));
        List<Watch> watches = senders.stream().map(sender -> new Watch(viewer, sender)).toList();

        for (int i = 0; i < SWITCHES; i++) {
            int frameRate = FRAME_RATES[i % FRAME_RATES.length];
            choose(stage, channel, viewer, "\"max_frame_rate\":" + frameRate);
            viewer.untilSees(senders.get(0), viewer.frames(senders.get(0)) + frameRate / 3, LIMIT);
        }

        JsonNode after = viewer.report();
        List<Executable> checks = new ArrayList<>();
        for (int i = 0; i < videos.size(); i++) {
            Watch watch = watches.get(i);
            List<Double> counters = List.of(watch.growth(after, "keyFramesDecoded"), watch.growth(after, "pliCount"),
                    watch.growth(after, "freezeCount"));
            String row = row("| %s | %.1f fps | %.0f | %.0f | %.0f |", videos.get(i), watch.framesPerSecond(after),
                    counters.get(0),
                    counters.get(1), counters.get(2));
            checks.add(() -> assertEquals(List.of(0.0, 0.0, 0.0), counters, row));
            checks.add(() -> assertTrue(watch.framesPerSecond(after) < 22, row));
        }
        assertAll(checks);
    }

    /** All codecs at once; the viewer asks for another size and frame rate every second. */
    @ParameterizedTest
    @EnumSource(Browser.Kind.class)
    void shouldNeverStayFrozenWithLossAndReordering(Browser.Kind kind, Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        LossyRelay relay = stage.closeAfterTest(new LossyRelay(stage.spread().mediaAddresses(),
                LossyRelay.Impairment.bothWays(0.05, 1, 20_000_000).withJitter(20_000_000), 58));
        relay.loseNoMore();
        String channel = stage.channel();
        Participant viewer = (kind == Browser.Kind.CHROMIUM
                ? stage.participant()
                : stage.participant(stage.launch(kind, "layers")))
                .join(receiving(stage, channel).turn(relay.addresses()));
        List<String> videos = List.of("VP8 L1T3", "VP9 L2T3", "VP9 L2T3_KEY", "AV1 L2T3_KEY").stream()
                .filter(LayersTrialTest::isPicked)
                .toList();
        List<Participant> senders = videos.stream().map(video -> stage.participant()
                .join(sending(stage, channel, video).audio(false).bitRate(2_000).camera(480, 270, 15)
                        .turn(relay.addresses())))
                .toList();
        senders.forEach(sender -> viewer.untilSees(sender, 30, LIMIT));
        List<Watch> watches = senders.stream().map(sender -> new Watch(viewer, sender)).toList();

        relay.loseAgain();
        List<JsonNode> reports = new ArrayList<>();
        for (int second = 0; second < SECONDS; second++) {
            choose(stage, channel, viewer,
                    "\"rid\":\"r" + second / 2 % 2 + "\",\"max_frame_rate\":"
                            + FRAME_RATES[second % FRAME_RATES.length] / 2);
            reports.add(viewer.watch(2).join().get(1));
        }

        List<Executable> checks = new ArrayList<>();
        for (int i = 0; i < videos.size(); i++) {
            Watch watch = watches.get(i);
            int longest = 0;
            for (int second = 1, frozen = 0; second < SECONDS; second++) {
                boolean moves = watch.growth(reports.get(second), "framesDecoded") > watch
                        .growth(reports.get(second - 1), "framesDecoded");
                frozen = moves ? 0 : frozen + 1;
                longest = Math.max(longest, frozen);
            }
            JsonNode last = reports.get(SECONDS - 1);
            String row = row("| %s | %s | %.1f fps | %s | %d | %.0f |", kind, videos.get(i),
                    watch.framesPerSecond(last),
                    reports.stream()
                            .map(report -> Participant.inbound(report, watch.sender(), "video").path("frameWidth")
                                    .intValue())
                            .distinct().sorted().toList(),
                    longest, watch.growth(last, "pliCount"));
            boolean recovers = longest <= MAX_FROZEN_SECONDS;
            checks.add(() -> assertTrue(recovers, row));
        }
        assertAll(checks);
    }
}
