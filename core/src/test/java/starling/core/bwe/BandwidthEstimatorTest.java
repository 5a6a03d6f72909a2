package starling.core.bwe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.bwe.VirtualTime.MILLIS;
import static starling.core.bwe.VirtualTime.SECONDS;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BandwidthEstimatorTest {
    private static final long START = -5 * SECONDS;

    private final BandwidthEstimator estimator = new BandwidthEstimator(START);
    private long now = START;

    @Test
    void shouldProbeOnceTheReceiverReports() {
        assertEquals(Long.MAX_VALUE, estimator.nextDeadlineNanos());
        estimator.onWishes(540_000, 2_540_000, 2_540_000, now);
        assertEquals(0, estimator.probe());

        report(1);

        assertTrue(estimator.probe() != 0);
        int sent = 0;
        while (estimator.probe() != 0) {
            while (estimator.probe() != 0) {
                sent += 500;
                estimator.onSent(500, estimator.probe(), now);
            }
            now = Math.min(estimator.nextDeadlineNanos(), now + 30 * MILLIS);
            estimator.onTimer(now);
        }
        assertEquals(3_429 * 15 / 8, sent, 500);
    }

    @Test
    void shouldLowerTheRateStepByStepWhenReportsStop() {
        feed(20);
        double before = estimator.targetBps();
        assertFalse(estimator.isCongested(now));

        estimator.onSent(1_000, 0, now);
        for (int i = 0; i < 10; i++) {
            now = Math.max(now, estimator.nextDeadlineNanos());
            estimator.onTimer(now);
            if (i == 0) {
                assertEquals(0.8 * before, estimator.targetBps(), 1_000);
            }
        }

        assertEquals(150_000, estimator.targetBps());
        assertTrue(estimator.isCongested(now));
    }

    @Test
    void shouldNotMissReportsWhileNothingIsSent() {
        feed(20);
        double before = estimator.targetBps();

        for (int i = 0; i < 10; i++) {
            now = estimator.nextDeadlineNanos();
            estimator.onTimer(now);
        }
        estimator.onSent(1_000, 0, now);
        now = estimator.nextDeadlineNanos();
        estimator.onTimer(now);

        assertEquals(before, estimator.targetBps());
    }

    @Test
    void shouldStartAnewAfterHalfAMinuteWithoutVideo() {
        feed(50);
        long known = estimator.targetBps();
        assertTrue(known > 700_000);

        estimator.onWishes(0, 0, 0, now);
        assertEquals(Long.MAX_VALUE, estimator.nextDeadlineNanos());
        estimator.onWishes(0, 190_000, 540_000, now + 29 * SECONDS);
        assertEquals(known, estimator.targetBps());

        estimator.onWishes(0, 0, 0, now + 29 * SECONDS);
        estimator.onWishes(0, 190_000, 540_000, now + 60 * SECONDS);
        assertEquals(600_000, estimator.targetBps());
    }

    @Test
    void shouldObeyTheReceiver() {
        feed(20);
        assertFalse(estimator.isCongested(now));

        estimator.onRemb(300_000, now);

        assertEquals(300_000, estimator.targetBps());
        assertTrue(estimator.isCongested(now));
    }

    @Test
    void shouldGetAlongWithoutFeedback() {
        estimator.onWishes(540_000, 2_540_000, 2_540_000, now);
        for (int i = 0; i < 30; i++) {
            now += SECONDS;
            estimator.onLoss(0, now);
        }
        assertTrue(estimator.targetBps() > 1.15 * 2_540_000);

        estimator.onWishes(2_540_000, 0, 2_540_000, now);
        estimator.onLoss(100, now + SECONDS);
        estimator.onLoss(100, now + 2 * SECONDS);

        assertTrue(estimator.targetBps() < 2_540_000 && estimator.isCongested(now));
    }

    /** Three packets leave every 40 ms, one arrives: where nothing gets lost, as over TCP, nothing but the delay tells. */
    @Test
    void shouldFindALineThinWithinASecond() {
        estimator.onWishes(600_000, 0, 600_000, now);
        int arrived = -1;
        for (int picture = 1; picture <= 25; picture++) {
            now += 40 * MILLIS;
            for (int packet = 0; packet < 3; packet++) {
                int number = estimator.onSent(1_000, 0, now);
                arrived = arrived < 0 ? number : arrived;
            }
            byte[] report = Feedback.of(arrived++, "" + (now - START) / MILLIS);
            estimator.onFeedback(report, 0, report.length, now);
        }

        assertTrue(estimator.targetBps() < 200_000, () -> estimator.targetBps() + " bit/s");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepItsEstimateOnlyIfTheDelayIsTheSenders(boolean skips) {
        feed(20);
        long before = estimator.targetBps();
        for (int i = 0; i < 400; i++) {
            now += 10 * MILLIS;
            byte[] report = Feedback.of(estimator.onSent(1_000, 0, now), "" + ((now - START) / MILLIS + 5L * i));
            if (skips) {
                estimator.skipFeedback(report, 0, report.length, now);
            } else {
                estimator.onFeedback(report, 0, report.length, now);
            }
            estimator.onTimer(now);
        }

        assertEquals(List.of(skips, !skips), List.of(estimator.targetBps() >= before, estimator.isCongested(now)));
    }

    private void feed(int reports) {
        estimator.onWishes(800_000, 0, 800_000, now);
        report(reports);
    }

    /** Packets of 1,000 bytes at 800 kbit/s, which arrive in time; tenths of a second. */
    private void report(int reports) {
        for (int i = 0; i < reports; i++) {
            StringBuilder arrivals = new StringBuilder();
            int first = -1;
            for (int packet = 0; packet < 10; packet++) {
                now += 10 * MILLIS;
                int number = estimator.onSent(1_000, 0, now);
                first = first < 0 ? number : first;
                arrivals.append((now - START) / MILLIS).append(' ');
            }
            byte[] report = Feedback.of(first, arrivals.toString().trim());
            estimator.onFeedback(report, 0, report.length, now);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnWithWhatAnotherNodeHasFound(boolean reports) {
        BandwidthEstimator next = new BandwidthEstimator(0);
        next.resume(new BandwidthEstimator.State(70_000, 4_321_000));
        next.onWishes(1_000_000, 1_000_000, 1_000_000, 0);

        int number = next.onSent(1_000, 0, 0);
        next.onSent(1_000, 0, 1_000_000);
        if (reports) {
            byte[] feedback = Feedback.of(number, "10 11");
            next.onFeedback(feedback, 0, feedback.length, 50_000_000);
        }

        assertEquals(70_000 - 65_536, number);
        assertEquals(70_002, next.state().nextNumber());
        assertEquals(4_321_000, next.state().targetBps(), 100_000);
    }
}
