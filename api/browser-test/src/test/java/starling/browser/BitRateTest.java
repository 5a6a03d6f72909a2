package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("trial")
@Tag("media")
@Isolated("judges how well pictures move")
@ExtendWith(Stage.Extension.class)
class BitRateTest {
    private static final Duration RISE = Duration.ofSeconds(20);
    /** A second is shorter than a key frame needs to even out. */
    private static final int SECONDS_OF_A_MEAN = 5;
    /** In four seconds. */
    private static final int FIRST_FRAMES = 60;

    @Test
    void shouldReachTheBitRatesAskedForAndNoMore(Stage stage) {
        // A picture that the encoder can squeeze into what it may spend: one too rich makes any encoder overshoot.
        Participant low = send(stage, 300, 240, 136);
        Participant high = send(stage, 1_000, 480, 272);
        CompletableFuture<List<JsonNode>> ofLow = watch(low);
        CompletableFuture<List<JsonNode>> ofHigh = watch(high);

        assertAll(() -> assertBitRate(low, ofLow.join(), 150, 300),
                () -> assertBitRate(high, ofHigh.join(), 800, 1_000));
    }

    /** Chromium by itself begins with 300 kbit/s and a picture of 640 at most, and some senders keep it. */
    @Test
    void shouldSendTheWholePictureFromTheBeginning(Stage stage) {
        String channel = stage.channel();
        stage.participant().join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1)));
        Participant sender = stage.participant();
        sender.join(Participant.options("sendrecv", channel, stage.cluster().signalingUrl(1)).codec("VP8")
                .bitRate(1_500).camera(960, 540, 15));

        JsonNode whole = sender.until("r.outbound.some((s) => s.frameWidth === 960)", RISE);

        int frames = Participant.outbound(whole, "video").path("framesSent").intValue();
        System.out.println("frames until the whole picture was sent: " + frames);
        assertTrue(frames <= FIRST_FRAMES, () -> "after " + frames + " frames");
    }

    private static Participant send(Stage stage, int askedKbps, int width, int height) {
        Participant sender = stage.participant();
        Participant receiver = stage.participant();
        String channel = stage.channel();
        receiver.join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1)));
        return sender.join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec("VP8")
                .bitRate(askedKbps).noise(width, height, 20));
    }

    private static CompletableFuture<List<JsonNode>> watch(Participant sender) {
        return sender.watch((int) RISE.toSeconds() + SECONDS_OF_A_MEAN + 1);
    }

    /** Judges the cap over all the time: what a busy sender could not send in one second it sends in the next. */
    private static void assertBitRate(Participant sender, List<JsonNode> reports, int reached, int limit) {
        List<Double> kbps = means(reports);
        double mean = mean(reports);
        System.out.println(limit + " kbit/s: " + mean + ", " + kbps + "\n"
                + Participant.outbound(reports.get(reports.size() - 1), "video"));
        double highest = kbps.stream().mapToDouble(Double::doubleValue).max().orElseThrow();
        assertTrue(mean <= limit, () -> "at most " + limit + ": " + mean + ", " + kbps);
        assertTrue(highest >= reached, () -> "reaches " + reached + ": " + kbps);
        sender.until("target(r) >= " + reached, RISE);
    }

    /** The video bit rate sent, RTP headers included, from the first report to the last. */
    static double mean(List<JsonNode> reports) {
        return kbps(reports.get(0), reports.get(reports.size() - 1));
    }

    /** Over every five seconds. */
    private static List<Double> means(List<JsonNode> reports) {
        List<Double> means = new ArrayList<>();
        for (int i = SECONDS_OF_A_MEAN; i < reports.size(); i++) {
            means.add(kbps(reports.get(i - SECONDS_OF_A_MEAN), reports.get(i)));
        }
        return means;
    }

    private static double kbps(JsonNode first, JsonNode last) {
        JsonNode from = Participant.outbound(first, "video");
        JsonNode to = Participant.outbound(last, "video");
        double bits = 8 * (bytes(to) - bytes(from));
        return bits / (to.get("timestamp").doubleValue() - from.get("timestamp").doubleValue());
    }

    private static double bytes(JsonNode stream) {
        return stream.get("bytesSent").doubleValue() + stream.get("headerBytesSent").doubleValue();
    }
}
