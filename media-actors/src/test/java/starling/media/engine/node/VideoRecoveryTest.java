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

/** A viewer's downlink collapses and recovers. It has an RTT of 40 ms and a queue of 400 ms. */
class VideoRecoveryTest {
    private static final int HEALTHY_KBPS = 5_000;
    private static final int MAX_FREEZE_MILLIS = 700;

    private final SimulatedNode node = new SimulatedNode();
    private final List<SimulatedViewer> viewers = new ArrayList<>();
    private SimulatedEncoder sender;
    private SimulatedViewer viewer;
    private int now;

    VideoRecoveryTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void start(boolean simulcast, int audioKbps, int viewerCount) {
        sender = new SimulatedEncoder(node, simulcast, audioKbps);
        for (int i = 0; i < viewerCount; i++) {
            viewers.add(new SimulatedViewer(node, sender, HEALTHY_KBPS));
        }
        viewer = viewers.get(0);
        run(HEALTHY_KBPS, 4_000);
        sender.keyFrames = 0;
        viewer.probeBytes = 0;
    }

    private void run(int kbps, int millis) {
        viewer.downlink.rate(kbps);
        for (int i = 0; i < millis; i++) {
            node.run(1);
            sender.onTime(++now);
            viewers.forEach(each -> each.onTime(now));
        }
    }

    private static void assertWithin(int least, int most, int actual, String what) {
        assertTrue(actual >= least && actual <= most, what + ": " + actual + ", expected " + least + ".." + most);
    }

    private void assertFullRate(SimulatedViewer at, int fromMillis) {
        assertWithin(sender.fullKbps() * 9 / 10, HEALTHY_KBPS, at.kbps(fromMillis, now), "kbit/s");
    }

    @ParameterizedTest
    @CsvSource({"false, 64, 100, 0", "true, 64, 100, 0", "true, 32, 100, 4000", "true, 64, 200, 0"})
    void shouldResumeAtOnceAfterADip(boolean simulcast, int audioKbps, int dipKbps, int bucketBytes) {
        start(simulcast, audioKbps, 1);
        viewer.downlink.bucket(bucketBytes);
        run(dipKbps, 10_000);
        int recovered = now;

        run(HEALTHY_KBPS, 8_000);

        assertWithin(0, MAX_FREEZE_MILLIS, viewer.longestFreezeMillis(recovered, now), "freeze, ms");
        assertFullRate(viewer, now - 1_000);
    }

    @ParameterizedTest
    @CsvSource({"false, 64", "true, 32"})
    void shouldLeaveACollapsedDownlinkToTheAudio(boolean simulcast, int audioKbps) {
        start(simulcast, audioKbps, 1);
        run(100, 4_000);
        sender.keyFrames = 0;
        viewer.audioPackets = 0;

        run(100, 10_000);

        assertWithin(495, 520, viewer.audioPackets, "audio packets of 500");
        assertEquals(0, sender.keyFrames);
    }

    /** At 150 kbit/s a probe finds room for video. At 100 kbit/s the suspension times out. */
    @ParameterizedTest
    @CsvSource({"150, 10000", "100, 28000"})
    void shouldShowVideoIfTheBandwidthStaysLow(int kbps, int millis) {
        start(false, 32, 1);

        run(kbps, millis);

        assertWithin(40, 125, viewer.frames(now - 4_000, now), "frames of 100");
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
        assertWithin(0, 100, viewers.get(1).longestFreezeMillis(from, now), "the other viewer's freeze, ms");
        assertFullRate(viewers.get(1), from);
    }
}
