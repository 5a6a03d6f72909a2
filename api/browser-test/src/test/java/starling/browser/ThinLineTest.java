package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Viewers whose line carries less than others would like to send them: they get less, and no still picture. */
@Tag("trial")
@Tag("media")
@Isolated("judges how well pictures move")
@ExtendWith(Stage.Extension.class)
class ThinLineTest {
    /** Chromium opens the larger pictures one after the other, as it learns what its own line carries. */
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** One to three seconds to a smaller picture, two to five to a larger one, on two busy cores. */
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(15);
    /** After a change of the line; then it goes on as if nothing had been. */
    private static final int SETTLING_SECONDS = 5;

    private static final int WIDE_KBPS = 3_000;
    private static final int THIN_KBPS = 900;
    private static final int CALL_KBPS = 400;
    private static final int[] CHANGING_KBPS = {WIDE_KBPS, THIN_KBPS, CALL_KBPS, 1_500};

    private static final double SOUND_LOST = 0.01;
    private static final int FRAMES_PER_SECOND = 15;
    private static final int STILL_SECONDS = 3;

    @Test
    void shouldShowTheLargestPictureThatTheLineCarries(Stage stage) throws IOException {
        LossyRelay relay = line(stage, WIDE_KBPS);
        String channel = stage.channel();
        Participant viewer = watch(stage, channel, relay);
        Participant sender = send(stage, channel);
        viewer.untilShows(sender, 960, 540, LIMIT);
        JsonNode before = viewer.report();
        int madeBefore = sender.report().get("made").intValue();

        relay.carry(LossyRelay.Direction.DOWN, THIN_KBPS);
        long thin = System.nanoTime();
        viewer.until("!shows(r, '" + sender.connectionId() + "', 960, 540)", CHANGE_LIMIT);
        long smaller = System.nanoTime();
        assertGoesOn(viewer, sender, SETTLING_SECONDS, 2 / 3.0);
        relay.carry(LossyRelay.Direction.DOWN, WIDE_KBPS);
        long wide = System.nanoTime();
        JsonNode after = viewer.untilShows(sender, 960, 540, CHANGE_LIMIT);
        long larger = System.nanoTime();

        int made = sender.report().get("made").intValue() - madeBefore;
        double missed = made - growth(before, after, sender, "video", "framesDecoded");
        System.out.printf("smaller after %d ms, larger after %d ms, %.0f of %d frames missed%n",
                (smaller - thin) / 1_000_000, (larger - wide) / 1_000_000, missed, made);
        assertTrue(missed <= STILL_SECONDS * FRAMES_PER_SECOND, () -> missed + " of " + made + " frames missed");
    }

    /** There is but one picture for all, and who sees it alone tells what it may take. The two share the bit rate: 700 kbit/s for the one. */
    @Test
    void shouldTalkOnALineThinnerThanThePicture(Stage stage) throws IOException {
        LossyRelay relay = line(stage, CALL_KBPS);
        String channel = stage.channel();
        String url = stage.cluster().signalingUrl(1);
        Participant one = stage.participant()
                .join(Participant.options("sendrecv", channel, url).codec("VP8").bitRate(1_400).grain(640, 360, 20));
        Participant other = stage.participant()
                .join(Participant.options("sendrecv", channel, url).codec("VP8").bitRate(600).turn(relay.addresses()));
        other.untilHears(one, LIMIT);

        other.watch(SETTLING_SECONDS).join();
        assertGoesOn(other, one, 10, 1 / 2.0);
    }

    /** A line that changes four times a minute: {@code -Dthin.minutes=5}. */
    @Test
    @EnabledIfSystemProperty(named = "thin.minutes", matches = "\\d+")
    void shouldGoOnHoweverTheLineChanges(Stage stage) throws IOException {
        LossyRelay relay = line(stage, WIDE_KBPS);
        String channel = stage.channel();
        Participant viewer = watch(stage, channel, relay);
        Participant sender = send(stage, channel);

        for (int i = 0; i < CHANGING_KBPS.length * Integer.getInteger("thin.minutes"); i++) {
            int kbps = CHANGING_KBPS[i % CHANGING_KBPS.length];
            relay.carry(LossyRelay.Direction.DOWN, kbps);
            System.out.print(kbps + " kbit/s: ");
            viewer.watch(SETTLING_SECONDS).join();
            assertGoesOn(viewer, sender, 10, 2 / 3.0);
        }
    }

    private static LossyRelay line(Stage stage, int kbps) throws IOException {
        LossyRelay relay = stage.closeAfterTest(new LossyRelay(stage.cluster().mediaAddresses(),
                new LossyRelay.Impairment(LossyRelay.Direction.DOWN, 0, 0), 1));
        relay.carry(LossyRelay.Direction.DOWN, kbps);
        return relay;
    }

    private static Participant watch(Stage stage, String channel, LossyRelay relay) {
        return stage.participant().join(Participant.options("recvonly", channel, stage.cluster().signalingUrl(1))
                .rid("r2").turn(relay.addresses()));
    }

    /** Sends a largest picture that takes more than the thin line has. */
    private static Participant send(Stage stage, String channel) {
        Participant sender = stage.participant()
                .join(Participant.options("sendonly", channel, stage.cluster().signalingUrl(1)).codec("VP8")
                        .bitRate(2_000).grain(960, 540, FRAMES_PER_SECOND).simulcast());
        sender.until("r.outbound.some((s) => s.rid === 'r2' && s.targetBitrate > " + 1_000 * THIN_KBPS + ")", LIMIT);
        return sender;
    }

    /** @param shown which part of the pictures that the sender's camera makes meanwhile the viewer has to see: fewer on a busy machine */
    private static void assertGoesOn(Participant viewer, Participant sender, int seconds, double shown) {
        JsonNode first = viewer.report();
        int madeBefore = sender.report().get("made").intValue();
        List<JsonNode> reports = viewer.watch(seconds + 1).join();
        int made = sender.report().get("made").intValue() - madeBefore;
        JsonNode last = viewer.report();
        double frames = growth(first, last, sender, "video", "framesDecoded");
        double kbps = growth(first, last, sender, "video", "bytesReceived") / 125 / seconds;
        double lost = growth(first, last, sender, "audio", "packetsLost");
        double received = growth(first, last, sender, "audio", "packetsReceived");
        List<Integer> widths = reports.stream()
                .map(report -> Participant.inbound(report, sender, "video").path("frameWidth").intValue()).toList();
        String figures = String.format(
                "%.0f of %d frames, %.0f kbit/s, %s wide; sound: %.0f packets lost, %.0f came",
                frames, made, kbps, widths, lost, received);
        System.out.println(figures);
        assertAll(
                () -> assertTrue(frames >= shown * made, figures),
                () -> assertTrue(lost <= SOUND_LOST * (lost + received), figures));
    }

    private static double growth(JsonNode before, JsonNode after, Participant sender, String kind, String counter) {
        return Participant.inbound(after, sender, kind).path(counter).doubleValue()
                - Participant.inbound(before, sender, kind).path(counter).doubleValue();
    }
}
