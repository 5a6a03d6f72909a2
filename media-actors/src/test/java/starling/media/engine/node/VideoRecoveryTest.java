package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.media.engine.ConnectionCounter;

/** A viewer's downlink collapses and recovers. It has an RTT of 40 ms and a queue of 400 ms. */
class VideoRecoveryTest {
    private static final int HEALTHY_KBPS = 5_000;
    private static final int MAX_FREEZE_MILLIS = 700;

    private final SimulatedNode node = new SimulatedNode();
    private final List<SimulatedViewer> viewers = new ArrayList<>();
    private final List<SimulatedEncoder> senders = new ArrayList<>();
    private SimulatedEncoder sender;
    private ThinLine downlink;
    private SimulatedDecoder viewer;
    private int now;

    VideoRecoveryTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void start(boolean simulcast, int audioKbps, int viewerCount) {
        int[] kbps = simulcast ? new int[]{150, 500, 1_200} : new int[]{700};
        senders.add(new SimulatedEncoder(node, audioKbps, simulcast, kbps));
        join(viewerCount);
        run(HEALTHY_KBPS, 4_000);
        sender.keyFrames = 0;
        viewer.probeBytes = 0;
    }

    private void join(int viewerCount) {
        for (int i = 0; i < viewerCount; i++) {
            viewers.add(new SimulatedViewer(node, senders, HEALTHY_KBPS));
        }
        sender = senders.get(0);
        downlink = viewers.get(0).downlink;
        viewer = viewers.get(0).decoders.get(0);
    }

    private void run(int kbps, int millis) {
        downlink.rate(kbps);
        for (int i = 0; i < millis; i++) {
            node.run(1);
            now++;
            senders.forEach(each -> each.onTime(now));
            viewers.forEach(each -> each.onTime(now));
        }
    }

    private static void assertWithin(int least, int most, int actual, String what) {
        assertTrue(actual >= least && actual <= most, what + ": " + actual + ", expected " + least + ".." + most);
    }

    private void assertFullRate(SimulatedDecoder at, int fromMillis) {
        assertWithin(sender.fullKbps() * 9 / 10, HEALTHY_KBPS, at.kbps(fromMillis, now), "kbit/s");
    }

    @ParameterizedTest
    @CsvSource({"false, 64, 100, 0", "true, 64, 100, 0", "true, 32, 100, 4000", "true, 64, 200, 0"})
    void shouldResumeAtOnceAfterADip(boolean simulcast, int audioKbps, int dipKbps, int bucketBytes) {
        start(simulcast, audioKbps, 1);
        downlink.bucket(bucketBytes);
        run(dipKbps, 10_000);
        int recovered = now;

        run(HEALTHY_KBPS, 8_000);

        assertWithin(0, MAX_FREEZE_MILLIS, viewer.longestFreezeMillis(recovered, now), "freeze, ms");
        assertFullRate(viewer, now - 1_000);
    }

    @ParameterizedTest
    @CsvSource({"false, 64, 100", "true, 32, 70"})
    void shouldLeaveACollapsedDownlinkToTheAudio(boolean simulcast, int audioKbps, int kbps) {
        start(simulcast, audioKbps, 1);
        run(kbps, 4_000);
        sender.keyFrames = 0;
        viewer.audioPackets = 0;

        run(kbps, 10_000);

        assertWithin(495, 520, viewer.audioPackets, "audio packets of 500");
        assertEquals(0, sender.keyFrames);
    }

    /** At 100 kbit/s, 64 kbit/s of audio leave no room. The suspension then times out. */
    @ParameterizedTest
    @CsvSource({"32, 150, 10000, 40", "32, 100, 12000, 40", "64, 160, 10000, 40", "64, 100, 28000, 1"})
    void shouldShowVideoIfTheBandwidthStaysLow(int audioKbps, int kbps, int millis, int leastFrames) {
        start(false, audioKbps, 1);

        run(kbps, millis);

        assertWithin(leastFrames, 125, viewer.frames(now - 4_000, now), "frames of 100");
    }

    @Test
    void shouldNotRetransmitAudioThatIsStillInTheQueue() {
        start(false, 64, 1);

        run(200, 6_000);

        long sent = viewers.get(0).client.session().stats().value(ConnectionCounter.AUDIO_DOWNLINK_RETRANSMITTED);
        assertWithin(1, 2 * viewer.repairedAudioPackets, (int) sent, "retransmissions");
    }

    @Test
    void shouldSuspendOnlyOnceWhileADownlinkFlaps() {
        start(false, 64, 1);
        run(100, 4_000);
        run(HEALTHY_KBPS, 3_000);
        int first = viewer.keepAlives;

        run(100, 4_000);

        assertTrue(first > 0);
        assertEquals(first, viewer.keepAlives);
    }

    @Test
    void shouldNotSendAStillScreenAgainAfterASuspension() {
        senders.add(new SimulatedEncoder(node, 64, false, 700));
        senders.add(new SimulatedEncoder(node, 8, false, 300));
        join(1);
        run(HEALTHY_KBPS, 2_000);
        senders.get(1).still = true;
        viewers.get(0).decoders.get(1).sendsPli = false; // libwebrtc sends none for an inactive stream
        run(HEALTHY_KBPS, 4_000);

        run(120, 6_000);
        run(HEALTHY_KBPS, 2_000);

        assertTrue(viewer.keepAlives > 0, "the camera was suspended");
        assertEquals(0, viewers.get(0).decoders.get(1).frames(now - 2_000, now));
    }

    @Test
    void shouldNotSuspendVideoForRandomLoss() {
        senders.add(new SimulatedEncoder(node, 64, false, 350));
        join(1);
        run(HEALTHY_KBPS, 3_000);
        downlink.lose(30);

        run(HEALTHY_KBPS, 22_000);

        assertEquals(0, viewer.keepAlives);
    }

    /** The audio takes 290 kbit/s, and the smallest encodings would need another 220. */
    @Test
    void shouldKeepAMeetingMovingOnLowBandwidthWithLoss() {
        for (int i = 0; i < 3; i++) {
            senders.add(new SimulatedEncoder(node, 64, false, 60, 180));
        }
        join(2);
        run(HEALTHY_KBPS, 3_000);
        run(400, 15_000);
        int withoutLoss = framesOfAllSenders(now - 10_000);

        downlink.lose(4);
        run(400, 10_000);

        assertWithin(200, 750, withoutLoss, "frames of 750");
        assertWithin(withoutLoss * 8 / 10, 750, framesOfAllSenders(now - 10_000), "frames with loss");
    }

    private int framesOfAllSenders(int fromMillis) {
        return viewers.get(0).decoders.stream().mapToInt(each -> each.frames(fromMillis, now)).sum();
    }

    @Test
    void shouldRequestOneKeyFrameAfterAnOutage() {
        start(false, 64, 1);
        run(0, 3_500);

        run(HEALTHY_KBPS, 3_000);

        assertWithin(0, MAX_FREEZE_MILLIS, viewer.longestFreezeMillis(now - 3_000, now), "freeze, ms");
        assertEquals(2, sender.keyFrames, "one for the viewer's PLI during the outage, and one after it");
    }

    @ParameterizedTest
    @CsvSource({"false, 100, 3000", "true, 100, 2000", "false, 0, 1500"})
    void shouldNotDisturbOthersWhileADownlinkFlaps(boolean simulcast, int lowKbps, int phaseMillis) {
        start(simulcast, 64, 2);
        int from = now;

        while (now - from < 24_000) {
            run(lowKbps, phaseMillis);
            run(HEALTHY_KBPS, phaseMillis);
        }

        assertWithin(0, 12, sender.keyFrames, "key frames in 24 s");
        assertWithin(0, sender.fullKbps() / 10, 8 * viewer.probeBytes / (now - from), "probes, kbit/s");
        assertWithin(0, 100, viewers.get(1).decoders.get(0).longestFreezeMillis(from, now),
                "the other viewer's freeze, ms");
        assertFullRate(viewers.get(1).decoders.get(0), from);
    }
}
